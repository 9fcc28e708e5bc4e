import CephEncoding
import CephPlacement

/// The sums of a comparison of placements. Each thread fills a tally of its own.
struct PlacementTally: Sendable {
    /// A state that a PG enters, the worst first.
    enum Problem: Hashable, Sendable {
        /// Too few copies or shards remain on running OSDs to rebuild the data.
        case down
        /// Fewer than `min_size` copies are usable.
        case inactive
        /// CRUSH finds fewer than `size` running OSDs.
        case undersized
        /// A copy is lost, and recovery will replace it.
        case degraded
        /// Two copies are in one bucket of this type.
        case sharedDomain(type: Int32)
    }

    /// The changes of one OSD, in allocated bytes.
    struct OSD: Sendable {
        var held = 0.0
        var gained = 0.0
        var lost = 0.0
        /// The net effect of the backfill that is under way and that the plan does not change.
        var pending = 0.0
        var pgsBefore = 0
        var pgsAfter = 0
    }

    /// The data that a pool copies to other OSDs.
    struct Pool: Sendable {
        var pgs: Set<UInt32> = []
        var size = DataSize()
    }

    /// A PG whose up set changes. `before` is empty for a PG that does not exist yet.
    struct Remap: Sendable {
        let pg: PGID
        let before: [Int32]
        let after: [Int32]
    }

    var osds: [OSD]
    var pools: [Int64: Pool] = [:]
    var remaps: [Remap] = []
    var problems: [Problem: Set<PGID>] = [:]
    /// The number of PGs whose data is not on their up set even without the plan.
    var backfillingPGs = 0
    /// The number of PGs with an incomplete up set after the plan.
    var undersizedPGs = 0
    /// The bytes of all copies and shards, their number, and the number that moves.
    var totalBytes = 0.0
    var totalCopies = 0.0
    var movedCopies = 0.0

    init(maxOSD: Int32) { osds = Array(repeating: OSD(), count: Int(max(0, maxOSD))) }

    /// Changes the sums of an OSD. Holes in a set and OSDs beyond the map are skipped.
    mutating func update(_ osd: Int32, _ change: (inout OSD) -> Void) {
        if osd >= 0, osd < osds.count { change(&osds[Int(osd)]) }
    }

    mutating func merge(_ other: PlacementTally) {
        addSums(of: other, times: 1)
        for (id, pool) in other.pools { pools[id]?.pgs.formUnion(pool.pgs) }
        remaps += other.remaps
        problems.merge(other.problems) { $0.union($1) }
    }

    /// Removes the part that some PGs have contributed, with all of their pieces.
    mutating func subtract(_ part: PlacementTally) {
        addSums(of: part, times: -1)
        for (id, pool) in part.pools { pools[id]?.pgs.subtract(pool.pgs) }
        pools = pools.filter { !$0.value.pgs.isEmpty }
        let remapped = Set(part.remaps.map(\.pg))
        if !remapped.isEmpty { remaps.removeAll { remapped.contains($0.pg) } }
        for (problem, pgs) in part.problems { problems[problem]?.subtract(pgs) }
        problems = problems.filter { !$0.value.isEmpty }
    }

    private mutating func addSums(of other: PlacementTally, times sign: Int) {
        let factor = Double(sign)
        for (index, osd) in other.osds.enumerated() {
            osds[index].held += osd.held * factor
            osds[index].gained += osd.gained * factor
            osds[index].lost += osd.lost * factor
            osds[index].pending += osd.pending * factor
            osds[index].pgsBefore += osd.pgsBefore * sign
            osds[index].pgsAfter += osd.pgsAfter * sign
        }
        for (id, pool) in other.pools { pools[id, default: Pool()].size += pool.size * factor }
        backfillingPGs += other.backfillingPGs * sign
        undersizedPGs += other.undersizedPGs * sign
        totalBytes += other.totalBytes * factor
        totalCopies += other.totalCopies * factor
        movedCopies += other.movedCopies * factor
    }
}
