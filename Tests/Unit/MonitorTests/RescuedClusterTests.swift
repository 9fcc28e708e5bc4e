import CephAuth
import CephCluster
import CephEncoding
import ClusterRecovery
import MonitorHarness
import MonitorStore
import NIOCore
import TestClusters
import TestSupport
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

/// A monitor on a rescued store has the release and settings of the lost monitors, even if no monmap
/// survived.
@Suite struct RescuedClusterTests {
    private static let secureKey = "AgDF2iNrSgd6EyAAf6P45nUF3wze0SVmnVJBG714U4vhZUsOFBUZfJXT+HY="
    private static let weakKey = "AQBTsyBqxWpRBRAA1qp6lDLyh2Yo0xkFX1Q3uw=="

    /// Rescues a store from keyrings and the OSD maps of a 20.2 cluster.
    private func rescue(osdKey: String, also rings: [KeyRing] = []) throws -> Rescue {
        var maps = StoreTransaction()
        try SnapshotStore(path: "\(Fixtures.directory)/stores/small-tentacle/store.db").forEach {
            prefix, key, value in
            if String(cephBytes: prefix) == "osdmap" {
                maps.put("osdmap", String(cephBytes: key), ByteBuffer(bytes: value))
            }
            return true
        }
        let collected = MemoryStore()
        try collected.apply(maps)
        let names = [("osd.0", osdKey), ("osd.1", osdKey), ("client.admin", Self.secureKey)]
        var inputs = Rescue.Inputs()
        inputs.maps = [try StoreSource(name: "maps", collected)]
        let own = try names.map { try KeyRing(text: "[\($0.0)]\nkey = \($0.1)\n") }
        inputs.keyrings = (own + rings).map { SourceKeyring($0, origin: .confirmed) }
        inputs.members = [("a", "127.0.0.1")]
        return try Rescue(inputs)
    }

    private func health(_ monitor: Monitor, _ environment: SteppedEnvironment) throws -> String {
        try environment.advance(by: .seconds(10))
        return String(buffer: try monitor.ask("health", ["detail": "detail"]).output)
    }

    @Test func `the weak cipher stays shut out if no key needs it`() throws {
        let environment = SteppedEnvironment()
        try rescue(osdKey: Self.secureKey).write { try environment.memory.apply($0) }
        let monitor = try TestEnvironment.start(environment)
        #expect(monitor.services.auth.keyServer?.ciphers == .strict)
        #expect(try !health(monitor, environment).contains("insecure key"))
    }

    @Test func `the commands in the report clear the cipher warning`() throws {
        let warning = "AUTH_INSECURE_SERVICE_TICKETS"
        let rescue = try rescue(osdKey: Self.weakKey)
        let environment = SteppedEnvironment()
        try rescue.write { try environment.memory.apply($0) }
        let monitor = try TestEnvironment.start(environment)
        #expect(monitor.isLeader && monitor.release == .tentacle)
        for command in rescue.losses.flatMap(\.commands) where command.hasPrefix("ceph mon feature set ") {
            let feature = String(command.split(separator: " ")[4])
            #expect(
                try monitor.ask(
                    "mon feature set",
                    ["feature_name": .string(feature), "yes_i_really_mean_it": .bool(true)]
                ).code == 0)
        }
        let before = try health(monitor, environment)
        #expect(before.contains(warning), "\(before)")
        let commands = rescue.losses.flatMap(\.commands).filter { $0.hasPrefix("ceph mon set ") }
        #expect(commands.count == 1)
        for command in commands {
            let words = command.split(separator: " ").map(String.init)
            let reply = try monitor.ask("mon set", ["name": .string(words[3]), "value": .string(words[4])])
            #expect(reply.code == 0, "\(command): \(reply.status)")
        }
        let after = try health(monitor, environment)
        #expect(!after.contains(warning), "\(after)")
    }

    @Test func `old keys that are in use are listed, and the report does not advise disallowing them`() throws
    {
        let rescue = try rescue(osdKey: Self.secureKey)
        #expect(
            rescue.losses.contains { $0.meaning.contains("ceph mon set auth_allowed_ciphers aes,aes256k") })
        let ring = try KeyRing(text: "[client.old]\nkey = \(Self.weakKey)\ncaps mon = \"allow r\"\n")
        let other = try self.rescue(osdKey: Self.secureKey, also: [ring])
        #expect(other.losses.contains { $0.meaning.contains("client.old has such a key") })
        #expect(!other.losses.contains { $0.commands.contains { $0.hasPrefix("ceph mon set") } })
    }
}
