import CephAuth
import CephCluster
import CephEncoding
import NIOCore
import Synchronization
import Testing

/// Tests clusters with keys of both ciphers.
struct CipherSettingsTests {
    private static let kinds: [CryptoKey.Kind] = [.aes, .aes256k]

    private static func settings(
        service: CryptoKey.Kind, allowed: [CryptoKey.Kind] = kinds
    ) -> CipherSettings {
        var settings = CipherSettings()
        (settings.service, settings.allowed) = (service, allowed)
        return settings
    }

    @Test(arguments: kinds, kinds)
    func `A service ticket's session key has a cipher that both client and service support`(
        _ client: CryptoKey.Kind, _ service: CryptoKey.Kind
    ) throws {
        let cluster = TestCluster(cipher: client, ciphers: Self.settings(service: service))
        let server = MonitorAuthServer(cluster.environment)
        let holder = cluster.client()
        let agreement = try server.agree(with: holder)
        #expect(agreement.client.sessionKey?.kind == client)
        #expect(agreement.server.connectionSecret == agreement.client.connectionSecret)
        #expect(agreement.server.connectionSecret.count == 64)
        let ticket = try #require(holder.tickets[.osd])
        #expect(ticket.sessionKey.kind == min(client, service))
        let secret = try #require(
            cluster.keys.serviceSecret(EntityType.osd.rawValue, id: ticket.blob.secretID))
        #expect(secret.kind == service)
        // An OSD accepts the client for every combination of key types.
        var session = holder.makeSession(peer: .osd, peerAddresses: EntityAddressVector())
        var (check, random) = (CephXAuthorizerCheck(), cluster.source)
        func shown(_ payload: ByteBuffer) throws -> CephXAuthorizerCheck.Outcome {
            try check.check(
                payload, keys: cluster.keys, secretLength: 64, asksChallenge: true, using: &random)
        }
        guard case .challenge(let challenge) = try shown(session.begin().payload),
            case .accepted(let info, let connectionSecret, let reply) = try shown(
                session.handleMore(challenge))
        else {
            Issue.record("the authorizer was not taken")
            return
        }
        let result = try session.handleDone(globalID: 0, mode: .secure, payload: reply)
        #expect(result.connectionSecret == connectionSecret)
        #expect(info.ticket.name == TestCluster.admin)
        // On reconnect the client presents its old ticket, whose session key seals the new one.
        #expect(try server.agree(with: holder).server.serverSession?.globalIDStatus == .reclaimOK)
    }

    @Test func `A key with a disallowed cipher is rejected, unless the emergency option allows it`() throws {
        let cluster = TestCluster(
            cipher: .aes, ciphers: Self.settings(service: .aes, allowed: [.aes256k]))
        let server = MonitorAuthServer(cluster.environment)
        #expect(refusal { try server.agree(with: cluster.client()) } == AuthError.accessDenied)
        cluster.state.withLock { $0.policy.emergencyCiphers = [.aes] }
        _ = try server.agree(with: cluster.client())
        // The emergency list replaces the cluster's list instead of extending it.
        cluster.state.withLock { $0.policy.emergencyCiphers = [.none] }
        #expect(refusal { try server.agree(with: cluster.client()) } == AuthError.accessDenied)
    }

    @Test func `With and without cipher settings, the stored monitor key overrides the keyring file`() throws
    {
        let monitors = AuthEntityName(.mon)
        let cluster = TestCluster(cipher: .aes256k)
        var random = cluster.source
        let new = EntityAuth(key: .generate(.aes256k, now: cluster.now, using: &random))
        cluster.state.withLock { $0.keys.data.secrets[monitors] = new }
        let old = cluster.keys.keyring.keys[monitors]?.key
        #expect(cluster.keys.monitorsKey == new.key)
        cluster.state.withLock { $0.keys.ciphers = .strict }
        #expect(cluster.keys.monitorsKey == new.key)
        cluster.state.withLock { $0.keys.data.secrets[monitors] = nil }
        #expect(cluster.keys.monitorsKey == old)
    }

    @Test func `A ticket with flipped bits is rejected`() throws {
        let cluster = TestCluster()
        let holder = cluster.client()
        _ = try MonitorAuthServer(cluster.environment).agree(with: holder)
        let ticket = try #require(holder.tickets[.osd])
        let secret = try #require(
            cluster.keys.serviceSecret(EntityType.osd.rawValue, id: ticket.blob.secretID))
        let real: CephXServiceTicketInfo = try secret.open(from: ticket.blob.blob, for: .ticketInfo)
        func isTaken(_ change: (inout CephXServiceTicketInfo) -> Void) throws -> Bool {
            var (info, random) = (real, cluster.source)
            change(&info)
            let blob = CephXTicketBlob(
                secretID: ticket.blob.secretID, blob: try secret.seal(info, for: .ticketInfo, using: &random))
            let authorizer = CephXAuthorizer(
                globalID: 4100, service: .osd, ticket: blob, sessionKey: info.sessionKey, using: &random)
            var check = CephXAuthorizerCheck()
            let outcome = try? check.check(
                try authorizer.payload(using: &random), keys: cluster.keys, secretLength: 0,
                asksChallenge: false, using: &random)
            return outcome != nil
        }
        #expect(try isTaken { _ in })
        #expect(try !isTaken { $0.ticket.caps.allowAll = true })
        #expect(try !isTaken { $0.ticket.caps.caps = ByteBuffer(bytes: [200, 0, 0, 0, 65]) })
        #expect(try !isTaken { $0.ticket.created.seconds -= 1000 })
        #expect(try !isTaken { $0.ticket.expires.nanoseconds = .max })
        #expect(try !isTaken { $0.ticket.expires.seconds = 1 })
    }
}
