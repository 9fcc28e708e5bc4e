import CephCluster
import CephEncoding
import NIOCore
import Synchronization

/// A monitor's ``AuthServer``: authenticates clients by their keys, and other monitors by authorizers
/// (`Monitor::handle_auth_request`).
///
/// It accesses the monitor through ``Environment``. Clients of msgr v1 send their exchange in `MAuth`
/// messages, which the monitor handles with a separate ``AuthServerSession``.
package final class MonitorAuthServer: AuthServer {
    /// The monitor's services for authentication. Each closure may be called on any thread.
    package struct Environment: Sendable {
        package var now: @Sendable () -> UTime
        package var random: RandomSource
        /// Whether the quorum's keys are available. Until then clients must retry later, while monitors authenticate
        /// with their shared key.
        package var hasQuorumKeys: @Sendable () -> Bool = { true }
        package var policy: @Sendable () -> AuthPolicy
        /// The committed keys; nil before the first commit, when clients must retry later.
        package var keys: @Sendable () -> KeyServer?
        /// Allocates an unused global id, or passes nil if none is available now. The callback may run later.
        package var allocateGlobalID: @Sendable (_ use: @escaping @Sendable (UInt64?) -> Void) -> Void

        package init(
            now: @escaping @Sendable () -> UTime, random: RandomSource,
            policy: @escaping @Sendable () -> AuthPolicy, keys: @escaping @Sendable () -> KeyServer?,
            allocateGlobalID: @escaping @Sendable (@escaping @Sendable (UInt64?) -> Void) -> Void
        ) {
            self.now = now
            self.random = random
            self.policy = policy
            self.keys = keys
            self.allocateGlobalID = allocateGlobalID
        }
    }

    /// The state of one connection's exchange.
    private enum Exchange {
        case authorizer(CephXAuthorizerCheck)
        /// Waiting for a global id.
        case waiting
        case session(AuthServerSession)
    }

    private let environment: Environment
    private let exchanges = Mutex<[UInt64: Exchange]>([:])

    package init(_ environment: Environment) { self.environment = environment }

    package func allowedMethods(for peer: EntityType) -> [AuthMethod] {
        environment.policy().methods(for: peer)
    }

    package func allowedModes(for peer: EntityType, method: AuthMethod) -> [ConnectionMode] {
        environment.policy().modes(for: peer, method: method)
    }

    package func connectionClosed(_ id: UInt64) {
        exchanges.withLock { _ = $0.removeValue(forKey: id) }
    }

    package func authenticate(
        _ request: AuthServerRequest, reply: @escaping @Sendable (AuthServerReply) -> Void
    ) {
        do {
            guard let first = request.payload.readableBytesView.first else {
                reply(.done(try withoutAuthorizer(request), reply: ByteBuffer()))
                return
            }
            switch try exchange(of: request, mode: first) {
            case .authorizer(let check): reply(try checkAuthorizer(request, check))
            case .session(let session): reply(try proceed(request, session))
            case .waiting: try introduce(request, reply)
            }
        } catch {
            refuse(request.connectionID, error, reply)
        }
    }

    /// Handles a connect message without an authorizer. msgr v1 clients authenticate after connecting, but
    /// monitors must present an authorizer.
    private func withoutAuthorizer(_ request: AuthServerRequest) throws(AuthError) -> AuthResult {
        guard request.isV1Authorizer, let peer = request.peerType, peer != .mon else {
            throw .denied("no payload from \(request.peerAddress)")
        }
        return AuthResult(entityName: AuthEntityName(), peerType: peer)
    }

    /// The exchange that a request belongs to. `waiting` stands for a client's initial request.
    private func exchange(of request: AuthServerRequest, mode: UInt8) throws(AuthError) -> Exchange {
        guard request.isFirst else {
            switch exchanges.withLock({ $0[request.connectionID] }) {
            case .waiting, nil:
                throw .denied("\(request.peerAddress) continued an authentication that it never started")
            case let known?: return known
            }
        }
        if AuthMode.authorizers.contains(mode) {
            let exchange = Exchange.authorizer(CephXAuthorizerCheck())
            exchanges.withLock { $0[request.connectionID] = exchange }
            return exchange
        }
        guard AuthMode.monitors.contains(mode), !request.isV1Authorizer else {
            throw .denied("unrecognized auth mode \(mode) from \(request.peerAddress)")
        }
        return .waiting
    }

    /// Records the state of an exchange, unless its connection has closed in the meantime.
    private func keep(_ exchange: Exchange, of connection: UInt64) throws(AuthError) {
        let isOpen = exchanges.withLock { $0.updateValue(exchange, forKey: connection) != nil }
        guard isOpen else {
            connectionClosed(connection)
            throw .denied("the connection is closed")
        }
    }

    private func refuse(
        _ connection: UInt64, _ error: AuthError, _ reply: @Sendable (AuthServerReply) -> Void
    ) {
        connectionClosed(connection)
        reply(.refused(errno: error.errno, reason: error.reason))
    }
}

/// A key store that holds only the shared `mon.` key, for verifying authorizers from other monitors.
private struct MonitorsKey: KeyStore {
    let key: CryptoKey?

    func secret(of name: AuthEntityName) -> CryptoKey? { name == AuthEntityName(.mon) ? key : nil }
    func serviceSecret(_ service: UInt32, id: UInt64) -> CryptoKey? { nil }
}

extension MonitorAuthServer {
    /// Verifies the authorizer of another monitor, whose ticket is sealed with the shared `mon.` key.
    private func checkAuthorizer(
        _ request: AuthServerRequest, _ check: CephXAuthorizerCheck
    ) throws(AuthError) -> AuthServerReply {
        let policy = environment.policy()
        guard policy.authorizerMethods(for: request.peerType ?? .any).contains(request.method) else {
            throw AuthError(
                AuthError.notSupported, "auth method \(request.method.rawValue) is not allowed here")
        }
        guard request.method == .cephx else { return .done(try believed(request), reply: ByteBuffer()) }
        var (check, random) = (check, environment.random)
        let key = sealingKey(of: request.payload)
        let outcome = try check.check(
            request.payload, keys: MonitorsKey(key: key),
            secretLength: request.isV1Authorizer ? 0 : request.mode.secretLength,
            asksChallenge: request.canAnswerChallenge, using: &random)
        switch outcome {
        case .challenge(let payload):
            try keep(.authorizer(check), of: request.connectionID)
            return .more(payload)
        case .accepted(let info, let connectionSecret, let payload):
            connectionClosed(request.connectionID)
            let result = AuthResult(
                entityName: info.ticket.name, globalID: info.ticket.globalID,
                sessionKey: info.sessionKey, connectionSecret: connectionSecret,
                capabilities: info.ticket.caps.caps, allowAll: info.ticket.caps.allowAll,
                ticketExpires: info.ticket.expires, provenKey: key)
            return .done(try result.from(request), reply: payload)
        }
    }

    /// The accepted `mon.` key that opens an authorizer. If none does, the first key, so that the check reports why.
    private func sealingKey(of authorizer: ByteBuffer) -> CryptoKey? {
        let keys = environment.keys()?.acceptedMonitorKeys ?? []
        let other = keys.dropFirst().first { key in
            var decoder = CephDecoder(authorizer)
            return (try? CephXAuthorizerCheck.open(&decoder, keys: MonitorsKey(key: key))) != nil
        }
        return other ?? keys.first
    }

    /// Accepts the unverified claims in an authorizer of method none: version u8, name, global id u64.
    private func believed(_ request: AuthServerRequest) throws(AuthError) -> AuthResult {
        var decoder = CephDecoder(request.payload)
        _ = try decoder.read("struct_v", as: UInt8.self)
        let name = try decoder.read("entity_name", as: AuthEntityName.self)
        let globalID = try decoder.read("global_id", as: UInt64.self)
        // Method none may be allowed for clients but not for monitors.
        guard environment.policy().sessionMethods(for: name).contains(.none) else {
            throw .denied("\(name) must authenticate with a cephx key")
        }
        return try AuthResult(entityName: name, globalID: globalID, allowAll: true).from(request)
    }
}

extension MonitorAuthServer {
    /// Handles a client's initial request, which carries its name.
    private func introduce(
        _ request: AuthServerRequest, _ reply: @escaping @Sendable (AuthServerReply) -> Void
    ) throws(AuthError) {
        guard environment.hasQuorumKeys(), environment.keys() != nil else {
            throw AuthError(AuthError.busy, "haven't formed initial quorum")
        }
        let introduction = try AuthIntroduction(request: request.payload)
        guard environment.policy().sessionMethods(for: introduction.name).contains(request.method) else {
            throw AuthError(
                AuthError.notSupported,
                "entity \(introduction.name) method \(request.method.rawValue) not among supported")
        }
        let isNew = exchanges.withLock { exchanges in
            guard exchanges[request.connectionID] == nil else { return false }
            exchanges[request.connectionID] = .waiting
            return true
        }
        guard isNew else {
            throw .denied("\(introduction.name) started authentication twice on one connection")
        }
        guard introduction.globalID == 0 else {
            reply(try begin(request, introduction, globalID: introduction.globalID, isNew: false))
            return
        }
        environment.allocateGlobalID { [self] globalID in
            switch Result(catching: { () throws(AuthError) in
                try begin(request, introduction, newID: globalID)
            }) {
            case .success(let answer): reply(answer)
            case .failure(let error): refuse(request.connectionID, error, reply)
            }
        }
    }

    private func begin(
        _ request: AuthServerRequest, _ introduction: AuthIntroduction, newID: UInt64?
    ) throws(AuthError) -> AuthServerReply {
        guard let newID, newID != 0 else { throw AuthError(AuthError.busy, "failed to assign global_id") }
        return try begin(request, introduction, globalID: newID, isNew: true)
    }

    private func begin(
        _ request: AuthServerRequest, _ introduction: AuthIntroduction, globalID: UInt64, isNew: Bool
    ) throws(AuthError) -> AuthServerReply {
        var random = environment.random
        let (session, beginning) = try AuthServerSession.begin(
            request.method, name: introduction.name, globalID: globalID, isNewGlobalID: isNew, using: &random)
        switch beginning {
        case .authenticated(let result):
            connectionClosed(request.connectionID)
            return .done(try result.from(request, isReconnect: !isNew), reply: ByteBuffer())
        case .challenge(let payload):
            try keep(.session(session), of: request.connectionID)
            return .more(payload)
        }
    }

    /// Handles a later request of a client's exchange.
    private func proceed(
        _ request: AuthServerRequest, _ session: AuthServerSession
    ) throws(AuthError) -> AuthServerReply {
        guard let keys = environment.keys() else {
            throw AuthError(AuthError.busy, "haven't formed initial quorum")
        }
        var (session, random) = (session, environment.random)
        let answer = try session.handle(
            request.payload, secretLength: request.mode.secretLength, keys: keys,
            policy: environment.policy(), now: environment.now(), using: &random)
        switch answer {
        case .reply(let payload):
            try keep(.session(session), of: request.connectionID)
            return .more(payload)
        case .authenticated(let result, let payload):
            connectionClosed(request.connectionID)
            let isReconnect = [.reclaimOK, .reclaimInsecure].contains(session.globalIDStatus)
            return .done(try result.from(request, isReconnect: isReconnect), reply: payload)
        }
    }
}

extension AuthResult {
    /// Returns this authentication result with the connection's peer information added.
    /// - Parameter isReconnect: whether the peer has reclaimed the global id of an earlier session.
    /// - Throws: if the peer claims an entity type that its key does not allow.
    fileprivate func from(_ request: AuthServerRequest, isReconnect: Bool = false) throws(AuthError)
        -> AuthResult
    {
        var result = self
        // An NVMe-oF gateway has a client key, but claims to be a manager after its first session. It is
        // still treated as a client.
        let isGateway = isReconnect && request.peerType == .mgr && entityName.type == .client
        result.peerType = isGateway ? .client : request.peerType
        if let type = result.peerType, !proves(type) {
            throw .denied(
                "\(request.peerAddress) claims entity type \(type.name), but authenticated as \(entityName)")
        }
        return result
    }
}
