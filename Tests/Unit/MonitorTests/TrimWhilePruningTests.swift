import CephCluster
import CephEncoding
import CephPlacement
import Consensus
import ConsensusTypes
import MonitorHarness
import MonitorStore
import StoreCheck
import TestClusters
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

/// A trim and a prune both rewrite the manifest of pinned full maps.
@Suite struct TrimWhilePruningTests {
    private let monitor: Monitor
    private let environment: TestEnvironment
    private var service: OSDMapService { monitor.services.osdMaps }

    /// 90 epochs, neither trimmed nor pruned.
    init() throws {
        let options = MonitorOptions([
            "mon_min_osdmap_epochs": "10", "mon_osdmap_full_prune_min": "20",
            "mon_osdmap_full_prune_txsize": "40", "paxos_service_trim_min": "5",
        ])
        (monitor, environment) = try TestEnvironment.newCluster(options: options, release: .reef)
        try configure("mon_osdmap_full_prune_enabled", "false")
        try configure("mon_debug_block_osdmap_trim", "true")
        for number in 0..<90 {
            _ = try monitor.ask(number % 2 == 0 ? "osd set" : "osd unset", ["key": .string("noup")])
        }
    }

    private func configure(_ name: String, _ value: String) throws {
        let reply = try monitor.ask(
            "config set", ["who": "mon", "name": .string(name), "value": .string(value)])
        #expect(reply.code == 0, "\(reply.status)")
    }

    private func errors() throws -> [String] {
        try StoreChecker.check(environment.memory).findings.filter { $0.severity == .error }.map(\.location)
    }

    private func expectIntact(_ monitor: Monitor, from first: UInt64) throws {
        let service = monitor.services.osdMaps
        #expect(service.firstCommitted == first)
        #expect(service.history.manifest?.firstPinned ?? first == first)
        #expect(try (first...service.lastCommitted).filter { try service.history.fullMap($0) == nil } == [])
        #expect(try errors() == [])
    }

    /// Commits a trim together with a prune that does not know of it.
    private func commitRace(trimmingTo first: UInt64) throws {
        var transaction = StoreTransaction()
        for version in 1..<first {
            transaction.erase("osdmap", "\(version)")
            transaction.erase("osdmap", "full_\(version)")
        }
        transaction.put("osdmap", "first_committed", version: first)
        var manifest = OSDMapManifest()
        manifest.pinned = [1, 11, 21, 31, 41]
        for version in 1...41 as ClosedRange<UInt64> where !manifest.pinned.contains(version) {
            transaction.erase("osdmap", "full_\(version)")
        }
        transaction.put("osdmap", "osdmap_manifest", CephEncoder.encode(manifest))
        monitor.paxos.queue(transaction) { _ in }
        monitor.paxos.triggerPropose()
        try environment.completeWrites()
        #expect(try errors() == ["osdmap/osdmap_manifest"])
    }

    @Test func `a trim and a prune that fall due in one tick leave every map readable`() throws {
        try configure("mon_osd_force_trim_to", "15")
        try configure("mon_osdmap_full_prune_enabled", "true")
        try configure("mon_debug_block_osdmap_trim", "false")
        try environment.advance(by: .seconds(20))
        try expectIntact(monitor, from: 15)
        #expect(service.history.manifest != nil)
        #expect(!environment.clusterLog.contains { $0.message.contains("repairing") })
    }

    /// The trim ended at a pinned map, and after the last one.
    private static let races: [UInt64] = [21, 50]

    @Test(arguments: races)
    func `the leader repairs a manifest that pins trimmed maps`(first: UInt64) throws {
        try commitRace(trimmingTo: first)
        try environment.advance(by: .seconds(10))
        try expectIntact(monitor, from: first)
    }

    @Test(arguments: races)
    func `repair corrects a manifest that pins trimmed maps`(first: UInt64) throws {
        try commitRace(trimmingTo: first)
        monitor.shutDown()
        let store = environment.memory
        var repairer = StoreRepairer(store)
        let report = try repairer.run(apply: { try store.apply($0) }, log: { _ in })
        #expect(repairer.count == 1 && report.findings.allSatisfy { $0.severity == .info })
        try expectIntact(try TestEnvironment.start(TestEnvironment(store)), from: first)
    }

    @Test func `epochs without a pinned map before them are kept until they may be trimmed`() throws {
        try commitRace(trimmingTo: 15)
        try environment.advance(by: .seconds(10))
        #expect(service.firstCommitted == 15)
        #expect(try StoreChecker.check(environment.memory).findings.allSatisfy { $0.remedy == nil })
        try configure("mon_osd_force_trim_to", "21")
        try configure("mon_debug_block_osdmap_trim", "false")
        try environment.advance(by: .seconds(10))
        try expectIntact(monitor, from: 21)
    }

    @Test func `check advises waiting for the leader before a recovery, which needs an outage`() throws {
        try commitRace(trimmingTo: 15)
        let findings = try StoreChecker.check(environment.memory).findings
        let finding = try #require(findings.first { $0.location == "osdmap/osdmap_manifest" })
        let advice = try #require(finding.fixText(path: "mon.a"))
        #expect(advice.hasPrefix("if swift-ceph-mon leads the quorum, wait"))
        #expect(advice.hasSuffix("stop all monitors and OSDs, and run `monstore-tool recover`"))
    }

    @Test(arguments: [nil, 500] as [UInt64?])
    func `a monitor with an invalid first_committed serves all its maps`(counter: UInt64?) throws {
        try commitRace(trimmingTo: 50)
        monitor.shutDown()
        var damage = StoreTransaction()
        for key in ["first_committed", "60"] { damage.erase("osdmap", key) }
        if let counter { damage.put("osdmap", "first_committed", version: counter) }
        try environment.memory.apply(damage)
        let restarted = try TestEnvironment.start(TestEnvironment(environment.memory))
        #expect(restarted.services.osdMaps.firstCommitted == 50)
        // `check` and `--check` predict the start in this way.
        #expect(throws: Never.self) { try Monitor.tryStart(on: environment.memory) }
    }
}
