import CephEncoding
import CephMessages
import CephTypes
import MonitorStore
import NIOCore

/// The peon's side of a Paxos round.
extension Paxos {
    /// Handles a Paxos message from another quorum member (`Paxos::dispatch`).
    func handle(_ message: MMonPaxos, from rank: Int) {
        guard monitor.isLeader || (monitor.isPeon && follows(rank)) else { return }
        let isOfLease = message.op == .lease || message.op == .leaseAck
        environment.log(isOfLease ? 20 : 10, .paxos, "\(message) of rank \(rank)")
        // A message must see the changes of the write in progress, so it is held until that write completes.
        if isStoring && monitor.isPeon {
            heldMessages.append((message, rank))
            return
        }
        switch message.op {
        case .collect: if monitor.isPeon { handleCollect(message, from: rank) }
        case .last: if monitor.isLeader { handleLast(message, from: rank) }
        case .begin: if monitor.isPeon { handleBegin(message, from: rank) }
        case .accept: if monitor.isLeader { handleAccept(message, from: rank) }
        case .commit: if monitor.isPeon { handleCommit(message, from: rank) }
        case .lease: if monitor.isPeon { handleLease(message, from: rank) }
        case .leaseAck: if monitor.isLeader { handleLeaseAck(message, from: rank) }
        }
    }

    private func follows(_ rank: Int) -> Bool {
        rank == monitor.leader || monitor.hasFault(.acceptLowerNumber)
    }

    /// Handles the messages that arrived during a write. Requests that one message wakes are served before
    /// the next message: a busy leader sends a lease and the `begin` that revokes it back to back.
    func handleHeldMessages() {
        guard !heldMessages.isEmpty, !isStoring else { return }
        let (message, rank) = heldMessages.removeFirst()
        handle(message, from: rank)
        if !heldMessages.isEmpty { monitor.atEndOfTurn(.follow) { [self] in handleHeldMessages() } }
    }

    /// Holds a message that arrived before the commit that it depends on. This is rare, because connections
    /// preserve order.
    func holdBack(_ message: MMonPaxos, _ rank: Int) {
        guard earlyMessages.count < 16 else { return }
        earlyMessages.append((message, rank))
    }

    private func retryEarlyMessages() {
        heldMessages.append(contentsOf: earlyMessages)
        earlyMessages = []
    }

    /// Starts as a peon and waits for the leader's `collect` (`peon_init`).
    /// - Parameter lease: the lease duration; nil for `mon_lease`.
    func startAsPeon(lease: Duration?) {
        counters.startsAsPeon += 1
        cancelTimers()
        self.lease = lease
        scheduleBeat()
        newValue = ByteBuffer()
        state = .recovering
        resetLease()
        resetLeaseTimeout()
        pendingProposal = StoreTransaction()
        let finishers = pendingFinishers.takeAll() + committingFinishers.takeAll()
        for finisher in finishers { finisher(.again) }
    }

    private func handleBegin(_ message: MMonPaxos, from rank: Int) {
        guard message.pn >= acceptedPN || monitor.hasFault(.acceptLowerNumber) else {
            return environment.log(10, .paxos, "begin with pn \(message.pn) < \(acceptedPN), ignored")
        }
        if message.lastCommitted < lastCommitted {
            return environment.log(10, .paxos, "begin for what is committed already, ignored")
        }
        if message.lastCommitted > lastCommitted { return holdBack(message, rank) }
        let version = lastCommitted + 1
        guard message.pn == acceptedPN || monitor.hasFault(.acceptLowerNumber),
            let value = message.values[version]
        else {
            environment.log(0, .paxos, "begin is out of order: pn \(message.pn), lc \(message.lastCommitted)")
            return monitor.bootstrap()
        }
        // A promise holds even after its leader is gone. A later leader may not have seen a value that is
        // accepted under a lower proposal number, so two members could commit different values as the same
        // version.
        guard
            monitor.require(
                message.pn >= acceptedPN, "a value is accepted under the highest number that was promised",
                "version \(version) comes under \(message.pn) after \(acceptedPN)")
        else { return }
        state = .updating
        newValue = value
        if !monitor.hasFault(.keepLeaseWhenAccepting) { (leaseExpires, peonLeaseEnd) = (.zero, .zero) }
        leaseFloor = token()
        resetLeaseTimeout()
        let accepted =
            monitor.hasFault(.skipAcceptedValue)
            ? StoreTransaction() : accepting(value, as: version, pn: message.pn)
        counters.begins += 1
        counters.begun.add(accepted)
        let started = environment.monotonicTime
        if monitor.hasFault(.acknowledgeUnsynced) { accept(message, rank) }
        write(accepted, sync: !monitor.hasFault(.acknowledgeUnsynced)) { [self] in
            counters.beginLatency.add(environment.monotonicTime - started)
            if !monitor.hasFault(.acknowledgeUnsynced) { accept(message, rank) }
            handleHeldMessages()
        }
    }

    private func accept(_ begin: MMonPaxos, _ rank: Int) {
        // The leader commits once all members have accepted, and assumes that no peon still serves the
        // previous version. A peon that did would return stale data after another client's write had been
        // acknowledged.
        guard
            monitor.require(
                !isLeaseValid || monitor.hasFault(.readWithoutLease),
                "who accepts a value has given up its lease", "it answers until \(peonLeaseEnd)")
        else { return }
        var reply = message(.accept)
        reply.pn = begin.pn
        reply.epoch = begin.epoch
        reply.uncommittedPN = token()
        promise(Self.lease(named: begin.leaseLength))
        monitor.send(reply, toRank: rank)
    }

    private func handleCommit(_ message: MMonPaxos, from rank: Int) {
        if let first = message.values.first?.key, first > lastCommitted + 1 {
            return holdBack(message, rank)
        }
        counters.commits += 1
        store(message) { [self] isNew in
            if isNew {
                // If accepting took too long, the next lease has no token. The peon must be active to
                // acknowledge that lease and so obtain a token.
                if state == .updating { state = .active }
                guard refresh() else { return }
                retryEarlyMessages()
            }
            handleHeldMessages()
        }
    }

    /// Whether this peon has already stored the value, by accepting it in the current round.
    private func hasAccepted(_ value: ByteBuffer, as version: UInt64) -> Bool {
        monitor.isPeon && state == .updating && version == lastCommitted + 1 && value == newValue
    }

    /// Stores committed values from a message (`store_state`).
    /// - Parameter done: called with whether any value was new.
    func store(_ message: MMonPaxos, _ done: @escaping (Bool) -> Void) {
        let news = message.values.filter { $0.key > lastCommitted && $0.key <= message.lastCommitted }
        guard let first = news.first else { return done(false) }
        guard first.key == lastCommitted + 1, news.last?.key == lastCommitted + UInt64(news.count) else {
            environment.log(1, .paxos, "values from \(first.key) do not continue \(lastCommitted), ignored")
            return done(false)
        }
        var transaction = StoreTransaction()
        var committing = CommittedChanges()
        do {
            for (version, value) in news where !hasAccepted(value, as: version) {
                transaction.put(Self.prefix, version, value)
            }
            transaction.put(Self.prefix, "last_committed", version: lastCommitted + UInt64(news.count))
            for (version, value) in news {
                guard value.readableBytes > 0 else { throw MonitorStartError("paxos/\(version) is empty") }
                let change = try monitor.changes(of: value)
                try committing.note(change, countersOf: monitor.prefixesWithCounters)
                transaction.append(change)
            }
        } catch {
            // The quorum has committed the value and would resend it forever. If this monitor exits, the
            // others can continue without it.
            return monitor.fail("what the quorum has committed can't be read here: \(error)")
        }
        let newLast = lastCommitted + UInt64(news.count)
        if monitor.isPeon { newValue = ByteBuffer() }
        counters.stores += 1
        counters.stored.add(transaction)
        let started = environment.monotonicTime
        // The leader's store alone must hold every commit, including the values that it learns in recovery.
        write(transaction, sync: monitor.isLeader) { [self, committing] in
            counters.storeLatency.add(environment.monotonicTime - started)
            isCommitted(newLast, committing)
            done(true)
        }
    }
}
