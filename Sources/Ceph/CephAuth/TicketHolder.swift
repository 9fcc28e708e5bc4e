import CephCluster
import CephEncoding
import NIOCore

/// A client's tickets (`CephXTicketManager`, src/auth/cephx/CephxProtocol.cc).
package struct TicketHolder: Hashable, Sendable {
    /// One service's ticket.
    package struct Held: Hashable, Sendable {
        package var sessionKey: CryptoKey
        package var blob: CephXTicketBlob
        /// The expiry time; zero for never.
        package var expires: UTime
        /// The time after which to renew the ticket: three quarters into its lifetime.
        package var renewAfter: UTime
        /// Whether the ticket is usable. An invalid ticket is still presented to reclaim the global id.
        var isValid = true

        func isUsable(at now: UTime) -> Bool { isValid && now < expires }
        func needsRenewal(at now: UTime) -> Bool { !isValid || (!expires.isZero && now >= renewAfter) }
    }

    private(set) var held: [EntityType: Held] = [:]

    package init() {}

    package subscript(service: EntityType) -> Held? { held[service] }

    /// Returns the subset of the `services` mask whose tickets are missing or due for renewal.
    package func needed(of services: UInt32, now: UTime) -> UInt32 {
        (0..<UInt32.bitWidth).reduce(0) { mask, bit in
            let service = EntityType(rawValue: 1 << UInt32(bit))
            guard services & service.rawValue != 0 else { return mask }
            return held[service]?.needsRenewal(at: now) ?? true ? mask | service.rawValue : mask
        }
    }

    /// Invalidates a ticket. It then serves only to reclaim the holder's global id.
    mutating func invalidate(_ service: EntityType) { held[service]?.isValid = false }

    /// Builds the authorizer to present to a service.
    /// - Throws: ``AuthError/noEntity`` without a ticket for it.
    package func authorizer(
        for service: EntityType, globalID: UInt64, using random: inout some RandomNumberGenerator
    ) throws(AuthError) -> CephXAuthorizer {
        guard let ticket = held[service] else {
            throw AuthError(AuthError.noEntity, "no ticket for service \(service.name)")
        }
        return CephXAuthorizer(
            globalID: globalID, service: service, ticket: ticket.blob, sessionKey: ticket.sessionKey,
            using: &random)
    }

    /// Stores tickets issued by a monitor (``TicketGrant``).
    /// - Parameter secret: the key that seals the tickets.
    mutating func receive(
        _ decoder: inout CephDecoder, secret: CryptoKey, now: UTime
    ) throws(AuthError) {
        _ = try decoder.read("service_ticket_reply_v", as: UInt8.self)
        for _ in 0..<(try decoder.read("num", as: UInt32.self)) {
            let service = EntityType(rawValue: try decoder.read("service_id"))
            _ = try decoder.read("service_ticket_v", as: UInt8.self)
            let known: CephXServiceTicket = try decoder.open(
                sealedWith: secret, for: .ticketSessionKey, "service ticket")
            let blob: ByteBuffer
            if try decoder.read("ticket_enc", as: Bool.self) {
                guard let old = held[service]?.sessionKey else {
                    throw .denied(
                        "the ticket for \(service.name) needs the previous session key, which is missing")
                }
                blob = try decoder.open(sealedWith: old, for: .ticketBlob, "sealed ticket")
            } else {
                blob = try decoder.read("ticket")
            }
            var inner = CephDecoder(blob)
            held[service] = Held(known, blob: try inner.read("ticket"), now: now)
        }
    }
}

extension TicketHolder.Held {
    fileprivate init(_ known: CephXServiceTicket, blob: CephXTicketBlob, now: UTime) {
        sessionKey = known.sessionKey
        self.blob = blob
        expires = .zero
        renewAfter = .zero
        guard !known.validity.isZero else { return }
        let validity = known.validity
        expires = now.adding(validity.inSeconds)
        renewAfter = expires.adding(-Double(validity.seconds) / 4)
    }
}
