import CephCommon
import CephEncoding
import CephMessages
import ConsensusTypes
import NIOCore
import StoreModel

/// Recovery (phase 1): before a new leader proposes, it learns which values the quorum has committed and accepted.
extension Paxos {
    /// Starts as the leader (`leader_init`).
    /// - Parameter noCommitBefore: the monotonic time at which the leases of earlier quorums have expired.
    func startAsLeader(noCommitBefore: Duration) {
        counters.startsAsLeader += 1
        self.noCommitBefore = noCommitBefore
        startTerm()
        if member.quorum.count == 1 {
            recoverAlone()
        } else {
            collect(above: 0)
        }
    }

    /// Recovery in a quorum of one: a value that was accepted but not committed is simply proposed again.
    private func recoverAlone() {
        let uncommitted: UncommittedValue?
        do {
            uncommitted = try uncommittedFromStore()
        } catch {
            return member.fail("\(error)")
        }
        if let uncommitted {
            repropose(uncommitted.value)
        } else if hasUnsyncedCommit {
            // This store is the only one now, so its last commits as a peon must be durable before they are served.
            // The sync of an empty write covers all earlier writes.
            hasUnsyncedCommit = false
            writer.write(StoreTransaction(), sync: true) { [self] in finishRound() }
        } else {
            state = .active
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
        guard let value = try storedValue(of: version), value.readableBytes > 0 else { return nil }
        let pendingVersion = try store.version(.pendingVersion) ?? 0
        let pendingPN = try store.version(.pendingPN) ?? 0
        // Stores that predate `pending_pn` hold only the value. As in Ceph, the promised number then stands in for it.
        let hasStoredNumber = pendingVersion == version && pendingPN != 0
        let pn = hasStoredNumber ? pendingPN : acceptedPN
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
            // A newer `collect` may have begun during the write.
            guard acceptedPN == number else { return }
            for peer in member.quorumPeers {
                var request = message(.collect)
                request.pn = number
                member.send(request, toRank: peer)
            }
            // As in Ceph, the timeout starts after the leader's own sync, so that the peons get all of it.
            timers.collect.start(after: member.tunables.acceptTimeout) { [self] in collectTimedOut() }
        }
    }

    private func collectTimedOut() {
        counters.collectTimeouts += 1
        environment.log(1, .paxos, "collect timeout, calling fresh election")
        member.bootstrap()
    }

    // MARK: Promising, on a peon

    /// Replies to a leader's `collect` with this monitor's committed and accepted values (`handle_collect`).
    func handleCollect(_ message: MMonPaxos, from rank: Int) {
        let needsNewPromise = message.pn > acceptedPN
        // After recovery, a `collect` without a higher number is a late duplicate. The original has had its reply.
        let isLateDuplicate = state != .recovering && !needsNewPromise
        if isLateDuplicate { return }
        state = .recovering
        peonLease = PeonLease()
        resetLeaseTimeout()
        guard canCatchUp(fromLogStartingAt: message.firstCommitted) else {
            environment.log(
                1, .paxos,
                "the leader's log begins at \(message.firstCommitted), but this monitor's log ends at \(lastCommitted)"
            )
            return member.bootstrap()
        }
        if needsNewPromise {
            guard promise(toFollow: message.pn) else { return }
        }
        let reply: MMonPaxos
        do {
            reply = try makeLast(answering: message)
        } catch {
            return member.fail("\(error)")
        }
        if needsNewPromise {
            storePromise(thenSend: reply, to: rank)
        } else {
            member.send(reply, toRank: rank)
        }
    }

    /// Writes a new promise durably, and only then lets the leader learn of it.
    private func storePromise(thenSend reply: MMonPaxos, to rank: Int) {
        var transaction = StoreTransaction()
        transaction.put(.acceptedPN, version: acceptedPN)
        counters.collects += 1
        counters.collected.add(transaction)
        let started = environment.monotonicTime
        writer.write(transaction, sync: true) { [self] in
            counters.collectLatency.add(environment.monotonicTime - started)
            member.send(reply, toRank: rank)
            handleHeldMessages()
        }
    }

    /// Whether a peer's log has the next version that this monitor needs. Otherwise only a store sync can help.
    private func canCatchUp(fromLogStartingAt first: UInt64) -> Bool {
        let nextVersion = lastCommitted &+ 1
        return first <= nextVersion
    }

    /// Builds the reply to `collect`. It is a promise if it has the leader's proposal number, and a refusal if it has a
    /// higher one.
    private func makeLast(answering collect: MMonPaxos) throws -> MMonPaxos {
        var reply = message(.last)
        try addCommittedValues(after: collect.lastCommitted, to: &reply)
        if let uncommitted = try uncommittedFromStore() {
            counters.uncommittedValues += 1
            reply.values[uncommitted.version] = uncommitted.value
            reply.uncommittedPN = uncommitted.pn
        }
        // Ranks change, so two leaders may generate the same proposal number. A number that was promised to
        // an earlier leader is refused by replying with a higher one.
        let isTaken = collect.pn == acceptedPN && promisedEpoch != member.electionEpoch
        reply.pn = isTaken ? acceptedPN &+ 1 : acceptedPN
        return reply
    }

    /// Adds the committed values that a peer lacks to a message (`share_state`).
    private func addCommittedValues(after peerLast: UInt64, to message: inout MMonPaxos) throws {
        guard peerLast < lastCommitted else { return }
        for version in (peerLast + 1)...lastCommitted {
            guard let value = try storedValue(of: version) else { continue }
            message.values[version] = value
        }
        counters.shares += 1
        counters.sharedKeys.add(message.values.count)
        let byteCount = message.values.reduce(0) { sum, entry in sum + entry.value.readableBytes }
        counters.sharedBytes.add(byteCount)
        message.lastCommitted = lastCommitted
    }

    // MARK: Counting promises, on the leader

    /// Handles a peon's reply to `collect` (`handle_last`).
    func handleLast(_ message: MMonPaxos, from rank: Int) {
        // A reply that has waited for a write returns here, and recovery or the quorum may have ended in the meantime.
        guard state == .recovering, member.isLeader, message.epoch == member.electionEpoch else { return }
        // The write of the leader's own proposal number may still be in progress.
        if writer.isBusy {
            return writer.whenIdle { [self] in handleLast(message, from: rank) }
        }
        recovery.note(lastCommitted: message.lastCommitted, of: rank)
        guard canCatchUp(fromLogStartingAt: message.firstCommitted) else {
            environment.log(
                1, .paxos,
                "rank \(rank)'s log begins at \(message.firstCommitted), but this monitor's log ends at \(lastCommitted)"
            )
            return member.bootstrap()
        }
        storeCommitted(in: message) { [self] hasLearnedValues in
            if hasLearnedValues {
                guard refreshOrLeaveQuorum() else { return }
            }
            countPromise(message, from: rank)
        }
    }

    private func countPromise(_ message: MMonPaxos, from rank: Int) {
        // Recovery may have ended while the reply's values were written.
        guard state == .recovering else { return }
        if let peer = peerThatNeedsStoreSync {
            environment.log(
                1, .paxos,
                "rank \(peer.rank) is at \(peer.lastCommitted), but this monitor's log begins at \(firstCommitted)"
            )
            return member.bootstrap()
        }
        // The peon has promised a higher number, so recovery starts again above it.
        if message.pn > acceptedPN { return collect(above: message.pn) }
        // A lower number answers an earlier `collect`.
        guard message.pn == acceptedPN else { return }
        let isNew = recovery.addPromise(message, from: rank, lastCommitted: lastCommitted)
        guard isNew else { return }
        if recovery.promisedBy == member.quorum { finishRecovery() }
    }

    /// The first peer that lacks a version that this monitor has trimmed, and so cannot catch up from this monitor's log.
    private var peerThatNeedsStoreSync: (rank: Int, lastCommitted: UInt64)? {
        guard firstCommitted > 1 else { return nil }
        let newestTrimmed = firstCommitted - 1
        return recovery.peers(lacking: newestTrimmed).first
    }

    /// Ends recovery once all members have replied: brings them up to date, and proposes any value that an
    /// earlier leader left uncommitted.
    private func finishRecovery() {
        // A member that has not replied may have accepted a value that is committed elsewhere. Without
        // knowing that value, the leader would propose a different one as the same version.
        guard member.require(.allPromised(recovery.promisedBy, of: member.quorum)) else { return }
        timers.collect.cancel()
        // A peon accepts only the version after its own last commit, so lagging peons must catch up first.
        for peer in recovery.peers(lacking: lastCommitted) {
            var commit = message(.commit)
            do {
                try addCommittedValues(after: peer.lastCommitted, to: &commit)
            } catch {
                return member.fail("\(error)")
            }
            member.send(commit, toRank: peer.rank)
        }
        // An earlier leader may have committed a value that a member has accepted, so no other value may get that version.
        if let value = recovery.valueToRepropose(as: lastCommitted + 1) {
            return repropose(value)
        }
        state = .refresh
        guard refreshOrLeaveQuorum() else { return }
        for finisher in proposals.takeFinishersOfRound() { finisher(.ready) }
        // A finisher may have ended the quorum.
        guard state == .refresh else { return }
        extendLease()
        finishRound()
    }
}
