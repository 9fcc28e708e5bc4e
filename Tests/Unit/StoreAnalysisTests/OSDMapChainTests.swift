import CephEncoding
import CephPlacement
import CephTypes
import MonitorStore
import TestSupport
import Testing

@testable import StoreAnalysis

/// The epochs of a new store, if OSDs have received some of them only as full maps.
@Suite struct OSDMapChainTests {
    private let store: StoreSource
    private let newest: OSDMap
    private let previous: OSDMap

    init() throws {
        store = try StoreSource(name: "a", SnapshotStore(path: "\(Fixtures.directory)/stores/small/store.db"))
        newest = try #require(store.newestOSDMap)
        previous = try #require(OSDMapSource.fullMap(UInt64(newest.epoch) - 1, store))
    }

    /// The fixture's maps as they are collected from an OSD.
    /// - Parameter stray: a map of another history, which replaces that of its epoch.
    private func collected(withoutIncrementals missing: [UInt32], stray: OSDMap? = nil) throws -> StoreSource
    {
        let maps = MemoryStore()
        var transaction = StoreTransaction()
        for name in store.keys(of: StorePrefix.osdMap) where !missing.contains(where: { "\($0)" == name }) {
            let value = try #require(store.value(of: StoreKey(StorePrefix.osdMap, name)))
            transaction.put(StorePrefix.osdMap, name, value)
        }
        try maps.apply(transaction)
        if let stray { try maps.apply(stray.standaloneEpoch) }
        return try StoreSource(name: "maps", maps)
    }

    /// The last but one epoch of a history in which a pool got a snapshot.
    private func strayWithSnapshot() throws -> OSDMap {
        var stray = previous
        let pool = try #require(stray.pools.keys.first)
        stray.pools[pool]?.snapSeq += 1
        stray.pools[pool]?.lastChange = stray.epoch
        return stray
    }

    @Test func `an epoch without an incremental is kept, and so are the earlier epochs`() throws {
        let maps = try #require(OSDMapSource([collected(withoutIncrementals: [11, 12, newest.epoch])]))
        let written = MemoryStore()
        try maps.write { try written.apply($0) }
        let new = try StoreSource(name: "new", written)
        #expect(new.versions(of: StorePrefix.osdMap) == store.versions(of: StorePrefix.osdMap))
        var map = OSDMap()
        for epoch in 1...UInt64(newest.epoch) {
            let change = try #require(
                new.record(StoreKey(StorePrefix.osdMap, "\(epoch)"), as: OSDMap.Incremental.self))
            let next = try #require(OSDMapRebuild.apply(change, to: map))
            #expect(next.bytes == store.value(of: .full(StorePrefix.osdMap, epoch)))
            map = next.map
        }
    }

    @Test func `the plan names an OSD that would skip epochs`() throws {
        let maps = MemoryStore()
        try maps.apply(newest.standaloneEpoch)
        let old = try #require(OSDMapSource.fullMap(UInt64(previous.epoch) - 1, store))
        var inputs = Rescue.Inputs()
        inputs.maps = [try StoreSource(name: "maps", maps)]
        inputs.seen = [newest, previous, old].enumerated().map { SeenMap(osd: Int32($0), map: $1) }
        inputs.members = [("a", "10.0.0.1")]
        let losses = try Rescue(inputs).losses.map(\.what)
        #expect(losses.contains("the osdmaps before e20, which osd.2 would need to catch up"))
    }

    @Test func `the epochs from before a change of sides are left out`() throws {
        let maps = try collected(withoutIncrementals: [newest.epoch], stray: strayWithSnapshot())
        #expect(maps.changesOfSide == [UInt64(newest.epoch)])
        #expect(OSDMapSource([maps])?.first == UInt64(newest.epoch))
    }

    @Test func `a standalone epoch does not continue the epochs of another history`() throws {
        let (earlier, later) = (MemoryStore(), MemoryStore())
        try earlier.apply(strayWithSnapshot().standaloneEpoch)
        try later.apply(newest.standaloneEpoch)
        let sources = try [earlier, later].map { try StoreSource(name: "maps", $0) }
        #expect(OSDMapSource(sources)?.first == UInt64(newest.epoch))
    }

    @Test func `an incremental of another store decides which epoch comes before a gap`() throws {
        var stray = previous
        stray.modified = newest.modified
        let maps = try collected(withoutIncrementals: [newest.epoch], stray: stray)
        #expect(OSDMapSource([maps, store])?.map(previous.epoch)?.modified == previous.modified)
    }

    @Test func `a change that a later map lacks shows a split`() throws {
        let pool = try #require(newest.pools.first { $0.value.lastChange < previous.epoch }).key
        let changes: [(inout OSDMap) -> Void] = [
            { $0.pools[pool]?.lastChange = $0.epoch },
            { $0.pools[pool]?.snapSeq += 1 },
            { $0.pools[pool] = nil },
            { $0.osdInfos[1].downAt = $0.epoch },
            { $0.crushVersion = newest.crushVersion + 1 },
        ]
        for (index, change) in changes.enumerated() {
            var stray = previous
            change(&stray)
            #expect(!newest.continues(stray) { _ in nil }, "change \(index)")
        }
    }

    @Test func `two snapshots with the same id show a split`() throws {
        var (stray, later) = (previous, newest)
        let pool = try #require(stray.pools.keys.first)
        stray.pools[pool]?.snaps[9] = PoolSnapInfo(snapID: 9, stamp: previous.modified, name: "daily")
        later.pools[pool]?.snaps[9] = PoolSnapInfo(snapID: 9, stamp: newest.modified, name: "daily")
        stray.pools[pool]?.snapSeq = 9
        later.pools[pool]?.snapSeq = 9
        later.pools[pool]?.lastChange = later.epoch
        #expect(!later.continues(stray) { _ in nil })
    }

    @Test func `the list of what a side has names snapshots`() throws {
        let stray = StoreInventory(nil, map: try strayWithSnapshot())
        let items = stray.items(notIn: StoreInventory(nil, map: previous))
        #expect(items.count == 1 && items[0].contains("newer snapshots of pool"))
    }

    @Test(arguments: ["pacific-rich", "reef-rich", "tentacle-rich"])
    func `every map that Ceph has made continues all earlier maps`(name: String) throws {
        let cluster = try RecordedCluster(name)
        defer { withExtendedLifetime(cluster) {} }
        let source = try StoreSource(name: name, SnapshotStore(path: "\(cluster.store)/store.db"))
        let maps = source.versions(of: StorePrefix.osdMap).compactMap { OSDMapSource.fullMap($0, source) }
        try #require(maps.count > 5)
        for later in maps {
            for earlier in maps where earlier.epoch < later.epoch {
                #expect(later.continues(earlier) { _ in nil }, "e\(earlier.epoch) and e\(later.epoch)")
            }
        }
    }
}
