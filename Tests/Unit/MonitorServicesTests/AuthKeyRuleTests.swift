import CephAuth
import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

@Suite struct AuthKeyRuleTests {
    private let name = AuthEntityName(.client, "x")
    private let entity: [String: CommandValue] = ["entity": "client.x"]

    private func grant(_ permissions: String, on filesystem: String = "*") -> [String: CommandValue] {
        ["entity": "client.x", "filesystem": .string(filesystem), "caps": .strings(["/", permissions])]
    }

    private func loneService() throws -> LoneService<AuthService> {
        try LoneService(as: .leader) {
            AuthService(
                context: $0, monMaps: OtherServices(), acceptsClients: { true })
        }
    }

    @Test func `no keys are served before the first commit`() throws {
        let lone = try loneService()
        #expect(lone.service.keyServer == nil)
    }

    @Test func `a cluster without cephx has no initial keys`() throws {
        let lone = try loneService()
        lone.service.policy.clusterMethods = [.none]
        lone.service.policy.serviceMethods = [.none]
        try lone.service.createInitial()
        #expect(lone.service.pendingKeys.secrets.isEmpty)
    }

    @Test(arguments: [(CephRelease.pacific, "installed auth entries:\n"), (.quincy, "")])
    func `the list of keys has a status only before quincy`(_ release: CephRelease, _ status: String) throws {
        #expect(try ServiceBench(release).ask("auth ls").status == status)
    }

    @Test(arguments: [(0, "propose"), (1, "later")])
    func `another thread parses only keyrings above 256 KiB`(_ excess: Int, _ step: String) throws {
        let bench = try ServiceBench(.pacific)
        bench.environment.backgroundWork = []
        var input = ByteBuffer(
            string: "[client.x]\nkey = AQCHAABlAAAAABAAAQIDBAUGBwgJCgsMDQ4PEA==\ncaps mon = \"allow r\"\n#")
        input.writeRepeatingByte(UInt8(ascii: "x"), count: (256 << 10) - input.readableBytes - 1 + excess)
        input.writeString("\n")
        #expect(ServiceBench.step(try bench.begin("auth import", input: input)) == step)
    }

    @Test func `no key is created with a cipher that cannot authenticate`() throws {
        let bench = try ServiceBench()
        bench.member.monmap.persistentFeatures.insert(.cephxAES256K)
        bench.member.monmap.ciphers.allowed = [.aes]
        let status =
            "refusing to create key with type (aes256k) that cannot be used for auth (auth_allowed_ciphers)"
        #expect(
            try bench.ask("auth add", ["entity": "client.x", "key_type": "aes256k"])
                == CommandReply(code: -22, status: status))
    }

    @Test func `emergency ciphers raise a warning`() throws {
        let bench = try ServiceBench()
        bench.member.monmap.persistentFeatures.insert(.cephxAES256K)
        bench.member.monmap.ciphers = .strict
        bench.services.auth.policy.emergencyCiphers = [.aes]
        var expected = HealthCheckMap()
        expected.add(
            "AUTH_EMERGENCY_CIPHERS_SET", .warning,
            "Monitors are configured to use emergency allowed ciphers",
            count: 1)
        #expect(bench.services.auth.weakCiphers(of: KeyServerData()) == expected)
    }

    @Test func `a client's key does not authenticate an OSD`() throws {
        let bench = try ServiceBench(.pacific)
        bench.services.auth.policy.serviceMethods = [.none]
        // The first message of a v1 peer: version, the method `none`, name and global id.
        var encoder = CephEncoder()
        encoder.integer(UInt8(1))
        encoder.encode([UInt32(1)])
        encoder.encode(name)
        encoder.integer(UInt64(0))
        let message = MAuth(authPayload: encoder.buffer)
        let session = Session(connection: ConnectionID(1), name: EntityName(.osd, 3))
        let outcome = bench.services.auth.authenticate(
            message, ServiceBench.request(message, from: session), newGlobalID: 5000)
        #expect(ServiceBench.step(outcome) == "replied")
        #expect(bench.sent(MAuthReply.self) == [MAuthReply(protocolNumber: 1, result: -13, globalID: 5000)])
        #expect(bench.effects.count == 1)
        #expect(!session.isAuthenticated)
        #expect(bench.environment.lines.last?.hasSuffix(": client.x is no osd") == true)
    }

    @Test func `clearing a pending key keeps the key, and commits only if there was one`() throws {
        let bench = try ServiceBench()
        try bench.ask("auth add", entity)
        let before = try #require(bench.services.auth.auth(of: name))
        #expect(ServiceBench.step(try bench.begin("auth clear-pending", entity)) == "reply")
        try bench.ask("auth get-or-create-pending", entity)
        #expect(bench.services.auth.auth(of: name)?.pendingKey.isEmpty == false)
        #expect(try bench.ask("auth clear-pending", entity) == CommandReply())
        #expect(bench.services.auth.auth(of: name) == before)
    }

    @Test func `a peon reports the pending keys that clients have used`() throws {
        let bench = try ServiceBench()
        let keys: CephMap<AuthEntityName, CryptoKey> = [name: CryptoKey(aes: (1, 2), created: .zero)]
        bench.member.state = .peon
        bench.services.auth.usedPendingKeys = keys
        bench.services.auth.tickAsMember()
        #expect(bench.sent(MMonUsedPendingKeys.self).map(\.keys) == [keys])
    }

    @Test func `the dump of keys needs a format, and describes keys without their secrets`() throws {
        let bench = try ServiceBench()
        #expect(
            try bench.ask("auth dump-keys")
                == CommandReply(
                    code: -22, status: "format type \"plain\" not supported by this command; try json"))
        let text = String(buffer: try bench.ask("auth dump-keys", ["format": "json"]).output)
        let keys = bench.services.auth.state.keys
        let rotating = try #require(keys.rotatingSecrets.values.first)
        let secret = try #require(rotating.secrets.elements.first?.value)
        let key = secret.key
        #expect(
            text.hasPrefix(
                #"{"data":{"version":\#(keys.version),"rotating_version":\#(keys.rotatingVersion),"#))
        #expect(text.contains(#""secrets":{"max_ver":\#(rotating.maxVersion),"keys":[{"id":1,"#))
        let described =
            #"{"type":\#(key.kind.rawValue),"type_str":"\#(key.kind)","created":"\#(key.created)"}"#
        #expect(text.contains(#"{"key":\#(described),"expiration":"\#(secret.expiration)"}"#))
        #expect(!text.contains("\(key)"))
    }

    @Test func `since squid, fs authorize changes the caps of an existing client one commit at a time`()
        throws
    {
        let bench = try ServiceBench(.squid)
        try bench.begin("fs authorize", grant("r"))
        #expect(ServiceBench.step(try bench.begin("fs authorize", grant("rw"))) == "retry")
        try bench.commit(bench.services.auth)
        #expect(
            try bench.ask("fs authorize", grant("r"))
                == CommandReply(status: "no update for caps of client.x"))
        #expect(try bench.ask("fs authorize", grant("rw")).status == "updated caps for client.x")
        #expect(bench.services.auth.auth(of: name)?.cap(for: "mds") == "allow rw")
    }

    @Test(arguments: [(CephRelease.pacific, "Permission flags must start with 'r' or 'rw'."), (.quincy, "")])
    func `fs authorize grants all permissions since quincy`(_ release: CephRelease, _ status: String) throws {
        let bench = try ServiceBench(release)
        #expect(try bench.ask("fs authorize", grant("*")).status == status)
        #expect(bench.services.auth.auth(of: name)?.cap(for: "mds") == (release == .quincy ? "allow *" : nil))
    }

    @Test func `a quoted grant is not added twice`() {
        let grant = #"allow r path="a""#
        #expect(FileSystemGrants.merge(grant, into: grant, isLeast: false) == nil)
    }
}
