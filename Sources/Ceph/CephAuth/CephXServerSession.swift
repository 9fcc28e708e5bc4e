import CephCluster
import CephEncoding
import NIOCore

/// The monitor side of cephx with one client, from the challenge until the connection closes
/// (src/auth/cephx/CephxServiceHandler.cc of 16.2).
///
/// The client responds to the challenge using its key, and receives an auth ticket and any service tickets
/// that it requested. Later it requests further tickets and rotating keys.
package struct CephXServerSession: Hashable, Sendable {
    package let name: AuthEntityName
    package let globalID: UInt64
    package private(set) var globalIDStatus: GlobalIDStatus
    /// The challenge sent to the client; never 0.
    private let serverChallenge: UInt64
    /// The key that the client has used: its own or, since 17.2, its pending key.
    private var key: CryptoKey?

    /// - Parameter isNewGlobalID: whether the monitor has just assigned the id, rather than the client claiming it.
    package init(
        name: AuthEntityName, globalID: UInt64, isNewGlobalID: Bool,
        using random: inout some RandomNumberGenerator
    ) {
        self.name = name
        self.globalID = globalID
        globalIDStatus = isNewGlobalID ? .newPending : .reclaimPending
        serverChallenge = UInt64.random(in: 1...UInt64.max, using: &random)
    }

    /// The encoded challenge, which is the first payload sent to the client.
    package var challenge: ByteBuffer {
        CephEncoder.encode(CephXServerChallenge(serverChallenge: serverChallenge))
    }

    /// The reply to a request.
    package enum Answer: Sendable {
        /// Tickets or keys, for an authenticated client; nothing else changes.
        case reply(ByteBuffer)
        /// This request authenticated the client.
        case authenticated(AuthResult, reply: ByteBuffer)
    }

    /// Handles one request.
    /// - Parameters:
    ///   - secretLength: the length of the connection secret in bytes; nil for a request in an `MAuth`
    ///   message, whose connection needs no secret.
    /// - Throws: ``AuthError`` with the errno to send to the client.
    package mutating func handle(
        _ request: ByteBuffer, secretLength: Int?, keys: KeyServer, policy: AuthPolicy, now: UTime,
        using random: inout some RandomNumberGenerator
    ) throws(AuthError) -> Answer {
        var decoder = CephDecoder(request)
        let header = try decoder.read("CephXRequestHeader", as: CephXRequestHeader.self)
        var issue = Issue(keys: keys, policy: policy, now: now, random: random)
        defer { random = issue.random }
        switch header.requestType {
        case CephXRequestHeader.authSessionKey:
            let request = try decoder.read("CephXAuthenticate", as: CephXAuthenticate.self)
            return try authenticate(request, secretLength: secretLength, &issue)
        case CephXRequestHeader.principalSessionKey: return .reply(try serviceTickets(&decoder, &issue))
        case CephXRequestHeader.rotatingKey: return .reply(try rotatingKeys(&issue))
        default: throw AuthError(AuthError.invalid, "unknown request type \(header.requestType)")
        }
    }

    /// The inputs needed to issue tickets.
    private struct Issue<Generator: RandomNumberGenerator> {
        let keys: KeyServer
        let policy: AuthPolicy
        let now: UTime
        var random: Generator

        /// Issues tickets for a mask of services. The auth ticket is excluded: it requires the client's key.
        /// - Parameter kind: the type of the key that the client uses with the monitors.
        mutating func grants(
            _ services: UInt32, parent: AuthTicket, kind: CryptoKey.Kind
        ) -> (grants: [TicketGrant], missing: AuthError?) {
            var (grants, missing): ([TicketGrant], AuthError?) = ([], nil)
            for bit in 0..<UInt32.bitWidth {
                let service = EntityType(rawValue: 1 << UInt32(bit))
                guard services & service.rawValue != 0, service != .auth else { continue }
                do {
                    let grant = try keys.grant(
                        service, parent: parent, kind: kind, now: now, policy: policy, using: &random)
                    grants.append(grant)
                } catch {
                    missing = error
                }
            }
            return (grants, missing)
        }
    }
}

extension CephXServerSession {
    /// Handles `CEPHX_GET_AUTH_SESSION_KEY`. The reply has a header and the auth ticket. If the client also
    /// requested service tickets, two bufferlists follow: the sealed connection secret, and those tickets.
    private mutating func authenticate<Generator>(
        _ request: CephXAuthenticate, secretLength: Int?, _ issue: inout Issue<Generator>
    ) throws(AuthError) -> Answer {
        let key = try provenKey(request, issue.keys, issue.policy)
        self.key = key
        let oldSessionKey = try checkGlobalID(request, issue.keys, issue.policy)
        guard let secret = issue.keys.serviceSecret(.auth, now: issue.now, policy: issue.policy) else {
            throw AuthError(AuthError.inputOutput, "no rotating keys for the auth service yet")
        }
        guard let caps = issue.keys.capabilities(of: name, for: .mon), caps.caps.readableBytes > 4 else {
            throw .denied("mon caps null for \(name)")
        }
        // The auth ticket carries no capabilities, because monitors look them up.
        var ticket = AuthTicket(name: name, globalID: globalID, created: issue.now)
        ticket.expires = issue.now.adding(secret.lifetime)
        let grant = TicketGrant(
            service: .auth, secretID: secret.id, serviceSecret: secret.key,
            sessionKey: .generate(key.kind, now: issue.now, using: &issue.random), ticket: ticket,
            validity: UTime(span: secret.lifetime))

        var reply = CephEncoder()
        reply.encode(CephXResponseHeader(requestType: CephXRequestHeader.authSessionKey, status: 0))
        reply.raw(
            try TicketGrant.reply([grant], secret: key, oldSessionKey: oldSessionKey, using: &issue.random))
        var connectionSecret: [UInt8] = []
        // Clients of 14.2 and later request their service tickets in the same round trip.
        if request.otherKeys != 0 {
            var sealed = ByteBuffer()
            if let secretLength {
                connectionSecret = issue.random.bytes(secretLength)
                var encoder = CephEncoder()
                try encoder.encode(
                    ByteBuffer(bytes: connectionSecret), sealedWith: grant.sessionKey, for: .connectionSecret,
                    using: &issue.random)
                sealed = encoder.buffer
            }
            reply.encode(sealed)
            let others = issue.grants(request.otherKeys, parent: ticket, kind: key.kind).grants
            let extra =
                others.isEmpty
                ? ByteBuffer()
                : try TicketGrant.reply(others, secret: grant.sessionKey, using: &issue.random)
            reply.encode(extra)
        }
        let result = AuthResult(
            entityName: name, globalID: globalID, sessionKey: grant.sessionKey,
            connectionSecret: connectionSecret, capabilities: caps.caps, ticketExpires: ticket.expires,
            provenKey: key, serverSession: .cephx(self))
        return .authenticated(result, reply: reply.buffer)
    }

    private static let hintForOlderPeers =
        "; if the peer is older than 19.2.6 or 20.2.4, it lacks aes256k: allow aes for clients, or create the cluster with --release"

    /// The key that matches the client's response: its current key, or its pending key, which then replaces the current
    /// one.
    private func provenKey(
        _ request: CephXAuthenticate, _ keys: KeyServer, _ policy: AuthPolicy
    ) throws(AuthError) -> CryptoKey {
        // A peer reveals its version only after it has authenticated.
        let hint = keys.allows(.aes, under: policy) ? "" : Self.hintForOlderPeers
        guard let auth = keys.auth(of: name) else {
            throw .denied("couldn't find entity name: \(name)\(hint)")
        }
        if !auth.pendingKey.isEmpty, keys.allows(auth.pendingKey.kind, under: policy),
            (try? proof(auth.pendingKey, request)) == request.key
        {
            return auth.pendingKey
        }
        guard keys.allows(auth.key.kind, under: policy) else {
            throw .denied(
                "the key of \(name) is of type \(auth.key.kind), which is not allowed (auth_allowed_ciphers)\(hint)"
            )
        }
        let expected: UInt64
        do {
            expected = try proof(auth.key, request)
        } catch {
            throw .denied("cannot check the key of \(name): \(error)")
        }
        guard request.key == expected else { throw .denied("unexpected key of \(name)\(hint)") }
        return auth.key
    }

    private func proof(_ key: CryptoKey, _ request: CephXAuthenticate) throws(AuthError) -> UInt64 {
        try key.proof(serverChallenge: serverChallenge, clientChallenge: request.clientChallenge)
    }

    /// Verifies that the claimed global id belongs to the client (`verify_old_ticket`).
    /// - Returns: the session key of the old ticket, if the client presented a valid one. It seals the new
    ///   ticket.
    private mutating func checkGlobalID(
        _ request: CephXAuthenticate, _ keys: KeyServer, _ policy: AuthPolicy
    ) throws(AuthError) -> CryptoKey? {
        let isLegacyClient = !request.promisesOldTicket
        let isShown = request.oldTicket.blob.readableBytes > 0
        if globalIDStatus == .newPending {
            guard !isShown else {
                throw AuthError(AuthError.invalid, "superfluous ticket presented by \(name)")
            }
            globalIDStatus = isLegacyClient ? .newNotExposed : .newOK
            return nil
        }
        let complaint: String
        if isShown {
            let old: CephXServiceTicketInfo? = try? request.oldTicket.open(
                service: EntityType.auth.rawValue, keys: keys)
            if let old, old.ticket.globalID == globalID {
                globalIDStatus = .reclaimOK
                return old.sessionKey
            }
            complaint = old == nil ? "using bad ticket" : "using mismatching ticket"
        } else {
            complaint = "without presenting ticket"
        }
        guard policy.allowsInsecureReclaim, isLegacyClient else {
            throw .denied("attempt to reclaim global_id \(globalID) \(complaint)")
        }
        globalIDStatus = .reclaimInsecure
        return nil
    }

    /// An auth ticket outlives its key by days, so the ticket alone does not entitle a client to more.
    private func requireCurrentKey(_ keys: KeyServer) throws(AuthError) {
        guard let key, keys.isKey(key, of: name) else {
            throw .denied("\(name) has not authenticated with its current key")
        }
    }

    /// Handles `CEPHX_GET_PRINCIPAL_SESSION_KEY`. The request has an authorizer for the monitors and a mask
    /// of services; the reply has a header and the tickets.
    private func serviceTickets<Generator>(
        _ decoder: inout CephDecoder, _ issue: inout Issue<Generator>
    ) throws(AuthError) -> ByteBuffer {
        try requireCurrentKey(issue.keys)
        let (shown, _) = try CephXAuthorizerCheck.open(&decoder, keys: issue.keys)
        guard shown.ticket.name == name else {
            throw .denied("\(name) presented a ticket of \(shown.ticket.name)")
        }
        let request = try decoder.read("CephXServiceTicketRequest", as: CephXServiceTicketRequest.self)
        let (grants, missing) = issue.grants(
            request.keys, parent: shown.ticket, kind: shown.sessionKey.kind)
        // A service that an upgrade added may have no keys yet. The request fails only if no ticket can be
        // issued.
        let status = grants.isEmpty ? -(missing?.errno ?? 0) : 0
        var reply = CephEncoder()
        reply.encode(
            CephXResponseHeader(requestType: CephXRequestHeader.principalSessionKey, status: status))
        reply.raw(try TicketGrant.reply(grants, secret: shown.sessionKey, using: &issue.random))
        return reply.buffer
    }

    /// Handles `CEPHX_GET_ROTATING_KEY`. The reply has a header and the sealed `RotatingSecrets` as a
    /// bufferlist.
    private func rotatingKeys<Generator>(_ issue: inout Issue<Generator>) throws(AuthError) -> ByteBuffer {
        // Before authentication, the reply is sealed with the current key, so it may be sent, as ceph-mon does.
        if key != nil { try requireCurrentKey(issue.keys) }
        guard let sealed = try issue.keys.sealedRotatingSecrets(for: name, key: key, using: &issue.random)
        else {
            throw .denied("no rotating keys for \(name)")
        }
        var reply = CephEncoder()
        reply.encode(CephXResponseHeader(requestType: CephXRequestHeader.rotatingKey, status: 0))
        reply.encode(sealed)
        return reply.buffer
    }
}
