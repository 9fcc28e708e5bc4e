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
        rival.pools[id]?.createTime = UTime(seconds: 1_700_000_000)
        rival.poolNames[id] = "theirs"
        self.rival = rival
    }

    @Test func `a pool with the id of a kept one is named once, with its creation time`() {
        let clashes = PoolClash.all(in: kept, among: [kept, rival, rival])
        #expect(clashes.map(\.dropped) == ["theirs"])
        #expect(clashes.first?.step.contains("grep -cF '2023-11-14T22:13:20.000000+0000'") == true)
    }

    @Test func `a renamed pool is no clash`() {
        var renamed = kept
        renamed.poolNames = rival.poolNames
        #expect(PoolClash.all(in: kept, among: [renamed]) == [])
    }
}
