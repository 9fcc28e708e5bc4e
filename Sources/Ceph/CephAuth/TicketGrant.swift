import CephCluster
import CephEncoding
import NIOCore

/// A ticket before it is sealed (`CephXSessionAuthInfo`, src/auth/cephx/CephxProtocol.h): the parts for its holder and
/// for the service.
package struct TicketGrant: Hashable, Sendable {
    package var service: EntityType
    /// The id of the service key that seals the ticket; ``generalSecret`` for the service's permanent key.
    package var secretID: UInt64
    package var serviceSecret: CryptoKey
    /// The key shared by the holder and the service.
    package var sessionKey: CryptoKey
    package var ticket: AuthTicket
    /// How long the ticket is valid, as a duration.
    package var validity: UTime

    /// The id that selects the permanent key of the entity `SERVICE.` instead of a rotating key.
    package static let generalSecret = UInt64.max

    /// Returns the ticket sealed for its service.
    package func blob(using random: inout some RandomNumberGenerator) throws(AuthError) -> CephXTicketBlob {
        let info = CephXServiceTicketInfo(ticket: ticket, sessionKey: sessionKey)
        return CephXTicketBlob(
            secretID: secretID, blob: try serviceSecret.seal(info, for: .ticketInfo, using: &random))
    }

    /// Encodes tickets as `cephx_build_service_ticket_reply` does: version u8, a count, and for each ticket:
    /// the service u32, version u8, a sealed `CephXServiceTicket`, and the blob in a bufferlist, sealed or
    /// not.
    /// - Parameters:
    ///   - secret: a key that the holder already has.
    ///   - oldSessionKey: if given, the key that also seals each blob.
    static func reply(
        _ grants: [TicketGrant], secret: CryptoKey, oldSessionKey: CryptoKey? = nil,
        using random: inout some RandomNumberGenerator
    ) throws(AuthError) -> ByteBuffer {
        var encoder = CephEncoder()
        encoder.integer(UInt8(1))
        encoder.count(grants.count)
        for grant in grants {
            encoder.integer(grant.service.rawValue)
            encoder.integer(UInt8(1))
            let known = CephXServiceTicket(sessionKey: grant.sessionKey, validity: grant.validity)
            try encoder.encode(known, sealedWith: secret, for: .ticketSessionKey, using: &random)
            let blob = CephEncoder.encode(try grant.blob(using: &random))
            encoder.encode(oldSessionKey != nil)
            if let oldSessionKey {
                try encoder.encode(blob, sealedWith: oldSessionKey, for: .ticketBlob, using: &random)
            } else {
                encoder.encode(blob)
            }
        }
        return encoder.buffer
    }
}

extension KeyServer {
    /// A ticket for a service, sealed with its current rotating key (`KeyServer::build_session_auth_info`).
    /// - Parameters:
    ///   - parent: the holder's auth ticket.
    ///   - kind: the newest key type that the holder supports.
    /// - Throws: ``AuthError/accessDenied`` if the service has no keys, or ``AuthError/invalid`` if the
    ///   entity no longer exists.
    package func grant(
        _ service: EntityType, parent: AuthTicket, kind: CryptoKey.Kind, now: UTime, policy: AuthPolicy,
        using random: inout some RandomNumberGenerator
    ) throws(AuthError) -> TicketGrant {
        guard let secret = serviceSecret(service, now: now, policy: policy) else {
            throw .denied("no rotating keys for service \(service.name) (\(service.rawValue))")
        }
        return try grant(
            service, parent: parent, kind: kind, secret: secret.key, id: secret.id, lifetime: secret.lifetime,
            now: now, using: &random)
    }

    /// A ticket for a service, sealed with the given key.
    /// - Parameter lifetime: in seconds.
    func grant(
        _ service: EntityType, parent: AuthTicket, kind: CryptoKey.Kind, secret: CryptoKey, id: UInt64,
        lifetime: Double, now: UTime, using random: inout some RandomNumberGenerator
    ) throws(AuthError) -> TicketGrant {
        var ticket = parent
        ticket.created = now
        ticket.expires = now.adding(lifetime)
        // A monitor looks up capabilities itself, so its tickets carry none.
        if service != .mon {
            guard let caps = capabilities(of: parent.name, for: service) else {
                throw AuthError(AuthError.invalid, "couldn't find entity name: \(parent.name)")
            }
            ticket.caps = caps
        }
        // The holder and the service must both support the session key's cipher.
        let sessionKey = CryptoKey.generate(min(kind, secret.kind), now: now, using: &random)
        return TicketGrant(
            service: service, secretID: id, serviceSecret: secret, sessionKey: sessionKey, ticket: ticket,
            validity: UTime(span: lifetime))
    }
}
