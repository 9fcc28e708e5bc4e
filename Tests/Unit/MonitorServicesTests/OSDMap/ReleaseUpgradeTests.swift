import CephCluster
import CephEncoding
import CephMessages
import CephPlacement
import MonitorStore
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

@Suite struct ReleaseUpgradeTests {
    private let cluster: OSDCluster
    private var monitor: StubMonitor { cluster.monitor }

    init() throws {
        cluster = try OSDCluster(osds: 2)
        for name in ["p", "q"] { try cluster.createPool(name, pgs: 1) }
    }

    @Test func `requiring Nautilus makes blocklist entries match every protocol`() throws {
        let address = try #require(EntityAddress("v1:10.0.0.1:0/5"))
        try monitor.editOSDMap { $0.draft.requireOSDs(.mimic) }
        try monitor.run("osd blocklist", ["blocklistop": "add", "addr": "v1:10.0.0.1:0/5"])
        #expect(!cluster.map.blocklist.contains(address.with(kind: .any)))
        try monitor.run("osd require-osd-release", ["release": "nautilus"])
        #expect(cluster.map.blocklist.count == 1)
        #expect(cluster.map.blocklist.contains(address.with(kind: .any)))
    }

    @Test func `requiring Octopus replaces the cache modes and snapshot records that it no longer has`()
        throws
    {
        let store = cluster.environment.memory
        let oldRecords = ["removed_snap_1_2", "removed_epoch_1_2"].map { StoreKey(SnapKey.prefix, $0) }
        try monitor.editOSDMap {
            $0.draft.requireOSDs(.nautilus)
            $0.withPool(1) { $0.cacheMode = PGPool.CacheMode.forward.rawValue }
            $0.withPool(2) { $0.cacheMode = PGPool.CacheMode.readforward.rawValue }
        }
        try cluster.tell(MRemoveSnaps(snaps: [1: [2]]), from: cluster.osd(0))
        #expect(try monitor.pool("p").removedSnaps.contains(2))
        var transaction = StoreTransaction()
        for key in oldRecords { transaction.put(key, version: 1) }
        let purged = SnapRange(begin: 5, end: 7, epoch: 1)
        transaction.put(
            SnapKey.prefix, SnapKey.purgedSnap(pool: 1, last: 6).description, CephEncoder.encode(purged))
        try store.apply(transaction)

        try monitor.run("osd require-osd-release", ["release": "octopus"])
        #expect(
            cluster.map.pools.values.map { PGPool.CacheMode(rawValue: $0.cacheMode) } == [.proxy, .readproxy])
        #expect(try monitor.pool("p").removedSnaps.isEmpty)
        #expect(oldRecords.allSatisfy { store.value(of: $0) == nil })
        let key = StoreKey(SnapKey.prefix, SnapKey.purgedEpoch(cluster.map.epoch - 1).description)
        let combined = try CephDecoder.decode(
            CephMap<Int64, SnapIntervalSet>.self, from: try #require(store.value(of: key)))
        #expect(combined[1]?.intervals.map { [$0.start, $0.length] } == [[5, 2]])
    }

    @Test func `a debug option starts a cluster one release lower`() throws {
        let cluster = try OSDCluster(
            osds: 0, settings: ["mon_debug_no_require_tentacle": "true"], release: .tentacle)
        #expect(cluster.map.requireOSDRelease == .squid)
    }
}
