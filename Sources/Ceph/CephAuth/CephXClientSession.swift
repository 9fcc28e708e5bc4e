import CephCluster
import CephEncoding
import NIOCore

/// The client side of cephx with a monitor (src/auth/cephx/CephxClientHandler.cc of 16.2).
package struct CephXClientSession: Hashable, Sendable {
    package let name: AuthEntityName
    private let key: CryptoKey
    /// A mask of the services to request tickets for. It always includes the auth service.
    private let wanted: UInt32
    /// The global id assigned by the monitor, kept so that the next connection can reclaim it.
    package var globalID: UInt64
    package private(set) var tickets: TicketHolder
    private var serverChallenge: UInt64?

    /// - Parameters:
    ///   - wanted: a mask of `CEPH_ENTITY_TYPE_*`.
    ///   - globalID: the global id from an earlier session, or 0.
    ///   - tickets: the tickets from an earlier session.
    package init(
        name: AuthEntityName, key: CryptoKey, wanted: UInt32, globalID: UInt64 = 0,
        tickets: TicketHolder = TicketHolder()
    ) {
        self.name = name
        self.key = key
        self.wanted = wanted | EntityType.auth.rawValue
        self.globalID = globalID
        self.tickets = tickets
    }

    /// The result of handling one response from the monitor.
    package struct Progress: Hashable, Sendable {
        /// The session key; nil except in the response that completes the challenge.
        package var sessionKey: CryptoKey?
        package var connectionSecret: [UInt8] = []
        /// The rotating keys of the daemon's own service, which arrive sealed with its key.
        package var rotatingSecrets: RotatingSecrets?
        /// Whether the client must send another request, built by ``CephXClientSession/request(now:using:)``.
        package var hasMoreToAsk: Bool
    }

    /// Handles the payload of an `AUTH_REPLY_MORE`, `AUTH_DONE` or `MAuthReply`.
    /// - Throws: ``AuthError`` if the monitor rejects the client, or does not have the client's key.
    package mutating func handle(_ response: ByteBuffer, now: UTime) throws(AuthError) -> Progress {
        var decoder = CephDecoder(response)
        guard serverChallenge != nil else {
            serverChallenge = try decoder.read("server challenge", as: CephXServerChallenge.self)
                .serverChallenge
            tickets.invalidate(.auth)
            return Progress(hasMoreToAsk: true)
        }
        var progress = Progress(hasMoreToAsk: false)
        let header = try decoder.read("CephXResponseHeader", as: CephXResponseHeader.self)
        guard header.status >= 0 else {
            throw AuthError(
                status: header.status, "the monitor answers request \(header.requestType) with an error")
        }
        switch header.requestType {
        case CephXRequestHeader.authSessionKey: try receiveSessionKey(&decoder, &progress, now: now)
        case CephXRequestHeader.principalSessionKey:
            guard let secret = tickets[.auth]?.sessionKey else {
                throw .denied("received service tickets before the auth ticket")
            }
            try tickets.receive(&decoder, secret: secret, now: now)
        case CephXRequestHeader.rotatingKey:
            progress.rotatingSecrets = try decoder.open(
                RotatingSecrets.self, sealedWith: key, for: .rotatingSecrets, "rotating keys")
        default: throw AuthError(AuthError.invalid, "unknown response type \(header.requestType)")
        }
        progress.hasMoreToAsk = needsTickets(now: now)
        return progress
    }

    /// Whether tickets are missing or due for renewal. A missing manager ticket alone does not count, because
    /// the monitors may be unable to issue one during an upgrade.
    package func needsTickets(now: UTime) -> Bool {
        ![0, EntityType.mgr.rawValue].contains(tickets.needed(of: wanted, now: now))
    }

    private mutating func receiveSessionKey(
        _ decoder: inout CephDecoder, _ progress: inout Progress, now: UTime
    ) throws(AuthError) {
        try tickets.receive(&decoder, secret: key, now: now)
        guard let sessionKey = tickets[.auth]?.sessionKey else { throw .denied("no auth ticket") }
        progress.sessionKey = sessionKey
        // Only monitors of 14.2 and later send the connection secret and the extra tickets.
        guard decoder.remaining > 0 else { return }
        let sealed: ByteBuffer = try decoder.read("connection secret")
        let extra: ByteBuffer = try decoder.read("extra tickets")
        if sealed.readableBytes > 0 {
            var inner = CephDecoder(sealed)
            let secret: ByteBuffer = try inner.open(
                sealedWith: sessionKey, for: .connectionSecret, "connection secret")
            progress.connectionSecret = secret.byteArray
        }
        if extra.readableBytes > 0 {
            var inner = CephDecoder(extra)
            try tickets.receive(&inner, secret: sessionKey, now: now)
        }
    }
}

extension CephXClientSession {
    /// Builds the next request: the response to the challenge, or a request for tickets.
    package func request(now: UTime, using random: inout some RandomNumberGenerator) throws(AuthError)
        -> ByteBuffer
    {
        let needed = tickets.needed(of: wanted, now: now)
        var encoder = CephEncoder()
        guard needed & EntityType.auth.rawValue == 0 else {
            guard let serverChallenge else {
                throw AuthError(AuthError.invalid, "no challenge received yet")
            }
            let clientChallenge = random.next()
            encoder.encode(CephXRequestHeader(requestType: CephXRequestHeader.authSessionKey))
            encoder.encode(
                CephXAuthenticate(
                    clientChallenge: clientChallenge,
                    key: try key.proof(serverChallenge: serverChallenge, clientChallenge: clientChallenge),
                    oldTicket: tickets[.auth]?.blob ?? CephXTicketBlob(), otherKeys: needed))
            return encoder.buffer
        }
        let authorizer = try tickets.authorizer(for: .auth, globalID: globalID, using: &random)
        encoder.encode(CephXRequestHeader(requestType: CephXRequestHeader.principalSessionKey))
        encoder.raw(try authorizer.payload(using: &random))
        encoder.encode(CephXServiceTicketRequest(keys: needed))
        return encoder.buffer
    }
}
