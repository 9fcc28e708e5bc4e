import CephEncoding
import CephPlacement

/// Compares the placements of one pool's data.
///
/// `pg_num` may differ between the current map and the two end states. The unit of comparison is therefore a piece: a
/// PG at the highest of the three counts, which lies within exactly one PG of each map.
struct PoolComparison: Sendable {
    struct Mappers {
        let current: PGMapper
        let before: PGMapper
        let after: PGMapper
    }

    /// The OSDs of one piece.
    private struct Piece {
        let pg: PGID
        /// The OSDs that have the data now.
        let holders: [Int32]
        let before: [Int32]
        let after: [Int32]
    }

    /// The version of the pool that has the most PGs.
    let finest: PGPool
    private let id: Int64
    private let current: PGPool?
    private let before: PGPool?
    private let after: PGPool?
    private let sizes: [DataSize]
    private let dataShards: Int
    private let allocationRatio: Double
    private let isErasure: Bool
    /// Whether the manager is still stepping the pool to a target that was set before the plan.
    private let isStepping: Bool
    private let domains: [FailureDomain]
    private let usage: ClusterUsage
    private let rules: (before: PeeringRules, after: PeeringRules)
    /// Whether the plan clears the flags that hold back pending backfill.
    private let releasesBackfill: Bool
    /// Whether each OSD is up after the plan.
    private let isUp: [Bool]

    init(_ id: Int64, in maps: PlacementComparison, domains: [FailureDomain]) {
        (self.id, self.domains, usage) = (id, domains, maps.usage)
        (current, before, after) = (maps.current.pools[id], maps.before.pools[id], maps.after.pools[id])
        finest = [current, before, after].compactMap(\.self).max { $0.pgNum < $1.pgNum } ?? PGPool()
        sizes = usage.sizes(ofPGsIn: id)
        dataShards = (current == nil ? maps.after : maps.current).dataShards(of: finest)
        allocationRatio = usage.allocationRatio(ofPool: id)
        isErasure = finest.isErasure
        rules = (
            PeeringRules(before ?? finest, in: maps.before), PeeringRules(after ?? finest, in: maps.after)
        )
        releasesBackfill =
            !maps.before.flags.isDisjoint(with: .pausingBackfill)
            && maps.after.flags.isDisjoint(with: .pausingBackfill)
        isStepping = current?.pgNum != before?.pgNum || current?.pgpNum != before?.pgpNum
        isUp = maps.after.osdNumbers.map(maps.after.isUp)
    }

    /// The seeds of the pieces within a PG of the end state with the plan; none for a PG that does not exist then.
    func pieces(of pg: PGID) -> [UInt32] {
        guard pg.pool == id, let after, pg.seed < after.pgNum else { return [] }
        // Seeds that are folded onto one PG differ by a multiple of this power of two.
        let step = Int(after.pgNumMask / 2) + 1
        return stride(from: Int(pg.seed), to: Int(finest.pgNum), by: step).map { UInt32($0) }
            .filter { after.actualPG(PGID(pool: id, seed: $0)) == pg }
    }

    func compare(seed: UInt32, _ mappers: Mappers, into tally: inout PlacementTally) {
        let pg = PGID(pool: id, seed: seed)
        mappers.before.locate(pg)
        mappers.after.locate(pg)
        if isStepping { mappers.current.locate(pg) }
        var holders = (isStepping ? mappers.current : mappers.before).placement.acting
        // If CRUSH finds no OSD for a PG, its data stays where it was.
        if let current, copies(in: holders) == 0 { holders = usage.lastHolders(of: current.actualPG(pg)) }
        let piece = Piece(
            pg: pg, holders: holders,
            before: mappers.before.placement.up, after: mappers.after.placement.up)
        countPGs(piece, &tally)
        countData(piece, &tally)
        if let after { findProblems(piece, after, &tally) }
    }

    private func countPGs(_ piece: Piece, _ tally: inout PlacementTally) {
        let existed = piece.pg.seed < before?.pgNum ?? 0
        if existed { for osd in piece.before { tally.update(osd) { $0.pgsBefore += 1 } } }
        guard piece.pg.seed < after?.pgNum ?? 0 else { return }
        for osd in piece.after { tally.update(osd) { $0.pgsAfter += 1 } }
        if copies(in: piece.after) < after?.size ?? 0 { tally.undersizedPGs += 1 }
        if !existed || piece.before != piece.after {
            tally.remaps.append(.init(pg: piece.pg, before: existed ? piece.before : [], after: piece.after))
        }
    }

    // MARK: Data

    private func countData(_ piece: Piece, _ tally: inout PlacementTally) {
        guard let current, current.pgNum > 0 else { return }
        let origin = current.actualPG(piece.pg).seed
        var copy = sizes[Int(origin)] * (finest.share(of: piece.pg.seed) / current.share(of: origin))
        copy.bytes /= Double(dataShards)
        // Sums of whole bytes are exact, so a piece can be subtracted again without a remainder.
        let allocated = (copy.bytes * allocationRatio).rounded(.up)
        for osd in piece.holders { tally.update(osd) { $0.held += allocated } }
        let share = finest.share(of: piece.pg.seed) * Double(current.pgNum)
        tally.totalBytes += copy.bytes * Double(current.size)
        tally.totalCopies += share * Double(current.size)
        guard piece.holders != piece.after else { return }
        let gaining = osds(in: piece.after, notIn: piece.holders)
        // An OSD keeps its copy until the PG is complete elsewhere.
        let isPlaced = after.map { copies(in: piece.after) >= Int($0.size) } ?? true
        let losing = isPlaced ? osds(in: piece.holders, notIn: piece.after) : []
        guard piece.before != piece.after || releasesBackfill else {
            for osd in gaining { tally.update(osd) { $0.pending += allocated } }
            for osd in losing { tally.update(osd) { $0.pending -= allocated } }
            if !gaining.isEmpty { tally.backfillingPGs += 1 }
            return
        }
        // Without enough copies on running OSDs, there is nothing to recover from.
        guard after == nil || piece.holders.count(where: runs) >= dataShards else { return }
        for osd in gaining { tally.update(osd) { $0.gained += allocated } }
        for osd in losing { tally.update(osd) { $0.lost += allocated } }
        guard let after, !gaining.isEmpty else { return }
        tally.movedCopies += share * Double(gaining.count)
        tally.pools[id, default: .init()].pgs.insert(after.actualPG(piece.pg).seed)
        tally.pools[id, default: .init()].size += copy * Double(gaining.count)
    }

    /// The OSDs of a set whose copy is not in another set. In an erasure-coded pool each position is a different
    /// shard, so an OSD that changes its position needs new data too.
    private func osds(in set: [Int32], notIn other: [Int32]) -> [Int32] {
        set.indices.filter { position in
            set[position] != CrushMapper.none
                && !(isErasure
                    ? position < other.count && other[position] == set[position]
                    : other.contains(set[position]))
        }.map { set[$0] }
    }

    private func copies(in set: [Int32]) -> Int { set.count { $0 != CrushMapper.none } }

    private func runs(_ osd: Int32) -> Bool { osd >= 0 && osd < isUp.count && isUp[Int(osd)] }

    // MARK: Problems

    private func findProblems(_ piece: Piece, _ after: PGPool, _ tally: inout PlacementTally) {
        let pg = after.actualPG(piece.pg)
        if let problem = availabilityProblem(piece, after) { tally.problems[problem, default: []].insert(pg) }
        for domain in domains {
            let most = FailureDomain.mostCopies(of: piece.after, in: domain.after)
            guard most > 1, case let old = FailureDomain.mostCopies(of: piece.before, in: domain.before),
                most > old
            else { continue }
            // Upper levels hold several copies on purpose. There, only the copies that survive the loss of a bucket count.
            guard
                domain.type == domains.first?.type
                    || copies(in: piece.after) - most < copies(in: piece.before) - old
            else { continue }
            tally.problems[.sharedDomain(type: domain.type), default: []].insert(pg)
        }
    }

    /// The worst state that the piece enters, or in which it loses another copy.
    private func availabilityProblem(_ piece: Piece, _ after: PGPool) -> PlacementTally.Problem? {
        let placed = copies(in: piece.after)
        guard let current, let before else {
            return placed < Int(after.minSize) || !rules.after.spansSites(piece.after)
                ? .inactive : placed < Int(after.size) ? .undersized : nil
        }
        let isUnchanged = piece.holders == piece.after && piece.before == piece.after
        if isUnchanged, !after.isStretchPool, before.size == after.size, before.minSize == after.minSize {
            return nil
        }
        // OSDs that are out but running keep serving their PGs until backfill has finished.
        let reported = usage.completeCopies(of: current.actualPG(piece.pg))
        let complete = piece.holders.map { reported?.contains($0) == false ? CrushMapper.none : $0 }
        let remaining = complete.map { runs($0) ? $0 : CrushMapper.none }
        let (had, has) = (copies(in: complete), copies(in: remaining))
        if has < had, !rules.after.canRecover(from: remaining) { return .down }
        if !rules.after.spansSites(remaining), rules.before.spansSites(complete) { return .inactive }
        if !rules.after.spansSites(piece.after), rules.before.spansSites(piece.before) { return .inactive }
        if has < Int(after.minSize), has < had || had >= Int(before.minSize) { return .inactive }
        if placed == 0, copies(in: piece.before) > 0 { return .inactive }
        if Int(after.size) - placed > max(0, Int(before.size) - copies(in: piece.before)) {
            return .undersized
        }
        return has < min(had, Int(after.size)) ? .degraded : nil
    }
}
