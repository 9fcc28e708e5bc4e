import CephCommon
import CephEncoding
import CephMessages
import ConsensusTypes
import NIOCore
import StoreModel

/// The leader's side of a round (phase 2): begin, accept, commit.
extension Paxos {
    /// Adds changes to the next round's proposal. The caller then calls ``triggerPropose()``.
    /// - Parameter finisher: runs when the changes are committed, or when the quorum ends first.
    package func queue(_ transaction: StoreTransaction, finisher: @escaping (WakeReason) -> Void) {
        proposals.add(transaction, finisher: finisher)
    }

    /// Proposes the queued changes in this turn, or as soon as the current round is over.
    package func triggerPropose() {
        guard mayBeginRound, !proposals.isEmpty, member.isLeader else { return }
        // The proposal waits for the end of the turn, so that all changes of this turn share one round.
        member.delegate.atEndOfTurn(.propose) { [self] in
            // The rest of the turn may have begun a round, or ended the quorum.
            if mayBeginRound, !proposals.isEmpty { proposeQueuedChanges() }
        }
    }

    private var mayBeginRound: Bool { isActive && !timers.pace.isRunning }

    /// Lets a peer's store sync catch up.
    func slowDownForSync() {
        guard member.isLeader else { return }
        pace.slowDown(at: environment.monotonicTime)
    }

    private func proposeQueuedChanges() {
        guard member.require(.noOpenRound(in: self)) else { return }
        if let pause = pace.remainingPause(at: environment.monotonicTime) {
            timers.pace.start(after: pause) { [self] in triggerPropose() }
            return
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
            // The very first value also records where the log begins, so `changes` no longer matches it.
            round = PaxosRound(proposing: markedAsFirst(value), madeOf: nil, at: now)
        } else {
            round = PaxosRound(proposing: value, madeOf: changes, at: now)
        }
        let version = lastCommitted + 1
        let transaction = acceptanceTransaction(for: round.value, as: version, pn: acceptedPN)
        counters.begins += 1
        counters.begun.add(transaction)
        environment.log(10, .paxos, "begin for \(version) \(value.readableBytes) bytes")
        if member.quorum.count == 1 {
            // No other member has to accept, so the acceptance and the commit share one write.
            commit(version, unwrittenAcceptance: transaction)
            return
        }
        for peer in member.quorumPeers {
            var proposal = message(.begin)
            proposal.values[version] = round.value
            proposal.pn = acceptedPN
            member.send(proposal, toRank: peer)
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
        var mark = StoreTransaction()
        mark.put(.firstCommitted(StorePrefix.paxos), version: 1)
        guard let changes = try? CephDecoder.decode(StoreTransaction.self, from: value) else {
            member.fail("a proposed value is not a transaction")
            return value
        }
        let isMarked = changes.operations.first == mark.operations.first
        if isMarked { return value }
        var marked = mark
        marked.append(changes)
        return CephEncoder.encode(marked)
    }

    /// The transaction with which a member accepts a value.
    func acceptanceTransaction(for value: ByteBuffer, as version: UInt64, pn: UInt64) -> StoreTransaction {
        var transaction = StoreTransaction()
        transaction.put(StorePrefix.paxos, version, value)
        transaction.put(.pendingVersion, version: version)
        transaction.put(.pendingPN, version: pn)
        return transaction
    }

    /// Counts a peon's acceptance of the current round's value (`handle_accept`).
    func handleAccept(_ message: MMonPaxos, from rank: Int) {
        // An acceptance matters only during a round. Once the commit is being written, it can only be a duplicate.
        guard isUpdating || isWriting else { return }
        guard message.pn == acceptedPN else {
            return environment.log(10, .paxos, "ignoring accept with old pn \(message.pn)")
        }
        // An acceptance names no version. It is for the version after its sender's last commit.
        guard message.lastCommitted == lastCommitted else { return }
        guard member.quorum.contains(rank) else { return }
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
            let delay = noCommitBefore - now
            timers.commit.start(after: delay) { [self] in commitIfAccepted() }
            return
        }
        guard member.require(.allAccepted(round.acceptedBy, of: member.quorum)) else { return }
        guard member.require(.oldLeasesExpired(at: noCommitBefore, now: now)) else { return }
        timers.accept.cancel()
        // An acceptance extends a peon's lease promise, just as the acknowledgement of a lease does.
        leaderLeases.noteAcceptance(ofValueSent: round.started)
        commit(lastCommitted + 1)
    }

    /// Applies the value and marks it as committed, in one durable write (`commit_start`).
    /// - Parameter unwrittenAcceptance: in a quorum of one, the leader's acceptance, which joins the same write.
    private func commit(_ version: UInt64, unwrittenAcceptance: StoreTransaction = StoreTransaction()) {
        var transaction = unwrittenAcceptance
        transaction.put(.lastCommitted(StorePrefix.paxos), version: version)
        var changesForServices = CommittedChanges()
        do {
            let operations = try takeChangesOfRound()
            try changesForServices.note(operations, countersOf: member.prefixesWithCounters)
            transaction.append(operations)
        } catch {
            return member.fail("paxos/\(version) is not a transaction: \(error)")
        }
        state = (state == .updatingPrevious) ? .writingPrevious : .writing
        counters.commits += 1
        counters.committed.add(transaction)
        writer.write(transaction, sync: true) { [self, changesForServices] in
            noteCommitted(version, changesForServices)
            finishCommit(version)
        }
    }

    /// The operations that the round's value applies to the store. A value also carries marks of forwarded requests, which
    /// the delegate records and removes on both paths.
    private func takeChangesOfRound() throws -> StoreTransaction {
        // A leader that has built the value still has its transaction, and need not decode it.
        if let built = round.takeChanges() {
            return member.delegate.changes(in: built)
        }
        return try member.changes(of: round.value)
    }

    /// Lets the peons apply the value and reply to their clients. The commit must be durable in the leader's store.
    private func announceCommit(_ version: UInt64) {
        guard member.quorum.count > 1 else { return }
        var announcement = message(.commit)
        announcement.values[version] = round.value
        announcement.lastCommitted = version
        announcement.pn = acceptedPN
        for peer in member.quorumPeers { member.send(announcement, toRank: peer) }
    }

    /// Passes a durable commit on to the peons, the services and the waiting requests (`commit_finish`).
    private func finishCommit(_ version: UInt64) {
        state = .refresh
        announceCommit(version)
        let started = round.started
        pace.noteRound(from: started, to: environment.monotonicTime)
        if member.quorum.count > 1 { renewLeasesAfterCommit() }
        round = PaxosRound()
        let result = refreshServices()
        guard result != .failed else { return }
        counters.commitLatency.add(environment.monotonicTime - started)
        for finisher in proposals.takeFinishersOfRound() { finisher(.ready) }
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

    /// The first version that a trim must keep.
    package var oldestRequired: UInt64 { lastCommitted - min(lastCommitted, member.tunables.paxosMin) }

    /// A trim waits until this many versions are no longer required.
    package var smallestTrim: UInt64 { member.tunables.paxosTrimMin &+ 1 }

    /// Proposes to erase the oldest values of the log, once it has grown well beyond `paxos_min` versions.
    private func trimIfDue() {
        guard member.isLeader, !isTrimming, lastCommitted >= firstCommitted else { return }
        let tunables = member.tunables
        let logLength = lastCommitted - firstCommitted
        guard oldestRequired > firstCommitted, oldestRequired - firstCommitted >= smallestTrim else { return }
        // While a monitor is away because of a slow disk, the log may grow to ten times `paxos_min`. That spares the
        // monitor a full sync, which would delay its return. The length is divided, because a product could overflow.
        let isSlowMonitorAway = !member.abstainingRanks.isEmpty
        let isWithinLongerLimit = logLength / 10 <= tunables.paxosMin
        if isSlowMonitorAway, isWithinLongerLimit { return }
        // A trim keeps at least `paxos_min` versions, and erases at most `paxos_trim_max`.
        let endOfLargestTrim = firstCommitted &+ tunables.paxosTrimMax
        let newFirst = min(oldestRequired, endOfLargestTrim)
        guard firstCommitted < newFirst else { return }
        guard member.require(.newestKept(in: self, trimmingTo: newFirst)) else { return }
        queueTrim(to: newFirst)
    }

    /// Queues a value that erases all versions before `newFirst`.
    private func queueTrim(to newFirst: UInt64) {
        environment.log(10, .paxos, "trim to \(newFirst) (was \(firstCommitted))")
        var transaction = StoreTransaction()
        for version in firstCommitted..<newFirst {
            transaction.erase(StorePrefix.paxos, String(version))
        }
        transaction.put(.firstCommitted(StorePrefix.paxos), version: newFirst)
        if member.tunables.compactOnTrim {
            // The range begins one version early, as in Ceph. In a repaired store, `first_committed` can be 0.
            let start = firstCommitted > 0 ? firstCommitted - 1 : 0
            transaction.compact(StorePrefix.paxos, from: String(start), to: String(newFirst))
        }
        isTrimming = true
        queue(transaction) { [self] _ in isTrimming = false }
    }
}
