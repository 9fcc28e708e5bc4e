import CephCommon
import CephEncoding
import CephMessages
import MonitorStore
import NIOCore

/// The peon's side of a Paxos round.
extension Paxos {
    /// Starts as a peon and waits for the leader's `collect` (`peon_init`).
    func startAsPeon() {
        counters.startsAsPeon += 1
        startTerm()
        resetLeaseTimeout()
    }

    /// Handles the messages that arrived during a write. Requests that one message wakes are served before
    /// the next message: a busy leader sends a lease and the `begin` that revokes it back to back.
    func handleHeldMessages() {
        guard !writer.isBusy, !held.isEmpty else { return }
        handle(held.removeFirst(), from: member.leader)
        if !held.isEmpty { member.delegate.atEndOfTurn(.follow) { [self] in handleHeldMessages() } }
    }

    func handleBegin(_ message: MMonPaxos, from rank: Int) {
        var promised = acceptedPN
        if member.hasFault(.acceptLowerNumber) { promised = message.pn }
        guard message.pn >= promised else {
            return environment.log(
                10, .paxos, "ignoring begin with pn \(message.pn), below accepted pn \(acceptedPN)")
        }
        guard message.lastCommitted == lastCommitted else {
            return environment.log(10, .paxos, "ignoring begin for a version other than the next")
        }
        let version = lastCommitted + 1
        guard message.pn == promised, let value = message.values[version] else {
            environment.log(0, .paxos, "begin is out of order: pn \(message.pn), lc \(message.lastCommitted)")
            return member.bootstrap()
        }
        // A promise holds even after its leader is gone. A later leader may not have seen a value that is
        // accepted under a lower proposal number, so two members could commit different values as the same
        // version.
        guard
            member.require(
                message.pn >= acceptedPN, "a value is accepted under the highest number that was promised",
                "version \(version) has proposal number \(message.pn), below \(acceptedPN)")
        else { return }
        state = .updating
        round = PaxosRound(accepting: value)
        let heldLease = peonLease
        peonLease = PeonLease()
        if member.hasFault(.keepLeaseWhenAccepting) { peonLease = heldLease }
        resetLeaseTimeout()
        storeAndAccept(message, as: version, from: rank)
    }

    /// Writes the round's value durably, and only then tells the leader that it is accepted.
    private func storeAndAccept(_ begin: MMonPaxos, as version: UInt64, from rank: Int) {
        var transaction = accepting(round.value, as: version, pn: begin.pn)
        if member.hasFault(.skipAcceptedValue) { transaction = StoreTransaction() }
        counters.begins += 1
        counters.begun.add(transaction)
        if member.hasFault(.acknowledgeUnsynced) {
            sendAccept(for: begin, to: rank)
            return writer.write(transaction, sync: false) { [self] in handleHeldMessages() }
        }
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
        var holdsLease = isLeaseValid
        if member.hasFault(.readWithoutLease) { holdsLease = false }
        guard
            member.require(
                !holdsLease, "a peon gives up its lease before it accepts a value",
                "its lease is still valid")
        else { return }
        var reply = message(.accept)
        reply.pn = begin.pn
        reply.epoch = begin.epoch
        promiseLease()
        member.send(reply, toRank: rank)
    }

    func handleCommit(_ message: MMonPaxos) {
        counters.commits += 1
        storeCommitted(in: message) { [self] isNew in
            guard isNew else { return handleHeldMessages() }
            guard refresh() else { return }
            if state == .updating {
                state = .active
                resetLeaseTimeout()
                resumeAsPeon()
            }
            if !held.isEmpty { member.delegate.atEndOfTurn(.follow) { [self] in handleHeldMessages() } }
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
        member.isPeon && state == .updating && version == lastCommitted + 1 && value == round.value
    }

    /// Stores committed values from a message (`store_state`).
    /// - Parameter done: called with whether any value was new.
    func storeCommitted(in message: MMonPaxos, _ done: @escaping (Bool) -> Void) {
        let missing = message.values.filter { $0.key > lastCommitted && $0.key <= message.lastCommitted }
        guard let first = missing.first else { return done(false) }
        guard first.key == lastCommitted + 1, missing.last?.key == lastCommitted + UInt64(missing.count)
        else {
            environment.log(
                1, .paxos, "ignoring values from \(first.key), which do not follow \(lastCommitted)")
            return done(false)
        }
        var transaction = StoreTransaction()
        var committing = CommittedChanges()
        do {
            for (version, value) in missing where !hasAccepted(value, as: version) {
                transaction.put(StorePrefix.paxos, version, value)
            }
            transaction.put(.lastCommitted(StorePrefix.paxos), version: lastCommitted + UInt64(missing.count))
            for (version, value) in missing {
                guard value.readableBytes > 0 else { throw MonitorStartError("paxos/\(version) is empty") }
                let change = try member.changes(of: value)
                try committing.note(change, countersOf: member.prefixesWithCounters)
                transaction.append(change)
            }
        } catch {
            // The quorum has committed the value and would resend it forever. If this monitor exits, the
            // others can continue without it.
            return member.fail("cannot decode a value that the quorum has committed: \(error)")
        }
        let newLast = lastCommitted + UInt64(missing.count)
        if member.isPeon { round = PaxosRound() } else { member.notify(.otherLeaderSeen) }
        counters.stores += 1
        counters.stored.add(transaction)
        let started = environment.monotonicTime
        // The leader's store alone must hold every commit, including the values that it learns in recovery.
        hasUnsyncedCommit = !member.isLeader
        writer.write(transaction, sync: member.isLeader) { [self, committing] in
            counters.storeLatency.add(environment.monotonicTime - started)
            noteCommitted(newLast, committing)
            done(true)
        }
    }
}
