import CephEncoding
import CephPlacement
import Testing

@Suite struct CleanTempsTests {
    /// Ceph keeps it, so that the role stays where it is when the first OSD returns.
    @Test(arguments: [true, false])
    func `A primary_temp for the up primary is kept only while the PG's first OSD is down`(
        isFirstUp: Bool
    ) throws {
        var map = try MapStore.fixtures[0].last()
        (map.pgTemp, map.primaryTemp, map.osdPrimaryAffinities) = ([:], [:], [])
        let pool = try #require(map.pools.keys.first { map.pools[$0]?.canShiftOSDs == true })
        let pg = PGID(pool: pool, seed: 0)
        map.pgUpmap[pg] = [0, 1]
        map.pgUpmapItems = [:]
        for osd in 0...1 {
            map.osdWeights[osd] = 0x10000
            map.osdStates[osd].insert(.up)
        }
        if !isFirstUp { map.osdStates[0].remove(.up) }
        let primary: Int32 = isFirstUp ? 0 : 1
        try #require(map.placement(of: pg).upPrimary == primary)
        map.primaryTemp[pg] = primary
        var incremental = OSDMap.Incremental()
        incremental.cleanTemporaries(old: map, next: map)
        #expect(incremental.newPrimaryTemp[pg] == (isFirstUp ? -1 : nil))
    }
}
