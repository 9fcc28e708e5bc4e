import CephEncoding
import CephPlacement
import SeededRandom
import Testing

@testable import ClusterPlan

@Suite struct MovementTrackerTests {
    @Test func `a line that changes one upmap maps only its PG`() throws {
        let cluster = try ModelCluster()
        let lines = cluster.upSets(ofPool: 1).enumerated().map { seed, up in
            "osd pg-upmap-items 1.\(String(seed, radix: 16)) \(up[0]) \(up[0] ^ 1)"
        }
        let report = try cluster.plan(lines.joined(separator: "\n"))
        #expect(report.movement?.pgs == 16)
        // The first line maps all 32 PGs. Each other line maps its PG without and with the change.
        #expect(report.mappedPGs == 32 + 15 * 2)
    }

    /// The PG counts are those of the first pool now, and with the plan.
    @Test(arguments: [(16, 16), (16, 11), (11, 27)] as [(UInt32, UInt32)])
    func `tracking each step gives the same movement as mapping all PGs`(now: UInt32, planned: UInt32) throws
    {
        var cluster = try ModelCluster()
        cluster.adjust = { pg, stat in stat.stats.sum.numBytes = 1001 * Int64(pg.seed + 1) }
        cluster.map.pools[1]?.setAllPGCounts(now)
        let usage = ClusterUsage(
            of: cluster.map, statistics: try cluster.source().statistics, digest: PGMapDigest())
        var tracker = MovementTracker(from: cluster.map, usage)
        var map = cluster.map
        map.pools[1]?.setAllPGCounts(planned)
        var random = SeededRandom(seed: 1)
        for step in 0..<200 {
            map.epoch += 1
            let pg = PGID(pool: .random(in: 1...2, using: &random), seed: .random(in: 0..<20, using: &random))
            let osds = Array((Int32(0)..<8).shuffled(using: &random).prefix(3))
            switch step % 50 == 49 ? -1 : Int.random(in: 0..<4, using: &random) {
            case -1: map.osdStates[Int(osds[0])].formSymmetricDifference(.up)
            case 0: map.pgUpmap[pg] = osds
            case 1: map.pgUpmap[pg] = nil
            case 2: map.pgUpmapItems[pg] = [Pair(osds[0], osds[1])]
            default: map.pgUpmapItems[pg] = nil
            }
            var fresh = MovementTracker(from: cluster.map, usage)
            #expect(try tracker.movement(to: map).facts == fresh.movement(to: map).facts, "step \(step)")
        }
        #expect(tracker.mappedPGs < 200 * 4)
    }
}

extension PGPool {
    fileprivate mutating func setAllPGCounts(_ count: UInt32) {
        for field in [\PGPool.pgNum, \.pgpNum, \.pgNumTarget, \.pgpNumTarget, \.pgNumPending] {
            self[keyPath: field] = count
        }
    }
}

extension Movement {
    fileprivate var facts: [String] {
        osds.map { "\($0.sums)" } + remaps.map { "\($0)" }
            + pools.map { "\($0.id) \($0.pgs) \(Int(($0.size.bytes * 8).rounded()))" }
            + problems.map { "\($0.key) \($0.value.sorted())" }.sorted() + ["\(undersizedPGs)"] + notes
    }
}
