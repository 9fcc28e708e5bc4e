import CephEncoding
import CephMessages
import CephPlacement
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

/// Tests the oldest OSD map that is still needed, from which on the store keeps all maps.
@Suite struct OldMapsTests {

    private func beacon(_ world: OSDCluster, from osd: Int32, pgs: [PGID] = []) throws {
        try world.tell(
            MOSDBeacon(
                paxos: PaxosServiceHeader(version: UInt64(world.map.epoch)), pgs: pgs,
                minLastEpochClean: world.map.epoch, reportInterval: 300),
            from: world.osd(osd))
    }

    @Test func `a removed OSD no longer holds back trimming`() throws {
        let world = try OSDCluster(osds: 3)
        _ = try world.monitor.ask("osd out", ["ids": .strings(["2"])])
        for osd in 0..<3 as Range<Int32> { try beacon(world, from: osd) }
        let last = world.map.epoch
        #expect(world.monitor.services.osdMaps.history.minLastEpochClean == last)
        _ = try world.monitor.ask("osd down", ["ids": .strings(["2"])])
        _ = try world.monitor.ask(
            "osd purge-actual", ["id": .int(2), "yes_i_really_mean_it": .bool(true)])
        #expect(!world.map.exists(2))
        for osd in 0..<2 as Range<Int32> { try beacon(world, from: osd) }
        #expect(world.monitor.services.osdMaps.history.minLastEpochClean == world.map.epoch)
    }

    @Test func `an OSD that is out but runs still needs its maps`() throws {
        let world = try OSDCluster(osds: 3)
        for osd in 0..<3 as Range<Int32> { try beacon(world, from: osd) }
        let seen = world.map.epoch
        _ = try world.monitor.ask("osd out", ["ids": .strings(["2"])])
        for osd in 0..<2 as Range<Int32> { try beacon(world, from: osd) }
        #expect(world.monitor.services.osdMaps.history.minLastEpochClean == seen)
    }

    @Test func `merged PGs do not hold back trimming`() {
        var map = OSDMap()
        map.epoch = 90
        var pool = PGPool()
        pool.pgNum = 4
        map.pools[1] = pool
        var clean = LastEpochClean()
        for seed in 0..<4 as Range<UInt32> {
            #expect(clean.lowerBound(map) == 0)
            clean.report(PGID(pool: 1, seed: seed), 10 + seed, limit: 4)
        }
        #expect(clean.lowerBound(map) == 10)
        map.pools[1]?.pgNum = 2
        for seed in 0..<2 as Range<UInt32> { clean.report(PGID(pool: 1, seed: seed), 50 + seed, limit: 2) }
        #expect(clean.lowerBound(map) == 50)
        // New PGs must become clean first.
        map.pools[1]?.pgNum = 4
        #expect(clean.lowerBound(map) == 0)
        for seed in 2..<4 as Range<UInt32> { clean.report(PGID(pool: 1, seed: seed), 70, limit: 4) }
        #expect(clean.lowerBound(map) == 50)
        // A deleted pool no longer counts.
        map.pools[1] = nil
        #expect(clean.lowerBound(map) == 90)
    }
}
