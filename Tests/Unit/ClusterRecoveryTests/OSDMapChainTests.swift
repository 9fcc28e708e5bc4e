import CephCommon
import CephEncoding
import CephPlacement
import MonitorStore
import TestSupport
import Testing

@testable import ClusterRecovery
@testable import StoreCheck

/// The epochs of a new store, if the sources lack some incrementals or full maps.
@Suite struct OSDMapChainTests {
    private let store: StoreSource
    private let newest: OSDMap
    private let previous: OSDMap

    init() throws {
        store = try StoreSource(name: "a", SnapshotStore(path: "\(Fixtures.directory)/stores/small/store.db"))
        newest = try #require(store.newestOSDMap)
        previous = try #require(OSDMapSource.fullMap(UInt64(newest.epoch) - 1, store))
    }

    private func mapsOfFixture(without missing: [String]) throws -> MemoryStore {
        var transaction = StoreTransaction()
        for name in store.keys(of: StorePrefix.osdMap) where !missing.contains(name) {
            let value = try #require(store.value(of: StoreKey(StorePrefix.osdMap, name)))
            transaction.put(StorePrefix.osdMap, name, value)
        }
        let maps = MemoryStore()
        try maps.apply(transaction)
        return maps
    }

    /// The fixture's maps as they are collected from an OSD.
    /// - Parameter stray: a map of another history, which replaces that of its epoch.
    private func collected(without missing: [String], stray: OSDMap? = nil) throws -> StoreSource {
        let maps = try mapsOfFixture(without: missing)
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
        let maps = try #require(OSDMapSource([collected(without: ["11", "12", "20"])]))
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

    @Test func `pruned full maps are rebuilt from the incrementals`() throws {
        let pruned = try collected(without: ["full_1", "full_11", "full_12", "full_14"])
        let written = MemoryStore()
        try #require(OSDMapSource([pruned])).write { try written.apply($0) }
        #expect(try StoreSource(name: "new", written).version(.firstCommitted(StorePrefix.osdMap)) == 2)
        for epoch in 2...UInt64(newest.epoch) {
            let key = StoreKey.full(StorePrefix.osdMap, epoch)
            #expect(written.value(of: key) == store.value(of: key))
        }
    }

    /// A recovery from the newest map alone, in which osd.1 and osd.2 have stopped at e14. Only osd.1 is read.
    /// - Parameter lastBoot: the epoch in which they were last marked up.
    private func rescueWithOldOSDs(isTrimmed: Bool = false, areUp: Bool = false, lastBoot: UInt32 = 12) throws
        -> Rescue
    {
        var map = newest
        for osd in 1...2 {
            if areUp { map.osdStates[osd].insert(.up) }
            map.osdInfos[osd].upFrom = lastBoot
            map.osdInfos[osd].upThru = 13
            map.osdInfos[osd].downAt = areUp ? 0 : max(15, lastBoot + 1)
        }
        var content = map.standaloneEpoch
        if isTrimmed { content.put(.firstCommitted(StorePrefix.osdMap), version: 1) }
        let maps = MemoryStore()
        try maps.apply(content)
        var inputs = Rescue.Inputs()
        inputs.maps = [try StoreSource(name: "maps", maps)]
        inputs.seen = [
            SeenMap(osd: 0, map: map), SeenMap(osd: 1, map: try #require(OSDMapSource.fullMap(14, store))),
        ]
        inputs.members = [("a", "10.0.0.1")]
        return try Rescue(inputs)
    }

    @Test func `an OSD that would skip lost epochs is kept out, and the plan reports no split`() throws {
        let rescue = try rescueWithOldOSDs()
        #expect(rescue.keptOutOSDs == [1, 2])
        #expect(rescue.unreadOSDs == [])
        #expect(rescue.losses.contains { $0.meaning.hasPrefix("osd.1, osd.2 may have been down") })
        #expect(!rescue.losses.contains { $0.what.contains("other side") })
    }

    @Test(arguments: [true, false])
    func `a boot does not prove that an OSD has the maps`(areUp: Bool) throws {
        let rescue = try rescueWithOldOSDs(areUp: areUp, lastBoot: 19)
        #expect(rescue.keptOutOSDs == [1, 2])
        #expect(rescue.losses.contains { $0.commands == ["ceph osd down 1 2"] } == areUp)
    }

    @Test func `an OSD that has run throughout may skip lost epochs`() throws {
        #expect(try rescueWithOldOSDs(areUp: true).keptOutOSDs == [])
    }

    @Test func `an OSD may skip the epochs that the monitors have trimmed`() throws {
        #expect(try rescueWithOldOSDs(isTrimmed: true).keptOutOSDs == [])
    }

    @Test func `a repair does not pass off lost epochs as trimmed`() throws {
        var content = newest.standaloneEpoch
        content.put(.firstCommitted(StorePrefix.osdMap), version: 1)
        content.put(.lastCommitted(StorePrefix.osdMap), version: UInt64(newest.epoch))
        let damaged = MemoryStore()
        try damaged.apply(content)
        let findings = try StoreChecker.check(damaged).findings
        let finding = try #require(findings.first { $0.location == "osdmap/first_committed" })
        #expect(finding.remedies.isEmpty)
    }

    @Test func `a lost counter is repaired to the oldest stored epoch, also across a gap`() throws {
        let damaged = try mapsOfFixture(without: ["first_committed", "7", "8", "9"])
        let findings = try StoreChecker.check(damaged).findings
        let finding = try #require(findings.first { $0.location == "osdmap/first_committed" })
        #expect(finding.remedy == .put(.firstCommitted(StorePrefix.osdMap), number: 1))
    }

    @Test func `the epochs from before a change of sides are left out`() throws {
        let maps = try collected(without: ["20"], stray: strayWithSnapshot())
        #expect(try !newest.continues(strayWithSnapshot(), stored: maps.value(of:)))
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
        let maps = try collected(without: ["20"], stray: stray)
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
