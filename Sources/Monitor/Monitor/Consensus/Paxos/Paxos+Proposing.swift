import CephEncoding
import CephMessages
import CephTypes
import MonitorStore
import NIOCore

/// The leader's side of a round: begin, accept, commit.
extension Paxos {
    /// Adds changes to the next round's proposal. The caller then calls ``triggerPropose()``.
    public func queue(_ transaction: StoreTransaction, finisher: @escaping (WakeReason) -> Void) {
        pendingProposal.append(transaction)
        pendingFinishers.add(finisher)
    }

    /// Proposes the pending changes now, or as soon as the current round is over.
    public func triggerPropose() {
        guard !isPlugged, mayBeginRound, !pendingProposal.isEmpty, monitor.isLeader else { return }
        monitor.atEndOfTurn(.propose) { [self] in
            guard mayBeginRound, !isPlugged, !pendingProposal.isEmpty else { return }
            proposePending()
        }
    }

    /// Delays new rounds, so that several services can put their changes into one proposal (`plug`).
    public func plug() { isPlugged = true }

    public func unplug() { isPlugged = false }

    private var mayBeginRound: Bool {
        isActive || monitor.hasFault(.overlapRounds) && (isUpdating || isWriting)
    }

    private func proposePending() {
        // A member stores only one accepted, uncommitted value. A second round would overwrite the first
        // value on some members while others commit it.
        guard monitor.require(isActive, "a round begins when the last one is over", "Paxos is \(state)")
        else {
            return
        }
        var encoder = CephEncoder(capacity: Int(clamping: pendingProposal.byteCount))
        encoder.encode(pendingProposal)
        // `markFirst` adds an operation to the very first value, so the decoded form would not match it.
        let changes = lastCommitted > 0 ? pendingProposal : nil
        pendingProposal = StoreTransaction()
        committingFinishers.append(pendingFinishers.takeAll())
        state = .updating
        begin(encoder.buffer, madeOf: changes)
    }

    /// Begins a round for a value (`Paxos::begin`).
    /// - Parameter changes: the decoded value, if the caller has it.
    func begin(_ value: ByteBuffer, madeOf changes: StoreTransaction? = nil) {
        acceptedBy = []
        (newValue, newChanges) = (value, changes)
        if lastCommitted == 0 { markFirst() }
        let version = monitor.hasFault(.reuseVersion) ? max(lastCommitted, 1) : lastCommitted + 1
        // A committed version may already have been applied, acknowledged and copied, so it is never proposed
        // again.
        guard
            monitor.require(
                version > lastCommitted, "a new value has a new version",
                "version \(version) would be proposed, and \(lastCommitted) is committed")
        else { return }
        let started = environment.monotonicTime
        roundStarted = started
        roundEnd = started + leaseSpan
        // A peon that accepts this value rejects older tokens.
        tokens = [:]
        let transaction = accepting(newValue, as: version, pn: acceptedPN)
        counters.begins += 1
        counters.begun.add(transaction)
        environment.log(10, .paxos, "begin for \(version) \(value.readableBytes) bytes")
        if monitor.quorum.count == 1 {
            commit(version, with: transaction, started: started)
            return
        }
        for peer in monitor.quorum.sorted() where peer != monitor.rank {
            var message = message(.begin)
            message.values[version] = newValue
            message.pn = acceptedPN
            monitor.send(message, toRank: peer)
        }
        promise(lease)
        acceptTimer = monitor.schedule(after: monitor.tunables.acceptTimeout) { [self] in acceptTimedOut() }
        // The commit's sync makes this write durable before any peer or client relies on it.
        write(transaction, sync: false) { [self] in
            counters.beginLatency.add(environment.monotonicTime - started)
            acceptedBy.insert(monitor.rank)
            commitIfAccepted(started: started)
        }
    }

    /// Adds `first_committed` to the very first value, unless the value is a re-proposal that already sets
    /// it.
    private func markFirst() {
        var transaction = StoreTransaction()
        transaction.put(Self.prefix, "first_committed", version: 1)
        guard let value = try? CephDecoder.decode(StoreTransaction.self, from: newValue) else {
            return monitor.fail("a proposed value is not a transaction")
        }
        guard value.operations.first != transaction.operations.first else { return }
        transaction.append(value)
        newValue = CephEncoder.encode(transaction)
    }

    /// The transaction with which a member accepts a value.
    func accepting(_ value: ByteBuffer, as version: UInt64, pn: UInt64) -> StoreTransaction {
        var transaction = StoreTransaction()
        transaction.put(Self.prefix, version, value)
        transaction.put(Self.prefix, "pending_v", version: version)
        transaction.put(Self.prefix, "pending_pn", version: pn)
        return transaction
    }

    func handleAccept(_ message: MMonPaxos, from rank: Int) {
        guard isUpdating || isWriting else { return }
        guard message.pn == acceptedPN else {
            return environment.log(10, .paxos, "accept of an old proposal \(message.pn), ignored")
        }
        guard message.lastCommitted == lastCommitted, monitor.quorum.contains(rank) else { return }
        guard acceptedBy.insert(rank).inserted else { return }
        noteAcknowledgement(from: rank, until: roundEnd, token: message.uncommittedPN)
        commitIfAccepted(started: roundStarted)
    }

    /// Commits once every member of the quorum has accepted: leases rely on that (`Paxos::handle_accept`).
    private func commitIfAccepted(started: Duration) {
        guard isUpdating, acceptedBy == monitor.quorum || hasAcceptedMinority else { return }
        let now = environment.monotonicTime
        guard now >= noCommitBefore || monitor.hasFault(.commitUnderOldLease) else {
            cancel(&commitTimer)
            commitTimer = monitor.schedule(after: noCommitBefore - now) { [self] in
                commitTimer = nil
                commitIfAccepted(started: started)
            }
            return
        }
        // A member that has not accepted may still hold a lease. It may also lack the value, which would then
        // be lost with this monitor's disk.
        guard
            monitor.require(
                acceptedBy == monitor.quorum, "a value is committed when the whole quorum has accepted it",
                "of \(monitor.quorum.sorted()) only \(acceptedBy.sorted()) have")
        else { return }
        // Monitors outside the quorum have not given up their leases from the previous leader, so those must
        // expire.
        guard
            monitor.require(
                now >= noCommitBefore, "nothing is committed while a lease of an earlier quorum may hold",
                "that may be for \(noCommitBefore - now) more")
        else { return }
        cancel(&acceptTimer)
        roundIsAcknowledged(until: roundEnd)
        commit(lastCommitted + 1, with: StoreTransaction(), started: started)
    }

    private var hasAcceptedMinority: Bool {
        monitor.hasFault(.commitWithMinority) && acceptedBy.contains(monitor.rank)
    }

    /// Applies the value and marks it as committed, in one durable write (`commit_start`).
    private func commit(_ version: UInt64, with accepted: StoreTransaction, started: Duration) {
        var transaction = accepted
        transaction.put(Self.prefix, "last_committed", version: version)
        var committing = CommittedChanges()
        do {
            let change =
                try newChanges.take().map { monitor.changes(in: $0) } ?? monitor.changes(of: newValue)
            try committing.note(change, countersOf: monitor.prefixesWithCounters)
            transaction.append(change)
        } catch {
            return monitor.fail("paxos/\(version) is not a transaction: \(error)")
        }
        state = state == .updatingPrevious ? .writingPrevious : .writing
        counters.commits += 1
        counters.committed.add(transaction)
        if monitor.hasFault(.readWhileWriting) { announceCommit(version) }
        write(transaction, sync: !monitor.hasFault(.skipCommitSync)) { [self, committing] in
            isCommitted(version, committing)
            committed(version, started: started)
        }
    }

    /// Called when the values up to `version`, and their changes, are in the store.
    func isCommitted(_ version: UInt64, _ news: CommittedChanges) {
        environment.log(10, .paxos, "\(version) is committed")
        lastCommitted = version
        firstCommitted = news.counter(Self.prefix, "first_committed") ?? firstCommitted
        changes.merge(news)
    }

    /// Lets the peons apply the value and reply to their clients. The commit must be durable in the leader's store.
    private func announceCommit(_ version: UInt64) {
        guard monitor.quorum.count > 1 else { return }
        var message = message(.commit)
        message.values[version] = newValue
        message.lastCommitted = version
        message.pn = acceptedPN
        for peer in monitor.quorum.sorted() where peer != monitor.rank { monitor.send(message, toRank: peer) }
    }

    private func committed(_ version: UInt64, started: Duration) {
        state = .refresh
        announceCommit(version)
        if monitor.quorum.count > 1 { resumeLeases() }
        newValue = ByteBuffer()
        guard let mustBootstrap = showServices() else { return }
        counters.commitLatency.add(environment.monotonicTime - started)
        for finisher in committingFinishers.takeAll() { finisher(.ready) }
        // Requests that changed the monmap get their replies before the change dissolves the quorum.
        if mustBootstrap { return monitor.bootstrap() }
        guard state == .refresh else { return }
        finishRound()
    }

    /// Lets the services read the committed changes. Returns false if the monitor bootstraps or fails as a
    /// result.
    func refresh() -> Bool {
        guard let mustBootstrap = showServices() else { return false }
        if mustBootstrap { monitor.bootstrap() }
        return !mustBootstrap
    }

    /// Passes the committed changes to the services.
    /// - Returns: whether the monitor must bootstrap; nil if it has failed.
    private func showServices() -> Bool? {
        counters.refreshes += 1
        let news = changes
        changes = CommittedChanges()
        let began = environment.monotonicTime
        defer { counters.refreshLatency.add(environment.monotonicTime - began) }
        guard let mustBootstrap = monitor.refreshServices(news) else { return nil }
        monitor.scrub.versionCommitted()
        return mustBootstrap
    }

    /// Ends a round, and proposes the changes that were queued during it (`finish_round`).
    func finishRound() {
        state = .active
        for action in waitingForActive.takeAll() { action(.ready) }
        for action in waitingForReadable.takeAll() { action(.ready) }
        guard isActive else { return }
        trimIfDue()
        triggerPropose()
    }

    private func acceptTimedOut() {
        acceptTimer = nil
        guard isUpdating || isWriting else { return }
        counters.acceptTimeouts += 1
        environment.log(1, .paxos, "accept timeout, calling fresh election")
        monitor.bootstrap()
    }

    // MARK: Trimming

    private func trimIfDue() {
        guard monitor.isLeader, !isTrimming, lastCommitted >= firstCommitted else { return }
        let available = lastCommitted - firstCommitted
        guard available > monitor.tunables.paxosMin &+ monitor.tunables.paxosTrimMin else { return }
        let most = min(
            lastCommitted - monitor.tunables.paxosMin, firstCommitted &+ monitor.tunables.paxosTrimMax)
        let end = monitor.hasFault(.trimNewest) ? lastCommitted + 1 : most
        guard firstCommitted < end else { return }
        // The newest value is needed by lagging members to catch up, and by this monitor when it starts.
        guard
            monitor.require(
                end <= lastCommitted, "the newest value stays",
                "\(firstCommitted) to \(end - 1) of \(lastCommitted) would be erased")
        else { return }
        environment.log(10, .paxos, "trim to \(end) (was \(firstCommitted))")
        var transaction = StoreTransaction()
        for version in firstCommitted..<end {
            transaction.erase(Self.prefix, String(version))
        }
        transaction.put(Self.prefix, "first_committed", version: end)
        if monitor.tunables.compactOnTrim {
            // In a repaired store, `first_committed` can be 0.
            let start = max(firstCommitted, 1) - 1
            transaction.compact(Self.prefix, from: String(start), to: String(end))
        }
        isTrimming = true
        queue(transaction) { [self] _ in isTrimming = false }
    }

    // MARK: Helpers

    /// Creates a message with the fields that all Paxos messages share.
    func message(_ operation: MMonPaxos.Op) -> MMonPaxos {
        var message = MMonPaxos(op: operation)
        message.epoch = monitor.electionEpoch
        message.lastCommitted = lastCommitted
        message.firstCommitted = firstCommitted
        message.sentTimestamp = environment.now
        if monitor.isLeader, let lease { message.leaseLength = UInt64(clamping: lease.nanosecondCount) }
        return message
    }

    func cancel(_ timer: inout TimerID?) {
        if let running = timer { environment.cancel(running) }
        timer = nil
    }
}
