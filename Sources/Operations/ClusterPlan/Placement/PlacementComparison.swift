import CephEncoding
import CephPlacement
import Dispatch
import FoundationEssentials
import Synchronization

/// Maps every PG with and without a plan, on all cores.
struct PlacementComparison: Sendable {
    /// The cluster's map. Its acting sets say where the data is.
    let current: OSDMap
    /// The end states without and with the plan.
    let before: OSDMap
    let after: OSDMap
    let usage: ClusterUsage

    /// The limit on a map's PGs, which bounds the time and memory that a corrupt map can take.
    private static let pgLimit = 1 << 24

    init(from current: OSDMap, to planned: OSDMap, _ usage: ClusterUsage) throws(PlanError) {
        for map in [current, planned] {
            let count = map.pools.reduce(0) { $0 + Int(max($1.value.pgNum, $1.value.pgNumTarget)) }
            guard count <= Self.pgLimit else {
                throw PlanError("the OSD map has \(count) PGs; at most \(Self.pgLimit) can be compared")
            }
        }
        (self.current, self.usage) = (current, usage)
        (before, after) = (current.withTargetPGCounts, planned.withTargetPGCounts)
    }

    /// Compares all PGs.
    func run() -> PlacementTally {
        let pools = comparisons(of: Set(before.pools.keys + after.pools.keys))
        let crush = crushMappers
        let threads = max(1, min(ProcessInfo.processInfo.activeProcessorCount, 16))
        let parts = Mutex([PlacementTally?](repeating: nil, count: threads))
        DispatchQueue.concurrentPerform(iterations: threads) { thread in
            let mappers = mappers(crush)
            var tally = PlacementTally(maxOSD: maxOSD)
            for pool in pools {
                let count = Int(pool.finest.pgNum)
                for seed in (count * thread / threads)..<(count * (thread + 1) / threads) {
                    pool.compare(seed: UInt32(seed), mappers, into: &tally)
                }
            }
            parts.withLock { [tally] in $0[thread] = tally }
        }
        return parts.withLock { $0 }.compactMap(\.self).reduce(into: PlacementTally(maxOSD: maxOSD)) {
            $0.merge($1)
        }
    }

    /// Compares some PGs of the end state with the plan. The result is their part of ``run()``'s.
    func run(only pgs: Set<PGID>) -> PlacementTally {
        var tally = PlacementTally(maxOSD: maxOSD)
        guard !pgs.isEmpty else { return tally }
        let mappers = mappers(crushMappers)
        for pool in comparisons(of: Set(pgs.map(\.pool))) {
            for seed in pgs.sorted().flatMap(pool.pieces) { pool.compare(seed: seed, mappers, into: &tally) }
        }
        return tally
    }

    private var maxOSD: Int32 { max(before.maxOSD, after.maxOSD) }

    private func comparisons(of pools: Set<Int64>) -> [PoolComparison] {
        var domains = FailureDomains(before: before, after: after)
        return pools.sorted().map { PoolComparison($0, in: self, domains: domains.ofPool($0)) }
    }

    private var crushMappers: (before: CrushMapper, after: CrushMapper) {
        let mapper = CrushMapper(before.crush)
        return (mapper, before.crush == after.crush ? mapper : CrushMapper(after.crush))
    }

    private func mappers(_ crush: (before: CrushMapper, after: CrushMapper)) -> PoolComparison.Mappers {
        PoolComparison.Mappers(
            current: PGMapper(current, crush: crush.before), before: PGMapper(before, crush: crush.before),
            after: PGMapper(after, crush: crush.after))
    }
}

/// The buckets of one CRUSH type above each OSD, without and with the plan.
struct FailureDomain: Sendable {
    let type: Int32
    let before: [Int32]
    let after: [Int32]

    /// The highest number of OSDs of a set that are in one bucket.
    static func mostCopies(of osds: [Int32], in buckets: [Int32]) -> Int {
        func bucket(_ osd: Int32) -> Int32 { osd >= 0 && osd < buckets.count ? buckets[Int(osd)] : 0 }
        return osds.reduce(1) { most, osd in
            bucket(osd) == 0 ? most : max(most, osds.count { bucket($0) == bucket(osd) })
        }
    }
}

/// Finds the failure domains to check for each pool, and caches them by type.
private struct FailureDomains {
    private let maps: (before: OSDMap, after: OSDMap)
    private let parents: (before: CrushParents, after: CrushParents)
    private var known: [Int32: FailureDomain] = [:]

    init(before: OSDMap, after: OSDMap) {
        maps = (before, after)
        parents = (CrushParents(before.crush), CrushParents(after.crush))
    }

    /// The domains of a pool's old and new rule. A new pool has no old rule, so it is checked against hosts.
    mutating func ofPool(_ id: Int64) -> [FailureDomain] {
        guard let pool = maps.after.pools[id] else { return [] }
        let old =
            maps.before.pools[id].map(maps.before.failureDomains)
            ?? [maps.after.crush.type(named: "host")].compactMap(\.self)
        return Set(old + maps.after.failureDomains(of: pool)).sorted().map { type in
            let domain =
                known[type]
                ?? FailureDomain(
                    type: type, before: maps.before.buckets(ofType: type, parents.before),
                    after: maps.after.buckets(ofType: type, parents.after))
            known[type] = domain
            return domain
        }
    }
}
