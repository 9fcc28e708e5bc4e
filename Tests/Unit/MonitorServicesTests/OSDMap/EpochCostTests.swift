import CephCommon
import CephEncoding
import CephMessages
import CephPlacement
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

/// The number and size of epochs, and the PGs that are mapped for each, must not grow with the load.
@Suite struct EpochCostTests {
    private let world: OSDCluster

    init() throws {
        world = try OSDCluster(osds: 3)
        try #require(try world.monitor.ask("osd pool create", ["pool": "p", "pg_num": .int(128)]).code == 0)
    }

    private func requestTemporary(_ number: Int, wait: Duration) throws {
        let temporary: CephMap<PGID, [Int32]> = [PGID(pool: 1, seed: UInt32(number % 128)): [0]]
        try world.tell(
            MOSDPGTemp(mapEpoch: world.map.epoch, pgTemp: temporary, forced: true), from: world.osd(0),
            wait: wait)
    }

    @Test(arguments: [5, 50])
    func `sustained changes share epochs, and a failure does not wait for them`(perSecond: Int) throws {
        // Use up the burst.
        for number in 0..<40 { try requestTemporary(number, wait: .milliseconds(50)) }
        let first = world.map.epoch
        for number in 0...perSecond * 10 { try requestTemporary(number, wait: .seconds(1) / perSecond) }
        #expect((10...17).contains(world.map.epoch - first))
        try world.tell(
            world.failure(of: 2, for: 0, [.failed, .immediate]), from: world.osd(0), wait: .milliseconds(10))
        #expect(world.map.isDown(2))
    }

    @Test func `the incremental for a failure names no PG without a pg_temp`() throws {
        try #require(try world.monitor.ask("osd down", ["ids": .strings(["2"])]).code == 0)
        let stored = try #require(
            try world.monitor.services.osdMaps.value(UInt64(world.map.epoch)))
        #expect(try OSDMap.Incremental.decode(from: stored).newPGTemp.isEmpty)
    }

    @Test(arguments: [10, 100])
    func `a snapshot causes no check of other PGs, and a new weight does`(count: Int) throws {
        var map = world.map
        for seed in 0..<count {
            let pg = PGID(pool: 1, seed: UInt32(seed))
            (map.pgTemp[pg], map.pgUpmap[pg]) = ([0], [1, 2])
        }
        var change = OSDMap.Incremental(epoch: map.epoch + 1, fsid: map.fsid)
        func checked() throws -> [Int] {
            let scope = OverrideScope(of: change, on: map)
            var next = map
            try next.apply(change)
            return [scope.temporaries(of: next).pgTemp.count, scope.upmaps(of: next).pgUpmap.count]
        }
        change.withPool(1, of: map) { $0.snapSeq += 1 }
        change.newPGUpmap[PGID(pool: 1, seed: 0)] = [2, 1]
        #expect(try checked() == [1, 1])
        change.newWeight[1] = OSDWeight.out
        #expect(try checked() == [count, count])
    }
}
