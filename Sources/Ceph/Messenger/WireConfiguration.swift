import CephAuth
import CephEncoding

/// The settings of the protocol on one socket.
struct WireConfiguration: Sendable {
    enum Role: Hashable, Sendable {
        /// This side has connected, to a program of this type.
        case client(peer: EntityType)
        /// This side has accepted the connection.
        case server
    }

    var role: Role
    var connectionID: UInt64
    var ownType: EntityType
    /// This side's number: 0 for `mon.0`, -1 for a client that has none yet.
    var ownNumber: Int64
    var ownAddresses: EntityAddressVector
    /// The nonce of a side that has no listening socket.
    var ownNonce: UInt32
    /// The address that was connected to. For a server, the other end of the socket.
    var peerAddress: EntityAddress
    var policies: PolicySet
    var authPolicy: AuthPolicy
    var authServer: (any AuthServer)?
    var authClient: (any AuthClient)?
    /// msgr v1: the version of the protocol between programs of this type.
    var clusterProtocol: UInt32
    /// The limit for all segments of a message together.
    var maximumMessageSize: UInt64
    var compression = CompressionPolicy()

    var isServer: Bool { role == .server }

    /// The number of bytes that a peer may send in the handshake, before it is authenticated.
    static let maximumHandshakeSize = 256 << 10
}
