import CephCluster
import CephEncoding
import CephMessages
import CephPlacement
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

/// Decisions that depend on what the manager reports about a pool.
@Suite struct PoolStatisticsTests {
    private let cluster: OSDCluster
    private var monitor: StubMonitor { cluster.monitor }

    init() throws {
        cluster = try OSDCluster(osds: 2)
        for name in ["p", "cache"] { try cluster.createPool(name) }
    }

    private func isFull(bytes: Int64, objects: Int64) throws -> Bool {
        try cluster.report(pool: 1) { ($0.numBytes, $0.numObjects) = (bytes, objects) }
        let flags = try monitor.pool("p").flags
        #expect(flags.contains(.full) == flags.contains(.fullQuota))
        return flags.contains(.full)
    }

    @Test func `a pool is full while it has reached one of its quotas`() throws {
        try monitor.run("osd pool set-quota", ["pool": "p", "field": "max_bytes", "val": "2048"])
        try monitor.run("osd pool set-quota", ["pool": "p", "field": "max_objects", "val": "10"])
        #expect(try !isFull(bytes: 2047, objects: 9))
        #expect(try isFull(bytes: 2048, objects: 9))
        #expect(try isFull(bytes: 0, objects: 10))
        #expect(try !isFull(bytes: 2047, objects: 9))
        #expect(try isFull(bytes: 0, objects: 10))
        #expect(
            monitor.loggedLines.filter { $0.hasPrefix("pool 'p'") } == [
                "pool 'p' is full (reached quota's max_bytes: 2 KiB)",
                "pool 'p' no longer out of quota; removing NO_QUOTA flag",
                "pool 'p' is full (reached quota's max_objects: 10)",
            ])
    }

    @Test func `a client gets the statistics of the pools that it names`() throws {
        try cluster.report(pool: 1) { $0.numObjects = 7 }
        let request = MGetPoolStats(fsid: monitor.monmap.fsid, pools: ["p", "cache", "none"])
        let reply = try #require(
            try cluster.tell(request, from: cluster.client()).first as? MGetPoolStatsReply)
        #expect(reply.poolStats.mapValues(\.stats.sum.numObjects) == ["p": 7])
    }

    @Test func `a pool with objects becomes a tier only by force`() throws {
        try cluster.report(pool: 2) { $0.numObjects = 1 }
        #expect(
            try monitor.ask("osd tier add-cache", ["pool": "p", "tierpool": "cache", "size": 1]).code == -39)
        #expect(try monitor.ask("osd tier add", ["pool": "p", "tierpool": "cache"]).code == -39)
        try monitor.run(
            "osd tier add", ["pool": "p", "tierpool": "cache", "force_nonempty": "--force-nonempty"])
        try cluster.createPool("other")
        #expect(
            try monitor.refusal("osd tier add", ["pool": "other", "tierpool": "cache"])
                == "tier pool 'cache' is already a tier of 'p'")
    }

    @Test func `a cache with dirty objects stays in a mode that flushes them`() throws {
        func set(_ mode: CommandValue) throws -> Int32 {
            try monitor.ask("osd tier cache-mode", ["pool": "cache", "mode": mode]).code
        }
        try monitor.run("osd tier add", ["pool": "p", "tierpool": "cache"])
        try cluster.report(pool: 2) { $0.numObjectsDirty = 1 }
        #expect(try [set("readproxy"), set("none"), set("writeback"), set("readproxy")] == [0, -16, 0, 0])
        try cluster.report(pool: 2) { $0.numObjectsDirty = 0 }
        #expect(try set("none") == 0)
    }
}
