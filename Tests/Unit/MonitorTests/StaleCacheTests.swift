import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import CephPlacement
import MonitorHarness
import MonitorStore
import NIOCore
import TestClusters
import TestSupport
import Testing

@testable import CephCommands
@testable import Consensus
@testable import Monitor
@testable import MonitorServices

/// A monitor's replies depend only on its store's contents, not on how it obtained them.
@Suite struct StaleCacheTests {
    /// Changes every service. Histories with different tags have equal version numbers and different contents.
    private func play(_ tag: String, on cluster: FileSystemCluster) throws {
        let text = CommandValue.string(tag)
        let commands: [(String, [String: CommandValue])] = [
            ("auth get-or-create", ["entity": .string("client.\(tag)")]),
            ("config set", ["who": "osd", "name": "crush_location", "value": text, "force": .bool(true)]),
            (
                "config set",
                ["who": "mgr", "name": "mgr/prometheus/server_port", "value": "1", "force": .bool(true)]
            ),
            ("config-key set", ["key": text, "val": text]),
            ("health mute", ["code": text, "sticky": .bool(true)]),
            ("log", ["logtext": .strings([tag])]),
            ("nvme-gw create", ["id": text, "pool": "p", "group": "g"]),
            ("osd pool create", ["pool": text, "pg_num": .int(1)]),
            ("fs new", ["fs_name": "f", "metadata": "m", "data": "d"]),
        ]
        for (prefix, arguments) in commands {
            let reply = try cluster.ask(prefix, arguments)
            try #require(reply.code == 0, "\(prefix): \(reply.status)")
        }
        try cluster.monitor.startManager(named: tag)
        try cluster.beacon(try cluster.server(11), .boot, name: tag)
        try cluster.environment.advance(by: .seconds(10))
    }

    /// The replies to every read command of the services, and to the monitor's summaries of them.
    private func replies(of monitor: Monitor) throws -> [String: String] {
        let prefixes = monitor.commands.commands.filter { $0.kind == .read }.map(\.prefix)
        let arguments: [String: CommandValue] = [
            "format": "json", "detail": "detail", "who": "mgr", "fs_name": "f", "group": "g",
        ]
        var replies: [String: String] = [:]
        for prefix in Set(prefixes + ["health", "df", "versions", "node ls"]) {
            let pool: CommandValue = prefix.hasPrefix("nvme-gw") ? "p" : "d"
            let reply = try monitor.ask(prefix, arguments.merging(["pool": pool]) { $1 })
            replies[prefix] = "\(reply.code) \(reply.status) \(String(buffer: reply.output))"
        }
        return replies
    }

    /// Does to a running monitor what a full sync does.
    private func sync(_ cluster: FileSystemCluster, from source: SteppedEnvironment) throws {
        var transaction = StoreTransaction()
        for prefix in cluster.monitor.member.sync.targets {
            for key in try cluster.environment.store.keys(of: prefix) { transaction.erase(prefix, key) }
            for key in try source.store.keys(of: prefix) {
                transaction.put(prefix, key, try #require(source.memory.value(of: StoreKey(prefix, key))))
            }
        }
        try cluster.environment.memory.apply(transaction)
        cluster.environment.now = source.now
        cluster.monitor.turn { cluster.monitor.reload() }
        // Avoid an election, which would write to the store.
        try cluster.monitor.answerOffline()
    }

    private func restart(on source: SteppedEnvironment) throws -> Monitor {
        let environment = SteppedEnvironment(source.memory.copy())
        environment.now = source.now
        let monitor = Monitor(
            name: "a", monmap: try MonMap.stored(in: environment.store), environment: environment)
        try monitor.load()
        try monitor.answerOffline()
        return monitor
    }

    /// - Parameter hasDiverged: whether the monitor that syncs had other contents under the same version numbers.
    @Test(arguments: [false, true])
    func `monitors that synced, restarted and ran throughout reply alike`(hasDiverged: Bool) throws {
        let (running, synced) = (
            try FileSystemCluster(release: .tentacle), try FileSystemCluster(release: .tentacle)
        )
        try play("current", on: running)
        if hasDiverged { try play("stale", on: synced) }
        // Reading fills the caches.
        let before = try replies(of: synced.monitor)
        try sync(synced, from: running.environment)
        let expected = try replies(of: running.monitor)
        #expect(expected.count > 60 && expected["health"] != before["health"])
        for (name, monitor) in [
            ("synced", synced.monitor), ("restarted", try restart(on: running.environment)),
        ] {
            for (prefix, reply) in try replies(of: monitor) {
                #expect(reply == expected[prefix], "\(name): \(prefix)")
            }
        }
    }

    @Test func `a sync replaces the OSD map and its cached messages at an unchanged epoch`() throws {
        let (running, synced) = (
            try FileSystemCluster(release: .tentacle), try FileSystemCluster(release: .tentacle)
        )
        try play("current", on: running)
        try play("stale", on: synced)
        try #require(synced.osdMaps.committed.epoch == running.osdMaps.committed.epoch)
        let expected = try running.osdMaps.publisher.buildLatestFullMap().maps
        try #require(try synced.osdMaps.publisher.buildLatestFullMap().maps != expected)
        try sync(synced, from: running.environment)
        #expect(synced.osdMaps.committed.pool(named: "current") != nil)
        #expect(synced.osdMaps.committed.pool(named: "stale") == nil)
        #expect(try synced.osdMaps.publisher.buildLatestFullMap().maps == expected)
    }

    @Test func `a subscriber receives the map that a sync has brought`() throws {
        let (running, synced) = (
            try FileSystemCluster(release: .tentacle), try FileSystemCluster(release: .tentacle)
        )
        try play("current", on: running)
        let session = try synced.server(12)
        session.subscribe(to: "mgrmap", Subscription(next: 2, isOneTime: false))
        try sync(synced, from: running.environment)
        #expect(synced.last(MMgrMap.self, to: session)?.map.activeName == "current")
    }

    @Test func `a health change that an election has discarded is proposed again`() throws {
        let (monitor, environment) = try TestEnvironment.newCluster()
        try environment.advance(by: .seconds(20))
        let health = monitor.services.health
        let committed = health.quorumChecks
        health.quorumChecks = QuorumHealth()
        monitor.turn { health.restart() }
        #expect(health.quorumChecks == committed && committed != QuorumHealth())
    }
}
