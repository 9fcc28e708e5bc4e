import CephAuth
import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import MonitorHarness
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

/// Tests keys with different ciphers. The expected messages are those of ceph-mon 20.2.4.
@Suite struct CipherCommandTests {
    /// A cluster whose monitors all know AES-256 keys.
    private static func cluster(_ ciphers: CipherSettings) throws -> (Monitor, TestEnvironment) {
        let (monitor, environment) = try RecordedAnswers.newMonitor()
        monitor.uncommittedMonMap.persistentFeatures.insert(.cephxAES256K)
        monitor.uncommittedMonMap.ciphers = ciphers
        return (monitor, environment)
    }

    private static func kind(of name: String, _ monitor: Monitor) -> CryptoKey.Kind? {
        guard let entity = AuthEntityName(name) else { return nil }
        return monitor.services.auth.state.keys.secrets[entity]?.key.kind
    }

    @Test func `new keys have the preferred cipher, or the one that the command names`() throws {
        let (monitor, _) = try Self.cluster(.strict)
        #expect(try monitor.ask("auth get-or-create", ["entity": .string("client.x")]).code == 0)
        #expect(Self.kind(of: "client.x", monitor) == .aes256k)
        #expect(
            try monitor.ask("auth add", ["entity": .string("client.y"), "key_type": .string("AES256K")]).code
                == 0)
        #expect(Self.kind(of: "client.y", monitor) == .aes256k)

        let weak = try monitor.ask("auth add", ["entity": .string("client.z"), "key_type": .string("aes")])
        #expect(weak.code == -22)
        #expect(weak.status == "creating key with insecure key type (\"aes\") not allowed")
        let unknown = try monitor.ask(
            "auth add", ["entity": .string("client.z"), "key_type": .string("des")])
        #expect(unknown.code == -22 && unknown.status == "invalid key type: des")
        #expect(Self.kind(of: "client.z", monitor) == nil)

        monitor.uncommittedMonMap.ciphers.allowed = [.aes, .aes256k]
        #expect(
            try monitor.ask("auth add", ["entity": .string("client.z"), "key_type": .string("aes")]).code == 0
        )
        #expect(Self.kind(of: "client.z", monitor) == .aes)
    }

    @Test func `clusters with older monitors generate keys that those monitors support`() throws {
        let (monitor, _) = try RecordedAnswers.newMonitor()
        #expect(try monitor.ask("auth get-or-create", ["entity": .string("client.x")]).code == 0)
        #expect(Self.kind(of: "client.x", monitor) == .aes)
        #expect(monitor.services.auth.healthChecks().isEmpty)
    }

    @Test func `weak keys, and settings that allow them, are reported`() throws {
        let (monitor, _) = try Self.cluster(CipherSettings())
        let service = monitor.services.auth
        #expect(
            try monitor.ask("auth add", ["entity": .string("osd.7"), "key_type": .string("aes")]).code == 0)
        let checks = service.weakCiphers(of: service.state.keys).checks
        #expect(
            checks["AUTH_INSECURE_SERVICE_KEY_TYPE"]?.detail
                == ["entity osd.7 using insecure key type: aes"])
        #expect(checks["AUTH_INSECURE_KEYS_ALLOWED"]?.detail == ["insecure cipher aes allowed for auth"])
        #expect(checks["AUTH_INSECURE_KEYS_CREATABLE"] != nil)
        #expect(checks["AUTH_INSECURE_CLIENT_KEY_TYPE"]?.severity == .warning)

        monitor.uncommittedMonMap.ciphers = .strict
        let strict = service.weakCiphers(of: KeyServerData()).checks
        #expect(strict.isEmpty)
    }

    @Test func `a pending key replaces the old key once a client has used it`() throws {
        let (monitor, environment) = try Self.cluster(.strict)
        monitor.uncommittedMonMap.minMonRelease = .tentacle
        let service = monitor.services.auth
        let name = AuthEntityName(.client, "x")
        let entity = ["entity": CommandValue.string("client.x")]
        #expect(try monitor.ask("auth get-or-create-pending", entity).code == -2)
        #expect(try monitor.ask("auth get-or-create", entity).code == 0)
        #expect(try monitor.ask("auth commit-pending", entity).status == "no pending key")
        let answer = try monitor.ask("auth get-or-create-pending", entity)
        #expect(String(buffer: answer.output).contains("\n\tpending key = "))
        #expect(try monitor.ask("auth get-or-create-pending", entity).output == answer.output)
        let old = try #require(service.state.keys.secrets[name])
        #expect(!old.pendingKey.isEmpty && old.pendingKey != old.key)

        #expect(try service.replaceKeys(usedPending: [name: old.key]) == false)
        let session = Session(connection: ConnectionID(7), name: EntityName(.client, 7))
        let proof = AuthResult(entityName: name, globalID: 7, allowAll: true, provenKey: old.pendingKey)
        #expect(session.accept(proof))
        monitor.sessionOpened(session)
        // The session may close before the monitor checks it.
        monitor.sessionClosed(session.connection)
        try environment.advance(by: .seconds(15))
        #expect(service.state.keys.secrets[name]?.key == old.pendingKey)
        #expect(service.state.keys.secrets[name]?.pendingKey.isEmpty == true)
        monitor.sessionOpened(session)
        #expect(session.isAuthenticated)

        #expect(try monitor.ask("auth rotate", entity).code == 0)
        #expect(service.state.keys.secrets[name]?.key.kind == .aes256k)
        #expect(!session.isAuthenticated)
    }

    @Test func `a pending key replaces the old key when an open session renews its ticket with it`() throws {
        let (monitor, environment) = try TestEnvironment.newCluster(release: .tentacle)
        let (service, name) = (monitor.services.auth, AuthEntityName(.client, "x"))
        let caps = CommandValue.strings(["mon", "allow r"])
        try #require(try monitor.ask("auth get-or-create", ["entity": "client.x", "caps": caps]).code == 0)
        try #require(try monitor.ask("auth get-or-create-pending", ["entity": "client.x"]).code == 0)
        let old = try #require(service.auth(of: name))
        let session = Session(connection: ConnectionID(7), name: EntityName(.client, -1))
        monitor.sessionOpened(session)
        func send(_ payload: ByteBuffer, _ method: AuthMethod) throws -> ByteBuffer {
            let message = MAuth(protocolNumber: method.rawValue, authPayload: payload)
            monitor.receive(MessageEnvelope(message), on: session.connection)
            try environment.advance(by: .seconds(1))
            let reply = try #require(environment.sent.compactMap { $0.message.body as? MAuthReply }.last)
            try #require(reply.result == 0)
            return reply.resultPayload
        }
        let challenge = try send(AuthIntroduction(methods: [.cephx], name: name).message, .unknown)
        var random = SystemRandomNumberGenerator()
        var tickets = TicketHolder()
        for key in [old.key, old.pendingKey] {
            var client = CephXClientSession(name: name, key: key, wanted: 0, tickets: tickets)
            _ = try client.handle(challenge, now: environment.now)
            let reply = try send(try client.request(now: environment.now, using: &random), .cephx)
            _ = try client.handle(reply, now: environment.now)
            tickets = client.tickets
            try environment.advance(by: .seconds(15))
            #expect(service.auth(of: name)?.key == key)
        }
    }

    @Test func `wiping regenerates the service keys, and keeps the monitors' own`() throws {
        let (monitor, _) = try Self.cluster(.strict)
        monitor.uncommittedMonMap.minMonRelease = .tentacle
        let service = monitor.services.auth
        let old = service.state.keys.rotatingSecrets
        #expect(try monitor.ask("auth wipe-rotating-service-keys").code == 0)
        let new = service.state.keys.rotatingSecrets
        #expect(new.count == old.count && old.count == 5)
        for (kind, secrets) in new {
            #expect((secrets == old[kind]) == (kind == EntityType.auth.rawValue))
            #expect(secrets.maxVersion == 3)
        }
    }

    @Test func `the monitors' key is rotated although it is only in their keyring files`() throws {
        let (monitor, environment) = try Self.cluster(.strict)
        monitor.uncommittedMonMap.minMonRelease = .tentacle
        let service = monitor.services.auth
        let name = AuthEntityName(.mon)
        let old = try #require(service.keyring.keys[name])
        let reply = try monitor.ask("auth rotate", ["entity": "mon.", "key_type": "aes256k"])
        try #require(reply.code == 0, "\(reply.status)")
        let new = try #require(try KeyRing(bytes: reply.output).keys[name])
        #expect(new.key.kind == .aes256k && new.caps == old.caps)
        #expect(service.keyServer?.monitorsKey?.secret == new.key.secret)
        monitor.shutDown()
        let restarted = try TestEnvironment.start(environment).services.auth
        #expect(restarted.state.keys.secrets[name]?.key.secret == new.key.secret)
    }
}
