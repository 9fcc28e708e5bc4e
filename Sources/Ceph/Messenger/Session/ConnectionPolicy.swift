import CephEncoding

/// The rules for connections with one type of peer (src/msg/Policy.h).
package struct ConnectionPolicy: Hashable, Sendable {
    /// Whether a broken connection is closed and its queued messages are lost. Otherwise the session is
    /// resumed, and no message is lost or duplicated.
    package var isLossy: Bool
    /// Whether this side only waits for the peer to connect.
    package var isServer: Bool
    /// Whether a broken connection is reopened only when there is something to send.
    package var standsBy: Bool
    /// Whether this side also forgets a session that the peer has lost.
    package var checksReset: Bool
    /// Whether a second connection of the same peer replaces the first.
    package var registersLossyClients: Bool
    package var supported: CephFeatures
    package var required: CephFeatures

    package init(
        isLossy: Bool, isServer: Bool, standsBy: Bool, checksReset: Bool, registersLossyClients: Bool,
        supported: CephFeatures = .own, required: CephFeatures = []
    ) {
        self.isLossy = isLossy
        self.isServer = isServer
        self.standsBy = standsBy
        self.checksReset = checksReset
        self.registersLossyClients = registersLossyClients
        self.supported = supported
        self.required = required
    }

    /// Whether a peer's connections are independent and never looked up by address.
    var isAnonymous: Bool { isServer && isLossy && !registersLossyClients }

    /// For a server that keeps no sessions for disconnected clients.
    package static func statelessServer(required: CephFeatures = []) -> ConnectionPolicy {
        ConnectionPolicy(
            isLossy: true, isServer: true, standsBy: false, checksReset: false, registersLossyClients: false,
            required: required)
    }

    /// For symmetric peers, either of which may connect. A restart of the peer is noticed.
    package static func losslessPeerReuse(required: CephFeatures = []) -> ConnectionPolicy {
        ConnectionPolicy(
            isLossy: false, isServer: false, standsBy: true, checksReset: true, registersLossyClients: true,
            required: required)
    }

    /// For a client that starts a new session when its connection breaks.
    package static func lossyClient(required: CephFeatures = []) -> ConnectionPolicy {
        ConnectionPolicy(
            isLossy: true, isServer: false, standsBy: false, checksReset: false, registersLossyClients: true,
            required: required)
    }

    /// For a client that resumes its session when its connection breaks.
    package static func losslessClient(required: CephFeatures = []) -> ConnectionPolicy {
        ConnectionPolicy(
            isLossy: false, isServer: false, standsBy: false, checksReset: true, registersLossyClients: true,
            required: required)
    }
}

/// The policies of a program by type of peer.
package struct PolicySet: Hashable, Sendable {
    package var standard: ConnectionPolicy
    package var byType: [EntityType: ConnectionPolicy]

    package init(standard: ConnectionPolicy, byType: [EntityType: ConnectionPolicy] = [:]) {
        self.standard = standard
        self.byType = byType
    }

    package subscript(type: EntityType) -> ConnectionPolicy { byType[type] ?? standard }

    /// The policies of a monitor (src/ceph_mon.cc).
    package static let monitor = PolicySet(
        standard: .statelessServer(),
        byType: [
            .mon: .losslessPeerReuse(required: .serverLuminous),
            .osd: .statelessServer(required: .serverLuminous),
        ])

    /// The policies of a client.
    package static let client = PolicySet(standard: .lossyClient())
}
