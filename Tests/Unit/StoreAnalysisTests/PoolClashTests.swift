import CephEncoding
import CephPlacement
import MonitorStore
import TestSupport
import Testing

@testable import StoreAnalysis

@Suite struct PoolClashTests {
    private let kept: OSDMap
    /// The same map, but another history has created its first pool.
    private let rival: OSDMap

    init() throws {
        let store = try SnapshotStore(path: "\(Fixtures.directory)/stores/small/store.db")
        kept = try #require(StoreProfile(store).osdMap)
        let id = try #require(kept.pools.keys.first)
        var rival = kept
        rival.pools[id]?.createTime = .zero
        rival.poolNames[id] = "theirs"
        self.rival = rival
    }

    private func seen(rivalOn holders: [Int32]) -> [SeenMap] {
        kept.osdNumbers.map { SeenMap(osd: $0, map: holders.contains($0) ? rival : kept) }
    }

    @Test func `only the OSDs that have the lost pool are told to remove its PGs`() throws {
        let clashes = PoolClash.all(in: kept, stored: [kept], seen: seen(rivalOn: [0]))
        #expect(clashes.map(\.dropped) == ["theirs"])
        #expect(clashes.first?.step?.contains("On osd.0, list") == true)
    }

    @Test func `a store of the other side shows a clash on OSDs that were not read`() {
        let clashes = PoolClash.all(in: kept, stored: [kept, rival], seen: [])
        #expect(clashes.first?.step?.contains("On each OSD that was not read") == true)
    }

    @Test func `a lost pool that no OSD has needs no step`() {
        let clashes = PoolClash.all(in: kept, stored: [kept, rival], seen: seen(rivalOn: []))
        #expect(clashes.map(\.step) == [nil])
    }
}
