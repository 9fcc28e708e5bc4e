import CephCluster
import CephEncoding
import NIOCore

/// The result of a successful authentication, on either side of a connection.
package struct AuthResult: Hashable, Sendable {
    /// The owner of the key. On the client's side of an exchange: its own name.
    package var entityName: AuthEntityName
    /// The entity type that the peer claimed, if the exchange carries one.
    package var peerType: EntityType?
    /// The client's global id, assigned by a monitor and carried in tickets. It is 0 between monitors.
    package var globalID: UInt64
    /// The connection's session key, which signs msgr v1 messages and the msgr2 handshake. Nil with
    /// ``AuthMethod/none``.
    package var sessionKey: CryptoKey?
    /// The secret from which msgr2 takes its secure mode keys; empty for crc mode and for msgr v1.
    package var connectionSecret: [UInt8]
    /// The peer's capabilities for this service, as the encoded text that a ticket carries.
    package var capabilities: ByteBuffer
    /// Whether the peer is allowed everything, regardless of ``capabilities``.
    package var allowAll: Bool
    /// The expiry time of the ticket that was presented or issued; nil if there is none.
    package var ticketExpires: UTime?
    /// On a monitor: the permanent key with which the peer authenticated, whichever side has connected. The session ends
    /// when that key is replaced.
    package var provenKey: CryptoKey?
    /// On a monitor: the session that handles the client's later `MAuth` ticket renewals. Nil after an authorizer.
    package var serverSession: AuthServerSession?
    /// On a client of a monitor: the session that renews tickets with `MAuth` messages.
    package var clientSession: CephXClientSession?

    package init(
        entityName: AuthEntityName, peerType: EntityType? = nil, globalID: UInt64 = 0,
        sessionKey: CryptoKey? = nil, connectionSecret: [UInt8] = [], capabilities: ByteBuffer = ByteBuffer(),
        allowAll: Bool = false, ticketExpires: UTime? = nil, provenKey: CryptoKey? = nil,
        serverSession: AuthServerSession? = nil, clientSession: CephXClientSession? = nil
    ) {
        self.entityName = entityName
        self.peerType = peerType
        self.globalID = globalID
        self.sessionKey = sessionKey
        self.connectionSecret = connectionSecret
        self.capabilities = capabilities
        self.allowAll = allowAll
        self.ticketExpires = ticketExpires
        self.provenKey = provenKey
        self.serverSession = serverSession
        self.clientSession = clientSession
    }
}

/// A server's reply to one request of an authentication exchange.
package enum AuthServerReply: Sendable {
    /// The exchange continues. The payload is sent in `AUTH_REPLY_MORE` or, for a v1 authorizer, with
    /// `CEPH_MSGR_TAG_CHALLENGE_AUTHORIZER`.
    case more(ByteBuffer)
    /// The peer is authenticated. The reply is sent in `AUTH_DONE` or, for a v1 authorizer, with
    /// `CEPH_MSGR_TAG_READY`.
    case done(AuthResult, reply: ByteBuffer)
    /// `AUTH_BAD_METHOD`; the result is a negative errno.
    case badMethod(result: Int32, allowedMethods: [AuthMethod], allowedModes: [ConnectionMode])
    /// The peer is rejected with a positive errno. msgr2 sends this as `AUTH_BAD_METHOD`, listing the methods
    /// and modes allowed for the peer's type; msgr v1 sends `CEPH_MSGR_TAG_BADAUTHORIZER`. ``AuthError/busy``
    /// is never sent: the connection closes, and the client retries later.
    case refused(errno: Int32, reason: String)
}

/// One request of an exchange, as the messenger received it.
package struct AuthServerRequest: Sendable {
    /// Identifies the exchange. The requests of one connection arrive in order and share this id.
    package var connectionID: UInt64
    /// Whether this is `AUTH_REQUEST` (or the first connect message of v1) and not `AUTH_REQUEST_MORE`.
    package var isFirst: Bool
    package var method: AuthMethod
    /// The mode that the messenger picked with ``AuthServer/pickMode(for:method:preferred:)``.
    package var mode: ConnectionMode
    package var payload: ByteBuffer
    /// The peer's type, from msgr2's HELLO or v1's connect message; nil if the messenger does not know it.
    package var peerType: EntityType?
    package var peerAddress: EntityAddress
    /// Whether the payload is the authorizer of a v1 connect message, which has no leading auth mode byte. A
    /// peer without `CephFeatures.cephxV2` is not challenged.
    package var isV1Authorizer: Bool
    /// For a v1 authorizer: whether the peer can answer a challenge (`CephFeatures.cephxV2`).
    package var canAnswerChallenge: Bool

    package init(
        connectionID: UInt64, isFirst: Bool, method: AuthMethod, mode: ConnectionMode, payload: ByteBuffer,
        peerType: EntityType?, peerAddress: EntityAddress, isV1Authorizer: Bool = false,
        canAnswerChallenge: Bool = true
    ) {
        self.connectionID = connectionID
        self.isFirst = isFirst
        self.method = method
        self.mode = mode
        self.payload = payload
        self.peerType = peerType
        self.peerAddress = peerAddress
        self.isV1Authorizer = isV1Authorizer
        self.canAnswerChallenge = canAnswerChallenge
    }
}

/// The accepting side of authentication.
///
/// A msgr v1 client authenticates with `MAuth` messages after it has connected, so its connect message has no
/// authorizer. For an empty payload from any peer except a monitor, a server therefore replies with
/// ``AuthServerReply/done(_:reply:)`` and a result that has no name.
package protocol AuthServer: Sendable {
    /// Replies to one request, exactly once. The reply may come later and on any thread, because allocating a
    /// global id can need a commit.
    func authenticate(
        _ request: AuthServerRequest, reply: @escaping @Sendable (AuthServerReply) -> Void)
    /// Discards the state of a connection's exchange.
    func connectionClosed(_ id: UInt64)
    /// The methods that a peer of this type may use, in order of preference.
    func allowedMethods(for peer: EntityType) -> [AuthMethod]
    /// The connection modes allowed for a peer of this type, in order of preference.
    func allowedModes(for peer: EntityType, method: AuthMethod) -> [ConnectionMode]
}

extension AuthServer {
    /// Returns the first of the peer's preferred modes that is allowed. If the result is nil, the peer
    /// receives `AUTH_BAD_METHOD` with ``AuthError/notSupported``.
    package func pickMode(
        for peer: EntityType, method: AuthMethod, preferred: [ConnectionMode]
    ) -> ConnectionMode? {
        let allowed = allowedModes(for: peer, method: method)
        return preferred.first { allowed.contains($0) }
    }
}

/// The contents of `AUTH_REQUEST`, which starts an exchange.
package struct AuthOpening: Hashable, Sendable {
    package var method: AuthMethod
    package var preferredModes: [ConnectionMode]
    package var payload: ByteBuffer

    package init(method: AuthMethod, preferredModes: [ConnectionMode], payload: ByteBuffer) {
        self.method = method
        self.preferredModes = preferredModes
        self.payload = payload
    }
}

/// The client side of the exchange on one msgr2 connection.
package protocol AuthClientSession: Sendable {
    /// Returns the contents of `AUTH_REQUEST`.
    /// - Throws: ``AuthError`` if there is no key or ticket to present.
    mutating func begin() throws -> AuthOpening
    /// Handles `AUTH_BAD_METHOD` and returns the next request to try.
    /// - Throws: ``AuthError`` if no method is left to try.
    mutating func handleBadMethod(
        _ method: AuthMethod, result: Int32, allowedMethods: [AuthMethod], allowedModes: [ConnectionMode]
    ) throws -> AuthOpening
    /// Handles `AUTH_REPLY_MORE` and returns the payload of `AUTH_REQUEST_MORE`.
    mutating func handleMore(_ payload: ByteBuffer) throws -> ByteBuffer
    /// Handles `AUTH_DONE`.
    mutating func handleDone(globalID: UInt64, mode: ConnectionMode, payload: ByteBuffer) throws
        -> AuthResult
}

/// The client side of the exchange on one msgr v1 connection, which takes place in the connect messages.
package protocol AuthV1ClientSession: Sendable {
    /// Returns the method and authorizer for the connect message. If there is no authorizer, as between a
    /// client and a monitor, returns ``AuthMethod/unknown`` and an empty payload.
    mutating func authorizer() throws -> (method: AuthMethod, payload: ByteBuffer)
    /// Handles `CEPH_MSGR_TAG_CHALLENGE_AUTHORIZER` and returns the authorizer for the next connect message.
    mutating func handleChallenge(_ payload: ByteBuffer) throws -> ByteBuffer
    /// Verifies the server's reply to the authorizer, which arrives with `CEPH_MSGR_TAG_READY`.
    /// - Throws: ``AuthError`` if the reply does not show that the server has the service key.
    mutating func handleReply(_ payload: ByteBuffer) throws -> AuthResult
}

/// The connecting side of authentication.
package protocol AuthClient: Sendable {
    /// A session for one new msgr2 connection.
    func makeSession(peer: EntityType, peerAddresses: EntityAddressVector) -> any AuthClientSession
    /// A session for one new msgr v1 connection.
    func makeV1Session(peer: EntityType, peerAddresses: EntityAddressVector) -> any AuthV1ClientSession
}
