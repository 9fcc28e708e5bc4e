import CephCommon
import CephEncoding
import CephMessages
import ConsensusTypes
import NIOCore
import StoreModel

/// The peon's side of a round (phase 2): it accepts the leader's value, and applies the commit.
extension Paxos {
    /// Starts as a peon and waits for the leader's `collect` (`peon_init`).
    func startAsPeon() {
        counters.startsAsPeon += 1
        startTerm()
        resetLeaseTimeout()
    }

    /// Handles the messages that arrived during a write, one at a time.
    func handleHeldMessages() {
        guard !writer.isBusy, !heldMessages.isEmpty else { return }
        let oldest = heldMessages.removeFirst()
        handle(oldest, from: member.leader)
        handleHeldMessagesAfterRequests()
    }

    /// Lets the clients' requests that the last message has woken run before the next message. A busy leader sends a lease
    /// and the `begin` that revokes it back to back, so those requests would otherwise never find a valid lease.
    private func handleHeldMessagesAfterRequests() {
        guard !heldMessages.isEmpty else { return }
        member.delegate.atEndOfTurn(.follow) { [self] in handleHeldMessages() }
    }

    /// Accepts the leader's value for the next version, if it has the promised proposal number (`handle_begin`).
    func handleBegin(_ message: MMonPaxos, from rank: Int) {
        guard message.pn >= acceptedPN else {
            return environment.log(
                10, .paxos, "ignoring begin with pn \(message.pn), below accepted pn \(acceptedPN)")
        }
        guard message.lastCommitted == lastCommitted else {
            return environment.log(10, .paxos, "ignoring begin for a version other than the next")
        }
        let version = lastCommitted + 1
        // A higher proposal number means that this peon has missed the leader's `collect`. It cannot accept then, nor if the
        // message lacks the value. A new election brings it back in step with the leader.
        guard message.pn == acceptedPN, let value = message.values[version] else {
            environment.log(0, .paxos, "begin is out of order: pn \(message.pn), lc \(message.lastCommitted)")
            return member.bootstrap()
        }
        // A promise holds even after its leader is gone. A later leader may not have seen a value that is
        // accepted under a lower proposal number, so two members could commit different values as the same
        // version. The guards above rule that out, and this check protects against a mistake in a later change.
        guard member.require(.promiseKept(acceptedPN, by: message.pn, version: version)) else { return }
        state = .updating
        round = PaxosRound(accepting: value)
        // The peon gives up its lease, because the leader may commit as soon as it has the reply.
        peonLease = PeonLease()
        resetLeaseTimeout()
        storeAndAccept(message, as: version, from: rank)
    }

    /// Writes the round's value durably, and only then tells the leader that it is accepted.
    private func storeAndAccept(_ begin: MMonPaxos, as version: UInt64, from rank: Int) {
        let transaction = acceptanceTransaction(for: round.value, as: version, pn: begin.pn)
        counters.begins += 1
        counters.begun.add(transaction)
        let started = environment.monotonicTime
        writer.write(transaction, sync: true) { [self] in
            counters.beginLatency.add(environment.monotonicTime - started)
            sendAccept(for: begin, to: rank)
            handleHeldMessages()
        }
    }

    private func sendAccept(for begin: MMonPaxos, to rank: Int) {
        // The leader commits once all members have accepted, and assumes that no peon still serves the
        // previous version. A peon that did would return stale data after another client's write had been
        // acknowledged.
        guard member.require(.leaseGivenUp(in: self)) else { return }
        var reply = message(.accept)
        reply.pn = begin.pn
        // The acceptance may count only in the quorum in which the value was proposed.
        reply.epoch = begin.epoch
        extendLeasePromise()
        member.send(reply, toRank: rank)
    }

    /// Applies the values that the leader has committed (`handle_commit`).
    func handleCommit(_ message: MMonPaxos) {
        counters.commits += 1
        storeCommitted(in: message) { [self] hasLearnedValues in
            guard hasLearnedValues else {
                // No request was woken, so the next message need not wait.
                return handleHeldMessages()
            }
            guard refreshOrLeaveQuorum() else { return }
            // A commit ends a round. A peon that is catching up stays in recovery, because an uncommitted value may follow.
            if state == .updating {
                state = .active
                resetLeaseTimeout()
                resumeAsPeon()
            }
            handleHeldMessagesAfterRequests()
        }
    }

    /// Wakes the requests that have waited for a commit or a lease.
    func resumeAsPeon() {
        wakeActiveWaiters()
        reads.wake()
        if isReadable() { wakeReadableWaiters() }
    }

    /// Whether this peon has already stored the value, by accepting it in the current round.
    private func hasAccepted(_ value: ByteBuffer, as version: UInt64) -> Bool {
        guard member.isPeon, state == .updating else { return false }
        return version == lastCommitted + 1 && value == round.value
    }

    /// Stores and applies the committed values of a message that this monitor lacks (`store_state`). A peon learns them
    /// from `commit`, and a recovering leader from `last`.
    /// - Parameter done: called with whether any value was new.
    func storeCommitted(in message: MMonPaxos, _ done: @escaping (Bool) -> Void) {
        let missing = message.values.filter { version, _ in
            let isMissingHere = version > lastCommitted
            // A value above the sender's `lastCommitted` is only accepted.
            let isCommitted = version <= message.lastCommitted
            return isMissingHere && isCommitted
        }
        guard let first = missing.first else { return done(false) }
        let newLast = lastCommitted + UInt64(missing.count)
        // The values are sorted by version, so they have no gap if both ends are where their count puts them.
        let startsWithNextVersion = first.key == lastCommitted + 1
        let hasNoGap = missing.last?.key == newLast
        guard startsWithNextVersion, hasNoGap else {
            environment.log(
                1, .paxos, "ignoring values from \(first.key), which do not follow \(lastCommitted)")
            return done(false)
        }
        var transaction = StoreTransaction()
        var changesForServices = CommittedChanges()
        // A value that this peon has accepted is in the log already, and is not written twice.
        for (version, value) in missing where !hasAccepted(value, as: version) {
            transaction.put(StorePrefix.paxos, version, value)
        }
        transaction.put(.lastCommitted(StorePrefix.paxos), version: newLast)
        do {
            for (version, value) in missing {
                guard value.readableBytes > 0 else { throw MonitorStartError("paxos/\(version) is empty") }
                let operations = try member.changes(of: value)
                try changesForServices.note(operations, countersOf: member.prefixesWithCounters)
                transaction.append(operations)
            }
        } catch {
            // The quorum has committed the value and would resend it forever. If this monitor exits, the
            // others can continue without it.
            return member.fail("cannot decode a value that the quorum has committed: \(error)")
        }
        if member.isPeon {
            // The version of the round is committed, so the peon no longer needs the value that it accepted.
            round = PaxosRound()
        } else {
            // A leader lacks only values that another leader has committed.
            member.notify(.otherLeaderSeen)
        }
        counters.stores += 1
        counters.stored.add(transaction)
        let started = environment.monotonicTime
        // The leader's store alone must hold every commit, including the values that it learns in recovery.
        let mustSync = member.isLeader
        hasUnsyncedCommit = !mustSync
        writer.write(transaction, sync: mustSync) { [self, changesForServices] in
            counters.storeLatency.add(environment.monotonicTime - started)
            noteCommitted(newLast, changesForServices)
            done(true)
        }
    }
}
