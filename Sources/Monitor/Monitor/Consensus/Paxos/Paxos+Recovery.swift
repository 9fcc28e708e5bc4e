import CephEncoding
import CephMessages
import CephTypes
import MonitorStore
import NIOCore

/// Recovery: before a new leader proposes, it learns which values the quorum has committed and accepted.
extension Paxos {
    /// Starts as the leader (`leader_init`).
    /// - Parameters:
    ///   - noCommitBefore: the monotonic time at which the leases of earlier quorums have expired.
    ///   - lease: the lease duration; nil for `mon_lease`.
    func startAsLeader(noCommitBefore: Duration, lease: Duration?) {
        counters.startsAsLeader += 1
        cancelTimers()
        resetLease()
        self.lease = lease
        scheduleBeat()
        self.noCommitBefore = noCommitBefore
        newValue = ByteBuffer()
        pendingProposal = StoreTransaction()
        let finishers = pendingFinishers.takeAll() + committingFinishers.takeAll()
        for finisher in finishers { finisher(.again) }
        acceptedBy = []
        if monitor.quorum.count == 1 {
            recoverAlone()
            return
        }
        state = .recovering
        collect(olderThan: 0)
    }

    /// Recovery in a quorum of one: a value that was accepted but not committed is simply proposed again.
    private func recoverAlone() {
        do {
            guard let left = try uncommittedFromStore() else {
                state = .active
                return
            }
            environment.log(1, .paxos, "proposing uncommitted \(left.version) again")
            state = .updatingPrevious
            begin(left.value)
        } catch {
            monitor.fail("\(error)")
        }
    }

    /// Reads the value that this monitor accepted but did not commit. Another monitor may have committed it.
    private func uncommittedFromStore() throws -> (version: UInt64, pn: UInt64, value: ByteBuffer)? {
        let version = lastCommitted + 1
        guard let value = try store.value(of: StoreKey(Self.prefix, String(version))), value.readableBytes > 0
        else {
            return nil
        }
        if monitor.hasFault(.dropPendingVersion) { return nil }
        let pendingVersion = try store.version(Self.prefix, "pending_v") ?? 0
        let pendingPN = try store.version(Self.prefix, "pending_pn") ?? 0
        // Stores that predate `pending_pn` hold only the value. Any proposal number above 0 will do for them.
        let pn = pendingVersion == version && pendingPN != 0 ? pendingPN : acceptedPN
        return (version, pn, value)
    }

    /// Asks all members for their committed and accepted values, under a new proposal number (`collect`).
    func collect(olderThan floor: UInt64) {
        (uncommittedVersion, uncommittedPN, uncommittedValue) = (0, 0, ByteBuffer())
        (peerFirstCommitted, peerLastCommitted) = ([:], [:])
        do {
            if let left = try uncommittedFromStore() {
                (uncommittedVersion, uncommittedPN, uncommittedValue) = (left.version, left.pn, left.value)
                counters.uncommittedValues += 1
            }
        } catch {
            return monitor.fail("\(error)")
        }
        let number = newProposalNumber(above: max(acceptedPN, floor))
        environment.log(10, .paxos, "asks the quorum what it has accepted, with proposal number \(number)")
        acceptedPN = number
        promisedBy = [monitor.rank]
        var transaction = StoreTransaction()
        transaction.put(Self.prefix, "last_pn", version: lastPN)
        transaction.put(Self.prefix, "accepted_pn", version: acceptedPN)
        counters.proposalNumbers += 1
        let started = environment.monotonicTime
        write(transaction, sync: true) { [self] in
            counters.proposalNumberLatency.add(environment.monotonicTime - started)
            guard acceptedPN == number else { return }
            for peer in monitor.quorum.sorted() where peer != monitor.rank {
                var message = self.message(.collect)
                message.pn = number
                monitor.send(message, toRank: peer)
            }
        }
        cancel(&collectTimer)
        collectTimer = monitor.schedule(after: monitor.tunables.acceptTimeout) { [self] in
            collectTimer = nil
            counters.collectTimeouts += 1
            environment.log(1, .paxos, "collect timeout, calling fresh election")
            monitor.bootstrap()
        }
    }

    /// The next proposal number. Its last two digits are the rank, so no other monitor makes the same one
    /// (`get_new_proposal_number`).
    private func newProposalNumber(above floor: UInt64) -> UInt64 {
        lastPN = (max(lastPN, floor) / 100 &+ 1) &* 100 &+ UInt64(max(monitor.rank, 0))
        return lastPN
    }

    /// Replies to a leader's `collect` with this monitor's committed and accepted values (`handle_collect`).
    func handleCollect(_ message: MMonPaxos, from rank: Int) {
        // Ignore a late duplicate: the first `collect` has its own reply.
        guard state == .recovering || message.pn > acceptedPN else { return }
        state = .recovering
        (leaseExpires, peonLeaseEnd) = (.zero, .zero)
        leaseFloor = token()
        resetLeaseTimeout()
        guard message.firstCommitted <= lastCommitted &+ 1 || message.firstCommitted <= 1 else {
            environment.log(
                1, .paxos,
                "the leader's log begins at \(message.firstCommitted), but ours ends at \(lastCommitted)")
            return monitor.bootstrap()
        }
        var transaction = StoreTransaction()
        let isHigher = message.pn > acceptedPN
        if isHigher || monitor.hasFault(.acceptLowerNumber) {
            // With its promise, this monitor reports everything that it has accepted. Accepting an earlier
            // leader's value afterwards would make that report false.
            guard
                monitor.require(
                    message.pn >= acceptedPN, "a promise is only replaced by one for a higher number",
                    "\(message.pn) comes after \(acceptedPN)")
            else { return }
            (acceptedPN, promisedEpoch) = (message.pn, monitor.electionEpoch)
        }
        if isHigher { transaction.put(Self.prefix, "accepted_pn", version: acceptedPN) }
        var reply = self.message(.last)
        do {
            if message.lastCommitted < lastCommitted {
                try share(with: &reply, from: message.lastCommitted)
            }
            if let left = try uncommittedFromStore() {
                counters.uncommittedValues += 1
                reply.values[left.version] = left.value
                reply.uncommittedPN = left.pn
            }
        } catch {
            return monitor.fail("\(error)")
        }
        // Ranks change, so two leaders may generate the same proposal number. A number that was promised to
        // an earlier leader is refused by replying with a higher one.
        let isTaken = message.pn == acceptedPN && promisedEpoch != monitor.electionEpoch
        reply.pn = isTaken ? acceptedPN &+ 1 : acceptedPN
        let answer = reply
        if transaction.isEmpty {
            monitor.send(answer, toRank: rank)
        } else {
            counters.collects += 1
            counters.collected.add(transaction)
            let started = environment.monotonicTime
            write(transaction, sync: true) { [self] in
                counters.collectLatency.add(environment.monotonicTime - started)
                monitor.send(answer, toRank: rank)
                handleHeldMessages()
            }
        }
    }

    /// Adds the values that a peer lacks to a message (`share_state`).
    private func share(with message: inout MMonPaxos, from peerLast: UInt64) throws {
        guard peerLast < lastCommitted else { return }
        for version in (peerLast + 1)...lastCommitted {
            guard let value = try store.value(of: StoreKey(Self.prefix, String(version))) else { continue }
            message.values[version] = value
        }
        counters.shares += 1
        counters.sharedKeys.add(message.values.count)
        counters.sharedBytes.add(message.values.reduce(0) { $0 + $1.value.readableBytes })
        message.lastCommitted = lastCommitted
    }

    /// Handles a peon's reply to `collect` (`handle_last`).
    func handleLast(_ message: MMonPaxos, from rank: Int) {
        guard state == .recovering, monitor.isLeader, message.epoch == monitor.electionEpoch else { return }
        // The write of the leader's own proposal number may still be in progress.
        if isStoring {
            return whenQuiet { [self] in handleLast(message, from: rank) }
        }
        peerFirstCommitted[rank] = message.firstCommitted
        peerLastCommitted[rank] = message.lastCommitted
        guard message.firstCommitted <= lastCommitted &+ 1 else {
            environment.log(
                1, .paxos,
                "rank \(rank)'s log begins at \(message.firstCommitted), but ours ends at \(lastCommitted)")
            return monitor.bootstrap()
        }
        store(message) { [self] isNew in
            if isNew, !refresh() { return }
            weigh(message, from: rank)
        }
    }

    private func weigh(_ message: MMonPaxos, from rank: Int) {
        guard state == .recovering else { return }
        // A peer whose versions end before this monitor's log begins needs a store sync.
        for (peer, last) in peerLastCommitted where last &+ 1 < firstCommitted && firstCommitted > 1 {
            environment.log(1, .paxos, "rank \(peer) is at \(last), our log begins at \(firstCommitted)")
            return monitor.bootstrap()
        }
        if message.pn > acceptedPN {
            return collect(olderThan: message.pn)
        }
        guard message.pn == acceptedPN else { return }
        guard promisedBy.insert(rank).inserted else { return }
        // An uncommitted value is obsolete once its version has been committed.
        if uncommittedVersion != lastCommitted &+ 1 { uncommittedPN = 0 }
        if message.uncommittedPN > 0, message.uncommittedPN >= uncommittedPN,
            message.lastCommitted == lastCommitted, let value = message.values[lastCommitted &+ 1]
        {
            (uncommittedVersion, uncommittedPN) = (lastCommitted &+ 1, message.uncommittedPN)
            uncommittedValue = value
        }
        if promisedBy == monitor.quorum || monitor.hasFault(.leadUnpromised) { recovered() }
    }

    /// Ends recovery once all members have replied: brings them up to date, and proposes any value that an
    /// earlier leader left uncommitted.
    private func recovered() {
        // A member that has not replied may have accepted a value that is committed elsewhere. Without
        // knowing that value, the leader would propose a different one as the same version.
        guard
            monitor.require(
                promisedBy == monitor.quorum,
                "a leader proposes when the whole quorum has promised to follow",
                "of \(monitor.quorum.sorted()) only \(promisedBy.sorted()) have")
        else { return }
        cancel(&collectTimer)
        for (peer, last) in peerLastCommitted.sorted(by: { $0.key < $1.key }) where last < lastCommitted {
            var commit = message(.commit)
            do {
                try share(with: &commit, from: last)
            } catch {
                return monitor.fail("\(error)")
            }
            monitor.send(commit, toRank: peer)
        }
        if uncommittedVersion == lastCommitted + 1, uncommittedValue.readableBytes > 0,
            !monitor.hasFault(.forgetUncommitted)
        {
            environment.log(1, .paxos, "proposing uncommitted \(uncommittedVersion) again")
            state = .updatingPrevious
            begin(uncommittedValue)
            return
        }
        state = .refresh
        guard refresh() else { return }
        for finisher in committingFinishers.takeAll() { finisher(.ready) }
        guard state == .refresh else { return }
        extendLease()
        finishRound()
    }
}
