import CephEncoding
import CephMessages
import CephPlacement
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
            #expect(try service.snapshots.takePurgedSnaps([pool: purged]))
            service.proposeNow()
            try world.environment.advance(by: .seconds(1))
        }
        let range = try service.snapshots.purgedRange(pool, holding: 2)
        #expect(range?.begin == 2 && range?.end == 5)
    }
}
