import CephAuth
import CephCluster
import CephEncoding
import MonitorHarness
import MonitorStore
import TestClusters
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

/// A monmap from `monmaptool --create` has strict cipher settings, but no features.
@Suite struct InjectedCiphersTests {
    private func startOnInjectedMap() throws -> Monitor {
        let (first, environment) = try TestEnvironment.newCluster(release: .tentacle)
        first.shutDown()
        var map = first.monmap
        map.persistentFeatures = []
        map.ciphers = .strict
        var change = StoreTransaction()
        change.put("monmap", UInt64(map.epoch), first.encoded(map))
        try environment.memory.apply(change)
        return try TestEnvironment.start(environment)
    }

    @Test func `the monmap's ciphers are enforced without their feature`() throws {
        let monitor = try startOnInjectedMap()
        #expect(monitor.services.auth.keyServer?.ciphers == .strict)
        #expect(try monitor.ask("auth add", ["entity": "client.x", "key_type": "aes"]).code == -22)
    }

    @Test func `adopting the feature does not bring back the weak cipher`() throws {
        let monitor = try startOnInjectedMap()
        let reply = try monitor.ask(
            "mon feature set", ["feature_name": "cephx_auth_aes256k", "yes_i_really_mean_it": .bool(true)])
        #expect(reply.code == 0)
        #expect(monitor.monmap.requiredFeatures.contains(.cephxAES256K))
        #expect(monitor.monmap.ciphers == .strict)
    }
}
