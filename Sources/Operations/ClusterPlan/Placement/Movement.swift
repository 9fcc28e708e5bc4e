import CephEncoding
import CephPlacement

/// The data that a plan moves, by pool and by OSD, and the states that its PGs enter.
struct Movement: Sendable {
    struct Pool: Sendable {
        let id: Int64
        let name: String
        let pgs: Int
        /// The copies and shards that are written to other OSDs.
        let size: DataSize
        /// The pool's `pg_num` now and in the end; 0 if the pool does not exist then.
        let pgNum: (before: UInt32, after: UInt32)
    }

    struct OSD: Sendable {
        let id: Int32
        let host: String
        let isUp: Bool
        let sums: PlacementTally.OSD
        /// The capacity, and the bytes used now and in the end; nil if they are unknown.
        let space: (capacity: Double, before: Double, after: Double)?

        var netGain: Double { sums.gained - sums.lost }
        var fill: (before: Double, after: Double)? {
            space.map { ($0.before / $0.capacity, $0.after / $0.capacity) }
        }
    }

    let basis: ClusterUsage.Basis
    /// The pools that move data or change their `pg_num`, the largest movement first.
    let pools: [Pool]
    /// All OSDs that exist before or after the plan.
    let osds: [OSD]
    let remaps: [PlacementTally.Remap]
    let problems: [PlacementTally.Problem: Set<PGID>]
    let undersizedPGs: Int
    /// The share of all stored bytes that moves; without known bytes, the share of all PG copies.
    let fraction: Double
    let hasBytes: Bool
    /// The limits of the prediction, as sentences for the report.
    private(set) var notes: [String] = []

    var pgs: Int { pools.reduce(0) { $0 + $1.pgs } }
    var size: DataSize { pools.reduce(into: DataSize()) { $0 += $1.size } }

    init(_ maps: PlacementComparison, _ tally: PlacementTally) {
        let usage = maps.usage
        basis = usage.basis
        pools = Self.pools(tally, maps)
        osds = Self.osds(tally, maps)
        remaps = tally.remaps.sorted { $0.pg < $1.pg }
        (problems, undersizedPGs, hasBytes) = (tally.problems, tally.undersizedPGs, tally.totalBytes > 0)
        fraction =
            hasBytes
            ? tally.pools.values.reduce(0) { $0 + $1.size.bytes } / tally.totalBytes
            : tally.movedCopies / max(1, tally.totalCopies)
        if !remaps.isEmpty || !pools.isEmpty { notes = sizeNotes(usage, tally) + modelNotes(maps.after) }
    }

    private static func pools(_ tally: PlacementTally, _ maps: PlacementComparison) -> [Pool] {
        maps.after.pools.compactMap { id, pool -> Pool? in
            let moved = tally.pools[id] ?? PlacementTally.Pool()
            guard !moved.pgs.isEmpty || pool.pgNum != maps.before.pools[id]?.pgNum else { return nil }
            return Pool(
                id: id, name: maps.after.poolNames[id] ?? "\(id)", pgs: moved.pgs.count, size: moved.size,
                pgNum: (maps.current.pools[id]?.pgNum ?? 0, pool.pgNum))
        }.sorted { ($1.size.bytes, $1.pgs, $0.id) < ($0.size.bytes, $0.pgs, $1.id) }
    }

    private static func osds(_ tally: PlacementTally, _ maps: PlacementComparison) -> [OSD] {
        let (oldHosts, newHosts) = (hosts(in: maps.before), hosts(in: maps.after))
        let total = tally.osds.reduce(0) { $0 + $1.held }
        return tally.osds.enumerated().compactMap { index, sums in
            let id = Int32(index)
            guard maps.before.exists(id) || maps.after.exists(id) else { return nil }
            let space = (maps.usage.space(of: id, holding: sums.held, of: total) ?? spaceOfNewOSD(id, maps))
                .map {
                    ($0.capacity, $0.used, max(0, $0.used + sums.pending + sums.gained - sums.lost))
                }
            return OSD(
                id: id, host: newHosts[id] ?? oldHosts[id] ?? "-", isUp: maps.after.isUp(id), sums: sums,
                space: space)
        }
    }

    /// A new OSD is empty, and its CRUSH weight is its size in TiB.
    private static func spaceOfNewOSD(_ osd: Int32, _ maps: PlacementComparison) -> (
        capacity: Double, used: Double
    )? {
        guard maps.usage.basis != .unknown, !maps.before.exists(osd),
            let weight = maps.after.crush.weight(of: osd), weight > 0
        else { return nil }
        return (Double(weight) * 0x1p24, 0)
    }

    /// The name of each OSD's host, or of its parent bucket if there is no host above it.
    private static func hosts(in map: OSDMap) -> [Int32: String] {
        let parents = CrushParents(map.crush)
        let hosts = map.buckets(ofType: map.crush.type(named: "host") ?? -1, parents)
        var names: [Int32: String] = [:]
        for (osd, host) in zip(map.osdNumbers, hosts) {
            names[osd] = (host == 0 ? parents[osd] : host).flatMap { map.crush.itemNames[$0] }
        }
        return names
    }

    private func sizeNotes(_ usage: ClusterUsage, _ tally: PlacementTally) -> [String] {
        var notes: [String] = []
        switch basis {
        case .pgStatistics: break
        case .poolTotals:
            notes.append("No PG statistics: sizes are estimated from pool totals and CRUSH weights.")
        case .unknown: notes.append("No statistics: sizes are unknown, and the full ratios were not checked.")
        }
        if usage.unreportedPGs > 0 {
            notes.append(
                "No statistics for \(counted(usage.unreportedPGs, "PG")): the pool's average is used.")
        }
        let unknown = osds.count { $0.space == nil && $0.netGain > 0 }
        if unknown > 0, basis != .unknown {
            notes.append(
                "The fill of \(counted(unknown, "OSD")) was not checked: an OSD that is out reports no size.")
        }
        if tally.backfillingPGs > 0 {
            notes.append(
                "Backfill of \(counted(tally.backfillingPGs, "PG")) is pending without this plan. It counts for the fill only."
            )
        }
        return notes
    }

    private func modelNotes(_ map: OSDMap) -> [String] {
        var notes = [
            "Not modelled: later changes by the balancer and the PG autoscaler, and the manager's health checks."
        ]
        if pools.contains(where: { $0.pgNum.before != 0 && $0.pgNum.before != $0.pgNum.after }) {
            notes.append("The manager changes pg_num in steps, which may move some data more than once.")
        }
        if map.pools.contains(where: \.value.isStretchPool) {
            notes.append(
                "Not modelled: degraded stretch mode, which resumes I/O after the loss of an entire site.")
        }
        return notes
    }
}
