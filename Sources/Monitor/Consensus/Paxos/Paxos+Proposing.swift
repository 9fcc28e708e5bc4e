import CephCommon
import CephEncoding
import CephMessages
import MonitorStore
import NIOCore

/// The leader's side of a round (phase 2): begin, accept, commit.
extension Paxos {
    /// Adds changes to the next round's proposal. The caller then calls ``triggerPropose()``.
    /// - Parameter finisher: runs when the changes are committed, or when the quorum ends first.
    package func queue(_ transaction: StoreTransaction, finisher: @escaping (WakeReason) -> Void) {
        proposals.add(transaction, finisher: finisher)
    }

    /// Proposes the pending changes now, or as soon as the current round is over.
    package func triggerPropose() {
        guard mayBeginRound, !proposals.isEmpty, member.isLeader else { return }
        member.delegate.atEndOfTurn(.propose) { [self] in
            if mayBeginRound, !proposals.isEmpty { proposePending() }
        }
    }

    private var mayBeginRound: Bool { isActive && !timers.pace.isRunning }

    /// Lets a peer's store sync catch up.
    func slowDownForSync() {
        guard member.isLeader else { return }
        pace.slowDown(at: environment.monotonicTime)
    }

    private func proposePending() {
        // A member stores only one accepted, uncommitted value. A second round would overwrite the first
        // value on some members while others commit it.
        guard
            member.require(
                isActive, "a round begins only after the previous round has ended", "Paxos is \(state)")
        else { return }
        if let pause = pace.pause(at: environment.monotonicTime) {
            return timers.pace.start(after: pause) { [self] in triggerPropose() }
        }
        let changes = proposals.takeForRound()
        var encoder = CephEncoder(capacity: Int(clamping: changes.byteCount))
        encoder.encode(changes)
        state = .updating
        begin(encoder.buffer, madeOf: changes)
    }

    /// Begins a round for a value (`Paxos::begin`).
    /// - Parameter changes: the decoded value, if the caller has it.
    func begin(_ value: ByteBuffer, madeOf changes: StoreTransaction? = nil) {
        let now = environment.monotonicTime
        if lastCommitted == 0 {
            round = PaxosRound(proposing: markedAsFirst(value), madeOf: nil, at: now)
        } else {
            round = PaxosRound(proposing: value, madeOf: changes, at: now)
        }
        let version = lastCommitted + 1
        // A committed version may already have been applied, acknowledged and copied, so it is never proposed
        // again.
        guard
            member.require(
                version > lastCommitted, "a new value has a new version",
                "version \(version) would be proposed, and \(lastCommitted) is committed")
        else { return }
        let transaction = accepting(round.value, as: version, pn: acceptedPN)
        counters.begins += 1
        counters.begun.add(transaction)
        environment.log(10, .paxos, "begin for \(version) \(value.readableBytes) bytes")
        if member.quorum.count == 1 { return commit(version, unwrittenAcceptance: transaction) }
        for peer in member.quorumPeers {
            var message = message(.begin)
            message.values[version] = round.value
            message.pn = acceptedPN
            member.send(message, toRank: peer)
        }
        // During a round, the accept timeout watches the peons.
        timers.leaseAck.cancel()
        timers.accept.start(after: member.tunables.acceptTimeout) { [self] in acceptTimedOut() }
        // The commit's sync makes this write durable before any peer or client relies on it.
        writer.write(transaction, sync: false) { [self] in
            counters.beginLatency.add(environment.monotonicTime - round.started)
            round.addAcceptance(of: member.rank)
            commitIfAccepted()
        }
    }

    /// Adds `first_committed` to the very first value, unless the value is a re-proposal that already sets
    /// it.
    private func markedAsFirst(_ value: ByteBuffer) -> ByteBuffer {
        var transaction = StoreTransaction()
        transaction.put(.firstCommitted(StorePrefix.paxos), version: 1)
        guard let changes = try? CephDecoder.decode(StoreTransaction.self, from: value) else {
            member.fail("a proposed value is not a transaction")
            return value
        }
        let isMarked = changes.operations.first == transaction.operations.first
        if isMarked { return value }
        transaction.append(changes)
        return CephEncoder.encode(transaction)
    }

    /// The transaction with which a member accepts a value.
    func accepting(_ value: ByteBuffer, as version: UInt64, pn: UInt64) -> StoreTransaction {
        var transaction = StoreTransaction()
        transaction.put(StorePrefix.paxos, version, value)
        transaction.put(.pendingVersion, version: version)
        transaction.put(.pendingPN, version: pn)
        return transaction
    }

    /// Counts a peon's acceptance of the current round's value (`handle_accept`).
    func handleAccept(_ message: MMonPaxos, from rank: Int) {
        guard isUpdating || isWriting else { return }
        guard message.pn == acceptedPN else {
            return environment.log(10, .paxos, "ignoring accept with old pn \(message.pn)")
        }
        guard message.lastCommitted == lastCommitted, member.quorum.contains(rank) else { return }
        let isNew = round.addAcceptance(of: rank)
        if isNew { commitIfAccepted() }
    }

    /// Commits once every member of the quorum has accepted. A majority would make the value safe, but any member may
    /// serve reads, and must therefore know that a commit is coming.
    private func commitIfAccepted() {
        guard isUpdating, round.acceptedBy == member.quorum else { return }
        let now = environment.monotonicTime
        // The commit also waits until the leases of earlier quorums have expired.
        guard now >= noCommitBefore else {
            return timers.commit.start(after: noCommitBefore - now) { [self] in commitIfAccepted() }
        }
        guard requireSafeCommit(at: now) else { return }
        timers.accept.cancel()
        leaderLeases.noteAcceptance(ofValueSent: round.started)
        commit(lastCommitted + 1)
    }

    /// Asserts the two conditions that ``commitIfAccepted()`` has waited for.
    private func requireSafeCommit(at now: Duration) -> Bool {
        // A member that has not accepted may still hold a lease. It may also lack the value, which would then
        // be lost with this monitor's disk.
        guard
            member.require(
                round.acceptedBy == member.quorum,
                "a value is committed only after all quorum members have accepted it",
                "only ranks \(round.acceptedBy.sorted()) of \(member.quorum.sorted()) have")
        else { return false }
        // Monitors outside the quorum have not given up their leases from the previous leader, so those must
        // expire.
        return member.require(
            now >= noCommitBefore, "nothing is committed while a lease of an earlier quorum may hold",
            "such a lease may be valid for another \(noCommitBefore - now)")
    }

    /// Applies the value and marks it as committed, in one durable write (`commit_start`).
    /// - Parameter unwrittenAcceptance: in a quorum of one, the leader's acceptance, which joins the same write.
    private func commit(_ version: UInt64, unwrittenAcceptance: StoreTransaction = StoreTransaction()) {
        var transaction = unwrittenAcceptance
        transaction.put(.lastCommitted(StorePrefix.paxos), version: version)
        var committing = CommittedChanges()
        do {
            let change = try takeChangesOfRound()
            try committing.note(change, countersOf: member.prefixesWithCounters)
            transaction.append(change)
        } catch {
            return member.fail("paxos/\(version) is not a transaction: \(error)")
        }
        state = (state == .updatingPrevious) ? .writingPrevious : .writing
        counters.commits += 1
        counters.committed.add(transaction)
        writer.write(transaction, sync: true) { [self, committing] in
            noteCommitted(version, committing)
            finishCommit(version)
        }
    }

    /// The store changes of the round's value, which is decoded only if this leader has not built it.
    private func takeChangesOfRound() throws -> StoreTransaction {
        guard let built = round.takeChanges() else { return try member.changes(of: round.value) }
        return member.delegate.changes(in: built)
    }

    /// Lets the peons apply the value and reply to their clients. The commit must be durable in the leader's store.
    private func announceCommit(_ version: UInt64) {
        guard member.quorum.count > 1 else { return }
        var message = message(.commit)
        message.values[version] = round.value
        message.lastCommitted = version
        message.pn = acceptedPN
        for peer in member.quorumPeers { member.send(message, toRank: peer) }
    }

    /// Passes a durable commit on to the peons, the services and the waiting requests (`commit_finish`).
    private func finishCommit(_ version: UInt64) {
        state = .refresh
        announceCommit(version)
        let started = round.started
        pace.noteRound(from: started, to: environment.monotonicTime)
        if member.quorum.count > 1 { renewAfterCommit() }
        round = PaxosRound()
        let result = refreshServices()
        guard result != .failed else { return }
        counters.commitLatency.add(environment.monotonicTime - started)
        for finisher in proposals.takeCommitted() { finisher(.ready) }
        // Requests that changed the monmap get their replies before the change dissolves the quorum.
        if result == .mustBootstrap { return member.bootstrap() }
        // A finisher may have ended the quorum.
        guard state == .refresh else { return }
        finishRound()
    }

    /// Ends a round, and proposes the changes that were queued during it (`finish_round`).
    func finishRound() {
        state = .active
        wakeActiveWaiters()
        wakeReadableWaiters()
        // A waiter may have ended the quorum.
        guard isActive else { return }
        trimIfDue()
        triggerPropose()
    }

    private func acceptTimedOut() {
        guard isUpdating || isWriting else { return }
        counters.acceptTimeouts += 1
        environment.log(1, .paxos, "accept timeout, calling fresh election")
        member.bootstrap()
    }

    // MARK: Trimming

    /// Proposes to erase the oldest values of the log, once it has grown well beyond `paxos_min` versions.
    private func trimIfDue() {
        guard member.isLeader, !isTrimming, lastCommitted >= firstCommitted else { return }
        let tunables = member.tunables
        let logLength = lastCommitted - firstCommitted
        guard logLength > tunables.paxosMin &+ tunables.paxosTrimMin else { return }
        // A log of up to ten times the usual length spares a monitor with a slow disk the full sync, which would delay
        // its return.
        let isSlowMonitorAway = !member.abstainingRanks.isEmpty
        if isSlowMonitorAway, logLength / 10 <= tunables.paxosMin { return }
        // The first version that stays.
        let end = min(lastCommitted - tunables.paxosMin, firstCommitted &+ tunables.paxosTrimMax)
        guard firstCommitted < end else { return }
        // The newest value is needed by lagging members to catch up, and by this monitor when it starts.
        guard
            member.require(
                end <= lastCommitted, "trimming keeps the newest value",
                "\(firstCommitted) to \(end - 1) of \(lastCommitted) would be erased")
        else { return }
        environment.log(10, .paxos, "trim to \(end) (was \(firstCommitted))")
        var transaction = StoreTransaction()
        for version in firstCommitted..<end {
            transaction.erase(StorePrefix.paxos, String(version))
        }
        transaction.put(.firstCommitted(StorePrefix.paxos), version: end)
        if tunables.compactOnTrim {
            // The range begins one version early, as in Ceph. In a repaired store, `first_committed` can be 0.
            let start = max(firstCommitted, 1) - 1
            transaction.compact(StorePrefix.paxos, from: String(start), to: String(end))
        }
        isTrimming = true
        queue(transaction) { [self] _ in isTrimming = false }
    }
}
