import CephCommon
import CephEncoding
import CephMessages
import MonitorStore
import NIOCore

/// Recovery: before a new leader proposes, it learns which values the quorum has committed and accepted.
extension Paxos {
    /// Starts as the leader (`leader_init`).
    /// - Parameter noCommitBefore: the monotonic time at which the leases of earlier quorums have expired.
    func startAsLeader(noCommitBefore: Duration) {
        counters.startsAsLeader += 1
        self.noCommitBefore = noCommitBefore
        startTerm()
        if member.quorum.count == 1 { recoverAlone() } else { collect(above: 0) }
    }

    /// Recovery in a quorum of one: a value that was accepted but not committed is simply proposed again.
    private func recoverAlone() {
        do {
            guard let uncommitted = try uncommittedFromStore() else {
                guard hasUnsyncedCommit else {
                    state = .active
                    return
                }
                // This store is the only one now, so its last commits as a peon must be durable before they are served.
                hasUnsyncedCommit = false
                return writer.write(StoreTransaction(), sync: true) { [self] in finishRound() }
            }
            repropose(uncommitted.value)
        } catch {
            member.fail("\(error)")
        }
    }

    private func repropose(_ value: ByteBuffer) {
        environment.log(1, .paxos, "proposing uncommitted \(lastCommitted + 1) again")
        state = .updatingPrevious
        begin(value)
    }

    /// Reads the value that this monitor accepted but did not commit.
    private func uncommittedFromStore() throws -> UncommittedValue? {
        let version = lastCommitted + 1
        guard let value = try store.value(of: StoreKey(StorePrefix.paxos, String(version))),
            value.readableBytes > 0
        else {
            return nil
        }
        if member.hasFault(.dropPendingVersion) { return nil }
        let pendingVersion = try store.version(.pendingVersion) ?? 0
        let pendingPN = try store.version(.pendingPN) ?? 0
        // Stores that predate `pending_pn` hold only the value. Any proposal number above 0 will do for them.
        let pn = pendingVersion == version && pendingPN != 0 ? pendingPN : acceptedPN
        return UncommittedValue(version: version, pn: pn, value: value)
    }

    /// Asks all members for their committed and accepted values, under a new proposal number (`collect`).
    private func collect(above floor: UInt64) {
        do {
            let uncommitted = try uncommittedFromStore()
            if uncommitted != nil { counters.uncommittedValues += 1 }
            recovery = PaxosRecovery(leader: member.rank, uncommitted: uncommitted)
        } catch {
            return member.fail("\(error)")
        }
        let number = promiseNewNumber(above: floor)
        environment.log(10, .paxos, "starting recovery with proposal number \(number)")
        var transaction = StoreTransaction()
        transaction.put(.lastPN, version: lastPN)
        transaction.put(.acceptedPN, version: acceptedPN)
        counters.proposalNumbers += 1
        let started = environment.monotonicTime
        writer.write(transaction, sync: true) { [self] in
            counters.proposalNumberLatency.add(environment.monotonicTime - started)
            guard acceptedPN == number else { return }
            for peer in member.quorumPeers {
                var message = self.message(.collect)
                message.pn = number
                member.send(message, toRank: peer)
            }
            // As in Ceph, the leader's own sync does not count against the peons.
            timers.collect.start(after: member.tunables.acceptTimeout) { [self] in
                counters.collectTimeouts += 1
                environment.log(1, .paxos, "collect timeout, calling fresh election")
                member.bootstrap()
            }
        }
    }

    /// Replies to a leader's `collect` with this monitor's committed and accepted values (`handle_collect`).
    func handleCollect(_ message: MMonPaxos, from rank: Int) {
        // Ignore a late duplicate: the first `collect` has its own reply.
        guard state == .recovering || message.pn > acceptedPN else { return }
        state = .recovering
        peonLease = PeonLease()
        resetLeaseTimeout()
        guard message.firstCommitted <= lastCommitted &+ 1 || message.firstCommitted <= 1 else {
            environment.log(
                1, .paxos,
                "the leader's log begins at \(message.firstCommitted), but this monitor's log ends at \(lastCommitted)"
            )
            return member.bootstrap()
        }
        var transaction = StoreTransaction()
        let isHigher = message.pn > acceptedPN
        var makesPromise = isHigher
        if member.hasFault(.acceptLowerNumber) { makesPromise = true }
        if makesPromise { guard promise(toFollow: message.pn) else { return } }
        if isHigher { transaction.put(.acceptedPN, version: acceptedPN) }
        var reply = self.message(.last)
        do {
            if message.lastCommitted < lastCommitted {
                try share(with: &reply, from: message.lastCommitted)
            }
            if let uncommitted = try uncommittedFromStore() {
                counters.uncommittedValues += 1
                reply.values[uncommitted.version] = uncommitted.value
                reply.uncommittedPN = uncommitted.pn
            }
        } catch {
            return member.fail("\(error)")
        }
        // Ranks change, so two leaders may generate the same proposal number. A number that was promised to
        // an earlier leader is refused by replying with a higher one.
        let isTaken = message.pn == acceptedPN && promisedEpoch != member.electionEpoch
        reply.pn = isTaken ? acceptedPN &+ 1 : acceptedPN
        let answer = reply
        if transaction.isEmpty {
            member.send(answer, toRank: rank)
        } else {
            counters.collects += 1
            counters.collected.add(transaction)
            let started = environment.monotonicTime
            writer.write(transaction, sync: true) { [self] in
                counters.collectLatency.add(environment.monotonicTime - started)
                member.send(answer, toRank: rank)
                handleHeldMessages()
            }
        }
    }

    /// Adds the values that a peer lacks to a message (`share_state`).
    private func share(with message: inout MMonPaxos, from peerLast: UInt64) throws {
        guard peerLast < lastCommitted else { return }
        for version in (peerLast + 1)...lastCommitted {
            guard let value = try store.value(of: StoreKey(StorePrefix.paxos, String(version))) else {
                continue
            }
            message.values[version] = value
        }
        counters.shares += 1
        counters.sharedKeys.add(message.values.count)
        counters.sharedBytes.add(message.values.reduce(0) { $0 + $1.value.readableBytes })
        message.lastCommitted = lastCommitted
    }

    /// Handles a peon's reply to `collect` (`handle_last`).
    func handleLast(_ message: MMonPaxos, from rank: Int) {
        guard state == .recovering, member.isLeader, message.epoch == member.electionEpoch else { return }
        // The write of the leader's own proposal number may still be in progress.
        if writer.isBusy {
            return writer.whenIdle { [self] in handleLast(message, from: rank) }
        }
        recovery.note(lastCommitted: message.lastCommitted, of: rank)
        guard message.firstCommitted <= lastCommitted &+ 1 else {
            environment.log(
                1, .paxos,
                "rank \(rank)'s log begins at \(message.firstCommitted), but this monitor's log ends at \(lastCommitted)"
            )
            return member.bootstrap()
        }
        storeCommitted(in: message) { [self] isNew in
            if isNew, !refresh() { return }
            countPromise(message, from: rank)
        }
    }

    private func countPromise(_ message: MMonPaxos, from rank: Int) {
        guard state == .recovering else { return }
        // A peer whose versions end before this monitor's log begins needs a store sync.
        if firstCommitted > 1, let (peer, last) = recovery.peers(lacking: firstCommitted - 1).first {
            environment.log(
                1, .paxos, "rank \(peer) is at \(last), but this monitor's log begins at \(firstCommitted)")
            return member.bootstrap()
        }
        if message.pn > acceptedPN {
            return collect(above: message.pn)
        }
        guard message.pn == acceptedPN else { return }
        guard recovery.addPromise(message, from: rank, lastCommitted: lastCommitted) else { return }
        var haveAllPromised = recovery.promisedBy == member.quorum
        if member.hasFault(.leadUnpromised) { haveAllPromised = true }
        if haveAllPromised { finishRecovery() }
    }

    /// Ends recovery once all members have replied: brings them up to date, and proposes any value that an
    /// earlier leader left uncommitted.
    private func finishRecovery() {
        // A member that has not replied may have accepted a value that is committed elsewhere. Without
        // knowing that value, the leader would propose a different one as the same version.
        guard
            member.require(
                recovery.promisedBy == member.quorum,
                "a leader proposes only after all quorum members have promised to follow it",
                "only ranks \(recovery.promisedBy.sorted()) of \(member.quorum.sorted()) have")
        else { return }
        timers.collect.cancel()
        for (peer, last) in recovery.peers(lacking: lastCommitted) {
            var commit = message(.commit)
            do {
                try share(with: &commit, from: last)
            } catch {
                return member.fail("\(error)")
            }
            member.send(commit, toRank: peer)
        }
        var uncommitted = recovery.valueToRepropose(as: lastCommitted + 1)
        if member.hasFault(.forgetUncommitted) { uncommitted = nil }
        if let uncommitted { return repropose(uncommitted) }
        state = .refresh
        guard refresh() else { return }
        for finisher in proposals.takeCommitted() { finisher(.ready) }
        guard state == .refresh else { return }
        extendLease()
        finishRound()
    }
}
