import CephEncoding
import CephMessages
import CephTypes
import MonitorStore
import NIOCore

/// The peon's side of a round.
extension Paxos {
    /// A message from another member of the quorum (`Paxos::dispatch`).
    func handle(_ message: MMonPaxos, from rank: Int) {
        guard monitor.isLeader || (monitor.isPeon && follows(rank)) else { return }
        let isOfLease = message.op == .lease || message.op == .leaseAck
        environment.log(isOfLease ? 20 : 10, .paxos, "\(message) of rank \(rank)")
        // The next message must see the changes of the write under way, so it waits for them.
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

    /// Goes on with the messages that came while a write was under way. Whom one of them wakes is served before the next: a
    /// leader that commits without a pause sends a lease and the value that ends it together.
    func handleHeldMessages() {
        guard !heldMessages.isEmpty, !isStoring else { return }
        let (message, rank) = heldMessages.removeFirst()
        handle(message, from: rank)
        if !heldMessages.isEmpty { monitor.atEndOfTurn(.follow) { [self] in handleHeldMessages() } }
    }

    /// Keeps a message that came before one that it builds on. This is rare, because connections keep order.
    func holdBack(_ message: MMonPaxos, _ rank: Int) {
        guard earlyMessages.count < 16 else { return }
        earlyMessages.append((message, rank))
    }

    private func retryEarlyMessages() {
        heldMessages.append(contentsOf: earlyMessages)
        earlyMessages = []
    }

    /// Starts as a peon, which waits for the leader's collect (`peon_init`).
    /// - Parameter lease: how long leases are; nil where they are `mon_lease`.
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
        // A promise binds even if its leader is gone: a value under a lower number may be one that a later leader has not
        // seen, and would overwrite. Two members could then commit different values as one version.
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
        // The leader commits when all have accepted, and counts on it that nobody answers from the version before any
        // more. Whoever still did would tell a client that what another has just written is not there.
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
                // A lease may come without a token, where accepting took too long. It is acknowledged, to get one.
                if state == .updating { state = .active }
                guard refresh() else { return }
                retryEarlyMessages()
            }
            handleHeldMessages()
        }
    }

    /// Whether this peon has the value in its store already, because it is that of the round under way.
    private func hasAccepted(_ value: ByteBuffer, as version: UInt64) -> Bool {
        monitor.isPeon && state == .updating && version == lastCommitted + 1 && value == newValue
    }

    /// Stores committed values from a message (`store_state`).
    /// - Parameter done: gets whether any of them was new.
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
            // The quorum has committed it, and will send it again and again. Without this monitor the others can go on.
            return monitor.fail("what the quorum has committed can't be read here: \(error)")
        }
        let newLast = lastCommitted + UInt64(news.count)
        if monitor.isPeon { newValue = ByteBuffer() }
        counters.stores += 1
        counters.stored.add(transaction)
        let started = environment.monotonicTime
        // A leader's store must be complete by itself, also with the values that it learns in recovery.
        write(transaction, sync: monitor.isLeader) { [self, committing] in
            counters.storeLatency.add(environment.monotonicTime - started)
            isCommitted(newLast, committing)
            done(true)
        }
    }
}
