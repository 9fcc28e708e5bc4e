import CephCommon
import CephEncoding
import CephPlacement
import Testing

@testable import ClusterPlan

final class MovementTests {
    private var cluster: ModelCluster
    private let pgBytes = Double(ModelCluster.pgBytes)

    init() throws { cluster = try ModelCluster() }

    @Test func `one more replica copies the whole pool once`() throws {
        let report = try cluster.plan("osd pool set copies size 4")
        let pool = try #require(report.movement(of: "copies"))
        #expect((pool.pgs, pool.size.objects, pool.size.bytes) == (16, 16 * 256, 16 * pgBytes))
        #expect(report.movement(of: "shards") == nil)
        #expect(report.result == .noRisk)
    }

    @Test func `swapping two OSDs moves two shards of an erasure-coded PG, and nothing of a replicated one`()
        throws
    {
        let commands = [Int64(1), 2].map { pool in
            let up = cluster.upSets(ofPool: pool)[0]
            return "osd pg-upmap \(pool).0 \(up[1]) \(up[0]) \(up[2])"
        }
        let report = try cluster.plan(commands[0], commands[1])
        #expect(report.movement?.remaps.map(\.pg.description) == ["1.0", "2.0"])
        #expect(report.movement?.pools.map(\.name) == ["shards"])
        #expect(report.movement?.size.bytes == pgBytes)
    }

    @Test func `an OSD that is marked out loses what it holds, and the others gain as much`() throws {
        let movement = try #require(try cluster.plan("osd out 3").movement)
        let space = try #require(movement.osds[3].space)
        #expect(space.before > 0 && space.after == 0)
        #expect(movement.osds.reduce(0) { $0 + $1.netGain } == 0)
        #expect(movement.osds.reduce(0) { $0 + $1.sums.gained } == movement.size.bytes)
    }

    @Test func `each PG counts with its own size`() throws {
        cluster.adjust = { pg, stat in stat.stats.sum.numBytes = Int64(pg.seed) * 1000 }
        let up = cluster.upSets(ofPool: 1)[7]
        let report = try cluster.plan("osd pg-upmap-items 1.7 \(up[0]) \(up[0] ^ 1)")
        #expect(report.movement?.size.bytes == 7000)
    }

    @Test(arguments: [(32, 0.5), (24, 0.5), (8, 1)])
    func `a change of pg_num shows the end state, with each piece's share of its PG`(
        count: Int, share: Double
    ) throws {
        let report = try cluster.plan("osd pool set copies pg_num \(count)")
        var end = cluster.map
        (end.pools[1]!.pgNum, end.pools[1]!.pgpNum) = (UInt32(count), UInt32(count))
        let copies = (0..<UInt32(max(count, 16))).map { PGID(pool: 1, seed: $0) }.reduce(0) { sum, pg in
            sum + Set(end.placement(of: pg).up).subtracting(cluster.map.placement(of: pg).up).count
        }
        let pool = try #require(report.movement(of: "copies"))
        #expect(copies > 0 && pool.size.bytes == Double(copies) * share * pgBytes)
        #expect(pool.pgNum == (16, UInt32(count)))
        #expect(report.movement?.osds.reduce(0) { $0 + $1.sums.pgsAfter } == 3 * (count + 16))
    }

    @Test(arguments: 1...20 as ClosedRange<UInt32>)
    func `the shares of a pool's PGs match the hash slots that they own`(count: UInt32) {
        var pool = PGPool()
        pool.pgNum = count
        let owners = (0..<32).map { pool.actualPG(PGID(pool: 1, seed: $0)).seed }
        for seed in 0..<count { #expect(pool.share(of: seed) == Double(owners.count { $0 == seed }) / 32) }
    }

    @Test func `a merge removes the upmaps of both PGs`() throws {
        for seed in [UInt32(3), 7, 15] { cluster.map.pgUpmapItems[PGID(pool: 1, seed: seed)] = [Pair(0, 1)] }
        cluster.map.pools[1]?.pgNumTarget = 15
        #expect(cluster.map.withTargetPGCounts.pgUpmapItems.keys.map(\.seed) == [3])
    }

    @Test func `pending backfill is not charged to the plan, and cancelling it moves nothing`() throws {
        let up = cluster.upSets(ofPool: 1)[0]
        cluster.map.pgTemp[PGID(pool: 1, seed: 0)] = [up[0], up[1], up[2] ^ 1]
        let unrelated = try cluster.plan("osd pool set copies scrub_priority 3")
        #expect(unrelated.movement?.size.bytes == 0)
        #expect(unrelated.movement?.osds[Int(up[2])].sums.pending == pgBytes)
        let cancelled = try cluster.plan("osd pg-upmap-items 1.0 \(up[2]) \(up[2] ^ 1)")
        #expect(cancelled.movement?.remaps.count == 1 && cancelled.movement?.size.bytes == 0)
    }

    @Test func `a PG for which CRUSH finds no OSD moves from the OSDs of its last report`() throws {
        let up = cluster.upSets(ofPool: 1)
        cluster.map.pools[1]?.crushRule = 9
        cluster.adjust = { pg, stat in
            if pg.pool == 1 { stat.acting = up[Int(pg.seed)].prefix(2) + [up[Int(pg.seed)][2] ^ 1] }
        }
        #expect(try cluster.plan("osd pool set copies crush_rule hosts").movement?.size.bytes == 16 * pgBytes)
    }

    @Test func `without PG statistics the sizes are estimated, and the report says so`() throws {
        let exact = try cluster.plan("osd out 3")
        cluster.basis = .poolTotals
        let estimate = try cluster.plan("osd out 3")
        #expect(estimate.movement?.size.bytes == exact.movement?.size.bytes)
        #expect(estimate.movement?.osds.map(\.fill?.after) == exact.movement?.osds.map(\.fill?.after))
        #expect(estimate.rendered(as: .text).contains("(estimated)"))
        #expect(!exact.rendered(as: .text).contains("estimated"))
    }

    @Test func `unknown sizes are not shown as zero`() throws {
        cluster.basis = .unknown
        let report = try cluster.plan("osd out 3")
        #expect(report.rendered(as: .structured(.json)).contains(#""objects":null,"bytes":null"#))
        #expect(!report.rendered(as: .text).contains("0 B"))
        #expect(report.notes.contains { $0.contains("sizes are unknown") })
    }

    @Test func `a map with billions of PGs is rejected at once`() throws {
        var map = cluster.map
        map.pools[1]?.pgNumTarget = .max
        let usage = ClusterUsage(of: cluster.map, statistics: nil, digest: PGMapDigest())
        #expect(throws: PlanError.self) { try PlacementComparison(from: cluster.map, to: map, usage) }
    }
}
