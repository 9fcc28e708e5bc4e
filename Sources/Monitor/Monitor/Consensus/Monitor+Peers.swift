import CephEncoding
import CephMessages
import CephTypes

/// Messages to the members of the monmap, and their ranks.
extension Monitor {
    /// Sends a message to a member of the monmap.
    func send(_ body: any CephMessage, toRank rank: Int, tid: UInt64) {
        guard addressesByRank.indices.contains(rank) else { return }
        if rank == self.rank {
            return receiveOwn(body)
        }
        let addresses = addressesByRank[rank]
        // In a new cluster, a member's address may not be known yet.
        guard !addresses.front.socket.isBlank else { return }
        send(body, to: addresses, tid: tid)
    }

    func send(_ body: any CephMessage, to addresses: EntityAddressVector, tid: UInt64) {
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

    /// Returns the rank of a session's peer; nil if the peer is not a monitor of the monmap.
    func rank(of session: Session) -> Int? {
        guard session.name.type == .mon else { return nil }
        let number = Int(session.name.number)
        let isRank = addressesByRank.indices.contains(number)
        guard !session.addresses.addresses.isEmpty else { return isRank ? number : nil }
        // The rank that the peer states is correct except while ranks are changing.
        if isRank, addressesByRank[number] == session.addresses { return number }
        return rank(of: session.addresses)
    }

    /// The rank of the monitor with these addresses. A msgr v1 connection reveals only the v1 address.
    func rank(of addresses: EntityAddressVector) -> Int? {
        let legacy = addresses.addresses.count == 1 ? addresses.legacy : nil
        return monmap.ranks.firstIndex { name in
            guard let known = monmap.monitors[name]?.publicAddresses else { return false }
            return known == addresses || legacy != nil && known.legacy == legacy
        }
    }
}
