import CephEncoding
import CephPlacement
import MonitorStore
import TestSupport
import Testing

@testable import StoreAnalysis

/// A split in which the chosen store has made one epoch, and osd.1 has followed another history from the same map.
@Suite struct DivergedMapsTests {
    private let store: StoreSource
    private let beforeSplit: OSDMap
    private let pool: Int64
    private var rival: OSDMap

    init() throws {
        store = try StoreSource(name: "a", SnapshotStore(path: "\(Fixtures.directory)/stores/small/store.db"))
        let newest = try #require(store.newestOSDMap)
        beforeSplit = try #require(OSDMapSource.fullMap(UInt64(newest.epoch) - 1, store))
        pool = try #require(beforeSplit.pools.keys.first)
        rival = beforeSplit
        rival.epoch = newest.epoch
        rival.modified = UTime(seconds: newest.modified.seconds + 60)
    }

    private func rescue(osd0: OSDMap) throws -> Rescue {
        var inputs = Rescue.Inputs()
        inputs.old = [store]
        inputs.seen = [SeenMap(osd: 0, map: osd0), SeenMap(osd: 1, map: rival)]
        inputs.members = [("a", nil)]
        try inputs.chooseSide(named: ["a"])
        return try Rescue(inputs)
    }

    @Test mutating func `no snapshot id of the other side is issued again`() throws {
        rival.pools[pool]?.snapSeq = 1000
        let rescue = try rescue(osd0: #require(store.newestOSDMap))
        #expect(rescue.osdMaps.diverged?.base.modified == store.newestOSDMap?.modified)
        #expect(rescue.osdMap.pools[pool]?.snapSeq == 1000)
        #expect(rescue.osdMap.pools[pool]?.snapEpoch == rescue.osdMap.epoch)
    }

    @Test mutating func `a pool keeps the PGs that the other side has split`() throws {
        rival.pools[pool]?.pgNum = 4096
        let rescue = try rescue(osd0: beforeSplit)
        #expect(rescue.losses.contains { $0.what.hasPrefix("the lower pg_num of") })
        let joined = rescue.osdMap.pools[pool]
        #expect(joined?.pgNum == 4096)
        #expect(joined?.pgNumPending == 4096)
    }

    @Test func `the chosen side's map is continued, even if its only OSD is on both sides`() throws {
        #expect(try rescue(osd0: beforeSplit).osdMaps.diverged?.base.modified == store.newestOSDMap?.modified)
    }

    @Test func `after a split, an OSD that is down on both sides must be read too`() throws {
        var chosen = rival
        chosen.modified = UTime(seconds: rival.modified.seconds + 60)
        var inputs = Rescue.Inputs()
        inputs.members = [("a", "10.0.0.1")]
        inputs.old = [try Self.source("a", withAllDown: chosen)]
        #expect(try Rescue(inputs).unreadOSDs == [])
        inputs.leftOut = [try Self.source("b", withAllDown: rival)]
        #expect(try Rescue(inputs).unreadOSDs.contains(0))
    }

    private static func source(_ name: String, withAllDown map: OSDMap) throws -> StoreSource {
        var map = map
        for osd in map.osdStates.indices { map.osdStates[osd].remove(.up) }
        map.crc = nil
        let store = MemoryStore()
        try store.apply(map.standaloneEpoch)
        return try StoreSource(name: name, store)
    }
}
