import CephAuth
import CephCluster
import CephCommon
import CephEncoding
import ConsensusTypes
import MonitorHarness
import MonitorStore
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import Consensus
@testable import Monitor
@testable import MonitorServices

/// Clusters of 19.2.6, which have the cipher feature of 20.2.4 at an older release.
@Suite struct CipherBackportTests {
    /// A monitor that starts on a store whose monmap Ceph's monitors have changed.
    private func monitor(at release: CephRelease, _ change: (inout MonMap) -> Void) throws -> (
        Monitor, TestEnvironment
    ) {
        let (first, environment) = try TestEnvironment.newCluster(release: release)
        var map = first.monmap
        first.shutDown()
        change(&map)
        var transaction = StoreTransaction()
        transaction.put("monmap", UInt64(map.epoch), CephEncoder.encode(map, level: .tentacle))
        try environment.memory.apply(transaction)
        return (try TestEnvironment.start(environment), environment)
    }

    private func squid() throws -> (Monitor, TestEnvironment) {
        try monitor(at: .squid) {
            $0.persistentFeatures.insert(.cephxAES256K)
            $0.ciphers = .strict
        }
    }

    @Test func `a monmap change at 19.2 keeps the cipher settings`() throws {
        let (monitor, environment) = try squid()
        try #require(
            try monitor.ask("mon set_location", ["name": "a", "args": .strings(["rack=r1"])]).code == 0)
        #expect(try MonMap.stored(in: environment.store).ciphers == .strict)
        #expect(try MonMap.decode(from: monitor.ask("mon getmap").output).ciphers == .strict)
        #expect(monitor.services.auth.keyServer?.ciphers == .strict)
        #expect(String(buffer: try monitor.ask("mon dump").output).contains("auth_allowed_ciphers aes256k\n"))
        #expect(monitor.release == .squid)
    }

    @Test func `a cluster of 19.2 with ciphers has their commands and options`() throws {
        let (monitor, _) = try squid()
        #expect(
            try monitor.ask("mon set", ["name": "auth_allowed_ciphers", "value": "aes,aes256k"]).code == 0)
        #expect(monitor.monmap.ciphers.allowed == [.aes, .aes256k])
        #expect(try monitor.ask("auth rotate", ["entity": "client.admin", "key_type": "aes256k"]).code == 0)
        #expect(monitor.commands["auth get-or-create"]?.description.signature.contains("key_type") == true)
        let option: [String: CommandValue] = [
            "who": "mon", "name": "mon_auth_allow_insecure_key", "value": "false",
        ]
        #expect(try monitor.ask("config set", option).code == 0)
        #expect(try monitor.ask("auth add", ["entity": "client.x", "key_type": "aes"]).code == -22)
        #expect(try monitor.ask("mon feature set", Self.setFeature).code == 0)
        #expect(monitor.release == .squid)
        #expect(try TestEnvironment.newCluster(release: .squid).0.commands["mon set"] == nil)
    }

    private static var setFeature: [String: CommandValue] {
        ["feature_name": "cephx_auth_aes256k", "yes_i_really_mean_it": .bool(true)]
    }

    @Test func `a quorum has the cipher feature if all of Ceph's monitors in it have it`() {
        let own = Voter(
            features: .all, monFeatures: .supported(by: .newest), release: .newest,
            metadata: [MonitorProgram.metadataKey: "x"])
        let older = Voter(features: .all, monFeatures: .supported(by: .squid), release: .squid, metadata: [:])
        var patched = older
        patched.monFeatures.insert(.cephxAES256K)
        #expect(QuorumTerms(of: [own, patched], at: .squid).monFeatures == patched.monFeatures)
        #expect(QuorumTerms(of: [own, patched, older], at: .squid).monFeatures == older.monFeatures)
        #expect(QuorumTerms(of: [own], at: .squid).automaticFeatures == older.monFeatures)
    }

    @Test func `cipher settings from a peer's monmap reach the threads that authenticate`() throws {
        let (monitor, _) = try squid()
        var published: CipherSettings?
        monitor.services.auth.onKeysChanged = { published = $0?.ciphers }
        var map = monitor.monmap
        map.ciphers.allowed = [.aes]
        monitor.member.replaceMap(map)
        #expect(published?.allowed == [.aes])
    }
}
