import CephCluster
import CephEncoding
import NIOCore

/// The credential that a client presents to a service: a ticket and proof of owning it (`CephXAuthorizer`,
/// src/auth/cephx/CephxProtocol.cc).
///
/// On the wire: version u8 (which msgr2 takes for an auth mode), global id u64, service u32, the ticket's blob,
/// and a sealed `CephXAuthorize`.
package struct CephXAuthorizer: Hashable, Sendable {
    package let sessionKey: CryptoKey
    private let nonce: UInt64
    /// The encoded authorizer without its sealed part.
    private let base: ByteBuffer

    package init(
        globalID: UInt64, service: EntityType, ticket: CephXTicketBlob, sessionKey: CryptoKey,
        using random: inout some RandomNumberGenerator
    ) {
        self.sessionKey = sessionKey
        nonce = random.next()
        var encoder = CephEncoder()
        encoder.integer(AuthMode.authorizer)
        encoder.integer(globalID)
        encoder.integer(service.rawValue)
        encoder.encode(ticket)
        base = encoder.buffer
    }

    /// The initial payload.
    package func payload(using random: inout some RandomNumberGenerator) throws(AuthError) -> ByteBuffer {
        try payload(CephXAuthorize(nonce: nonce), using: &random)
    }

    /// The payload that answers the service's challenge. An empty challenge yields the initial payload.
    package func payload(
        answering challenge: ByteBuffer, using random: inout some RandomNumberGenerator
    ) throws(AuthError) -> ByteBuffer {
        guard challenge.readableBytes > 0 else { return try payload(using: &random) }
        let challenge = try sessionKey.open(
            CephXAuthorizeChallenge.self, from: challenge, for: .authorizeChallenge)
        return try payload(
            CephXAuthorize(
                nonce: nonce, hasChallenge: true, serverChallengePlusOne: challenge.serverChallenge &+ 1),
            using: &random)
    }

    private func payload(
        _ secret: CephXAuthorize, using random: inout some RandomNumberGenerator
    ) throws(AuthError) -> ByteBuffer {
        var encoder = CephEncoder()
        encoder.raw(base)
        try encoder.encode(secret, sealedWith: sessionKey, for: .authorize, using: &random)
        return encoder.buffer
    }

    /// Verifies the service's reply, which proves that the service could decrypt the ticket.
    /// - Returns: the connection secret; empty if the connection needs none.
    package func verify(reply: ByteBuffer) throws(AuthError) -> [UInt8] {
        var decoder = CephDecoder(reply)
        let reply = try decoder.open(
            CephXAuthorizeReply.self, sealedWith: sessionKey, for: .authorizeReply, "authorizer reply")
        guard reply.noncePlusOne == nonce &+ 1 else {
            throw .denied("the reply does not match the authorizer")
        }
        return reply.connectionSecret.byteArray
    }
}

/// Verifies one client's authorizers on the service side (`cephx_verify_authorizer`).
package struct CephXAuthorizerCheck: Hashable, Sendable {
    /// The challenge sent to the client; nil until one is sent.
    private var challenge: UInt64?

    package init() {}

    package enum Outcome: Sendable {
        /// A challenge for the client, which must resend its authorizer with the response.
        case challenge(ByteBuffer)
        case accepted(CephXServiceTicketInfo, connectionSecret: [UInt8], reply: ByteBuffer)
    }

    /// - Parameters:
    ///   - secretLength: the length of the connection secret in bytes.
    ///   - asksChallenge: whether an authorizer must answer a challenge, which prevents replay attacks.
    /// - Throws: ``AuthError/accessDenied`` with the reason, which is not sent to the client.
    package mutating func check(
        _ authorizer: ByteBuffer, keys: some KeyStore, secretLength: Int, asksChallenge: Bool,
        using random: inout some RandomNumberGenerator
    ) throws(AuthError) -> Outcome {
        var decoder = CephDecoder(authorizer)
        let (ticket, shown) = try Self.open(&decoder, keys: keys)
        if asksChallenge {
            guard shown.hasChallenge, let challenge else {
                // The challenge is sent only once; a peer that ignores it is refused.
                guard challenge == nil else { throw .denied("the authorizer ignores the challenge") }
                let new = random.next()
                challenge = new
                return .challenge(
                    try ticket.sessionKey.seal(
                        CephXAuthorizeChallenge(serverChallenge: new), for: .authorizeChallenge,
                        using: &random))
            }
            guard shown.serverChallengePlusOne == challenge &+ 1 else {
                throw .denied("the authorizer has a wrong challenge response")
            }
        }
        let secret = random.bytes(secretLength)
        let answer = CephXAuthorizeReply(
            noncePlusOne: shown.nonce &+ 1, connectionSecret: ByteBuffer(bytes: secret))
        var encoder = CephEncoder()
        try encoder.encode(answer, sealedWith: ticket.sessionKey, for: .authorizeReply, using: &random)
        return .accepted(ticket, connectionSecret: secret, reply: encoder.buffer)
    }

    /// Decodes and decrypts the authorizer at the decoder's position, and advances past it.
    static func open(
        _ decoder: inout CephDecoder, keys: some KeyStore
    ) throws(AuthError) -> (CephXServiceTicketInfo, CephXAuthorize) {
        do {
            _ = try decoder.read("authorizer_v", as: UInt8.self)
            let globalID = try decoder.read("global_id", as: UInt64.self)
            let service = try decoder.read("service_id", as: UInt32.self)
            let blob = try decoder.read("ticket", as: CephXTicketBlob.self)
            let general = AuthEntityName(EntityType(rawValue: service))
            let ticket = try blob.open(service: service, generalSecretOf: general, keys: keys)
            let shown = try decoder.open(
                CephXAuthorize.self, sealedWith: ticket.sessionKey, for: .authorize, "authorize")
            guard ticket.ticket.globalID == globalID else {
                throw AuthError.denied(
                    "the ticket is for global_id \(ticket.ticket.globalID), not \(globalID)")
            }
            return (ticket, shown)
        } catch {
            throw .denied("bad authorizer: \(error)")
        }
    }
}

extension CephXTicketBlob {
    /// Decrypts the ticket for its service (`cephx_decode_ticket`).
    /// - Parameter generalSecretOf: the entity whose permanent key to use if no rotating key sealed the ticket, or nil.
    func open(
        service: UInt32, generalSecretOf name: AuthEntityName? = nil, keys: some KeyStore
    ) throws(AuthError) -> CephXServiceTicketInfo {
        let isGeneral = secretID == TicketGrant.generalSecret
        let secret = isGeneral ? name.flatMap(keys.secret(of:)) : keys.serviceSecret(service, id: secretID)
        guard let secret else {
            throw .denied("rotating key \(secretID) of service \(service) is unknown or has expired")
        }
        let info: CephXServiceTicketInfo = try secret.open(from: blob, for: .ticketInfo)
        guard info.isPlausible else { throw .denied("the ticket has invalid fields") }
        return info
    }
}

extension CephXServiceTicketInfo {
    /// Whether a monitor could have issued this ticket. `aes` does not detect tampering, so all fields with known
    /// values are checked (`cephx_decode_ticket` of 20.2.4).
    fileprivate var isPlausible: Bool {
        let second: UInt32 = 1_000_000_000
        let times = [ticket.created, ticket.expires, sessionKey.created]
        guard times.allSatisfy({ $0.nanoseconds < second }), ticket.expires >= ticket.created,
            abs(sessionKey.created.seconds(since: ticket.created)) <= 300, !ticket.caps.allowAll
        else { return false }
        var caps = CephDecoder(ticket.caps.caps)
        return caps.remaining == 0 || (try? String(from: &caps)) != nil && caps.remaining == 0
    }
}
