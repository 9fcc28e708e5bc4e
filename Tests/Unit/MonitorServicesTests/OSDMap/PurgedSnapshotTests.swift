import CephEncoding
import CephMessages
import CephPlacement
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

/// The record of the snapshots that OSDs have purged.
@Suite struct PurgedSnapshotTests {
    @Test func `snapshots on both sides of a recorded range are purged in one epoch`() throws {
        let world = try OSDCluster(osds: 2)
        let service = world.monitor.services.osdMaps
        _ = try world.monitor.ask("osd pool create", ["pool": "p", "pg_num": .int(1)])
        let pool = try #require(world.map.pool(named: "p"))
        try world.tell(MRemoveSnaps(snaps: [Int32(pool): [2, 3, 4]]), from: world.osd(0))
        for snaps in [[3], [2, 4]] as [[UInt64]] {
            var purged = SnapIntervalSet()
            for snap in snaps { purged.insert(snap) }
            service.changeWithoutRequest { try service.snapshots.takePurgedSnaps([pool: purged]) }
            try world.environment.advance(by: .seconds(1))
        }
        let range = try service.snapshots.purgedRange(pool, holding: 2)
        #expect(range?.begin == 2 && range?.end == 5)
    }

    @Test func `a purge and an unused id on both sides of a recorded range are both recorded`() throws {
        let world = try OSDCluster(osds: 2)
        let service = world.monitor.services.osdMaps
        _ = try world.monitor.ask("osd pool create", ["pool": "p", "pg_num": .int(1)])
        try world.tell(MRemoveSnaps(snaps: [1: [2, 3]]), from: world.osd(0))
        for snap: UInt64 in [3, 2] {
            var purged = SnapIntervalSet()
            purged.insert(snap)
            if snap == 2 { service.snapshots.noteUnused(4, in: 1) }
            service.changeWithoutRequest { try service.snapshots.takePurgedSnaps([1: purged]) }
            try world.environment.advance(by: .seconds(1))
        }
        let range = try service.snapshots.purgedRange(1, holding: 2)
        #expect(range?.begin == 2 && range?.end == 5)
    }

    @Test func `snapshots that were never removed, or are purged already, make no epoch`() throws {
        let world = try OSDCluster(osds: 2, settings: ["mon_max_snap_prune_per_epoch": "1"])
        let service = world.monitor.services.osdMaps
        try world.createPool("p", pgs: 1)
        try world.tell(MRemoveSnaps(snaps: [1: [2, 4]]), from: world.osd(0))
        func purge(_ snaps: [UInt64]) throws -> [UInt64] {
            var purged = SnapIntervalSet()
            for snap in snaps { purged.insert(snap) }
            let epoch = world.map.epoch
            service.changeWithoutRequest { try service.snapshots.takePurgedSnaps([1: purged]) }
            try world.environment.advance(by: .seconds(2))
            return world.map.epoch == epoch ? [] : world.map.newPurgedSnaps[1]?.intervals.map(\.start) ?? [0]
        }
        #expect(try [purge([7]), purge([2, 4]), purge([2]), purge([4])] == [[], [2], [], [4]])
    }
}
