import CephEncoding
import CephMessages
import CephTypes
import MonitorStore
import NIOCore

/// The monmap in use, and messages to its members.
extension Monitor {
    /// Switches to a committed monmap that is newer than the current one.
    func adopt(_ map: MonMap) {
        let old = monmap
        replaceMap(map)
        if isInQuorum { applyFeatures() }
        // The members of a new cluster are already in a quorum when they commit its first monmap.
        if isInQuorum, rank >= 0, !hasEverJoined { markJoined() }
        if state == .initializing {
            rank = ownRank
        } else if old.elects(otherwiseThan: map) || ownRank != rank {
            mustBootstrap = true
        }
    }

    func replaceMap(_ map: MonMap) {
        noteMove(to: map)
        monmap = map
        encodedMonMap = encoded(map)
        calculateRequiredFeatures()
    }

    /// Bootstraps again with a peer's monmap.
    func takeOver(_ map: MonMap, encoded: ByteBuffer) {
        guard map.fsid == monmap.fsid else { return }
        replaceMap(map)
        bootstrap()
    }

    /// Records that this monitor has been in a quorum (`monitor/joined`). It now has a committed monmap, so
    /// the monmap from `mkfs` is erased.
    func markJoined() {
        hasEverJoined = true
        var transaction = StoreTransaction()
        transaction.put(MonitorKeys.prefix, "joined", version: 1)
        transaction.erase(MonitorKeys.mkfs, "monmap")
        environment.submit(transaction, sync: true) { [self] error in
            if let error { fail("the store cannot be written: \(error)") }
        }
    }

    /// Sends a message to a member of the monmap.
    func send(_ body: any CephMessage, toRank rank: Int, tid: UInt64 = 0) {
        guard addressesByRank.indices.contains(rank) else { return }
        if rank == self.rank {
            return receiveOwn(body)
        }
        let addresses = addressesByRank[rank]
        // In a new cluster, a member's address may not be known yet.
        guard !addresses.front.socket.isBlank else { return }
        send(body, to: addresses, tid: tid)
    }

    func send(_ body: any CephMessage, to addresses: EntityAddressVector, tid: UInt64 = 0) {
        environment.send(
            MessageEnvelope(
                body, tid: tid, priority: MessageEnvelope.highPriority,
                source: EntityName(.mon, Int64(rank))),
            toMonitor: addresses)
    }

    /// Handles a message that this monitor has addressed to its own rank.
    private func receiveOwn(_ body: any CephMessage) {
        let request = Request(
            MessageEnvelope(body, source: EntityName(.mon, Int64(rank))), session: ownSession,
            received: environment.monotonicTime, epoch: electionEpoch, localReply: { _ in })
        operations.begin(request)
        redispatch(request)
    }

    private var ownSession: Session {
        let session = Session(
            connection: ConnectionID(.max), name: EntityName(.mon, Int64(rank)),
            authName: AuthEntityName(.mon, name),
            addresses: monmap.monitors[name]?.publicAddresses ?? EntityAddressVector())
        session.caps = .allowAll
        session.isAuthenticated = true
        return session
    }

    /// The leader's command descriptions, encoded for its peons.
    var encodedCommandDescriptions: ByteBuffer {
        if let commandDescriptionBytes { return commandDescriptionBytes }
        let bytes = encoded(LeaderCommands(commands.commands.map(\.description)))
        commandDescriptionBytes = bytes
        return bytes
    }
}

extension MonMap {
    /// Whether changing to `other` requires a new election. Majorities of two monmaps that differ by one
    /// monitor overlap, but after two such changes they need not. Each change therefore ends the quorum.
    fileprivate func elects(otherwiseThan other: MonMap) -> Bool {
        ranks != other.ranks || monitors != other.monitors || strategy != other.strategy
            || disallowedLeaders != other.disallowedLeaders || stretchModeEnabled != other.stretchModeEnabled
            || tiebreakerMonitor != other.tiebreakerMonitor
            // The quorum's common features are negotiated in an election.
            || level != other.level
    }
}
