import CephCluster
import CephEncoding
import NIOCore

/// The credential presented to a service, for any authentication method.
enum Authorizer: Sendable {
    case none(name: AuthEntityName, globalID: UInt64)
    /// `sharedKey` is the `mon.` key that seals a ticket between monitors.
    case cephx(
        CephXAuthorizer, name: AuthEntityName, globalID: UInt64, expires: UTime, sharedKey: CryptoKey? = nil)

    var method: AuthMethod {
        switch self {
        case .none: .none
        case .cephx: .cephx
        }
    }

    func payload(using random: inout some RandomNumberGenerator) throws(AuthError) -> ByteBuffer {
        switch self {
        case .none(let name, let globalID):
            var encoder = CephEncoder()
            encoder.integer(AuthMode.authorizer)
            encoder.encode(name)
            encoder.integer(globalID)
            return encoder.buffer
        case .cephx(let authorizer, _, _, _, _): return try authorizer.payload(using: &random)
        }
    }

    func payload(
        answering challenge: ByteBuffer, using random: inout some RandomNumberGenerator
    ) throws(AuthError) -> ByteBuffer {
        guard case .cephx(let authorizer, _, _, _, _) = self else { return try payload(using: &random) }
        return try authorizer.payload(answering: challenge, using: &random)
    }

    func result(of reply: ByteBuffer, peer: EntityType) throws(AuthError) -> AuthResult {
        switch self {
        case .none(let name, let globalID):
            return AuthResult(entityName: name, peerType: peer, globalID: globalID)
        case .cephx(let authorizer, let name, let globalID, let expires, let sharedKey):
            return AuthResult(
                entityName: name, peerType: peer, globalID: globalID, sessionKey: authorizer.sessionKey,
                connectionSecret: try authorizer.verify(reply: reply), ticketExpires: expires,
                provenKey: sharedKey)
        }
    }
}

/// The client side of a msgr v1 or msgr2 connection that authenticates with an authorizer.
struct AuthorizerSession: AuthClientSession, AuthV1ClientSession {
    private let peer: EntityType
    private let policy: AuthPolicy
    private let random: RandomSource
    private let make: @Sendable () throws(AuthError) -> Authorizer
    private var shown: Authorizer?
    /// Called when the peer has accepted the authorizer and shown that it could decrypt the ticket.
    var onAccepted: @Sendable () -> Void = {}

    init(
        peer: EntityType, policy: AuthPolicy, random: RandomSource,
        make: @escaping @Sendable () throws(AuthError) -> Authorizer
    ) {
        self.peer = peer
        self.policy = policy
        self.random = random
        self.make = make
    }

    mutating func begin() throws -> AuthOpening {
        let authorizer = try make()
        shown = authorizer
        var random = random
        return AuthOpening(
            method: authorizer.method, preferredModes: policy.modes(for: peer, method: authorizer.method),
            payload: try authorizer.payload(using: &random))
    }

    func handleBadMethod(
        _ method: AuthMethod, result: Int32, allowedMethods: [AuthMethod], allowedModes: [ConnectionMode]
    ) throws -> AuthOpening {
        throw AuthError.denied(
            "\(peer.name) refuses auth method \(method.rawValue) with \(result), and allows "
                + allowedMethods.map { "\($0.rawValue)" }.joined(separator: ", "))
    }

    func handleMore(_ payload: ByteBuffer) throws -> ByteBuffer {
        var random = random
        return try begun().payload(answering: payload, using: &random)
    }

    func handleDone(globalID: UInt64, mode: ConnectionMode, payload: ByteBuffer) throws -> AuthResult {
        let result = try handleReply(payload)
        guard result.connectionSecret.count >= mode.secretLength else {
            throw AuthError.denied("\(peer.name) sent no connection secret for secure mode")
        }
        return result
    }

    mutating func authorizer() throws -> (method: AuthMethod, payload: ByteBuffer) {
        let opening = try begin()
        return (opening.method, opening.payload)
    }

    func handleChallenge(_ payload: ByteBuffer) throws -> ByteBuffer { try handleMore(payload) }

    func handleReply(_ payload: ByteBuffer) throws -> AuthResult {
        let result = try begun().result(of: payload, peer: peer)
        onAccepted()
        return result
    }

    private func begun() throws(AuthError) -> Authorizer {
        guard let shown else { throw AuthError(AuthError.invalid, "no authorizer was sent") }
        return shown
    }
}
