import CephEncoding
import NIOCore

// Upmaps (`pg_upmap`, `pg_upmap_items`, `pg_upmap_primaries`) can become invalid when the CRUSH hierarchy or
// the pools change. Each commit removes those that are no longer valid (`OSDMap::check_pg_upmaps`,
// `clean_pg_upmaps`).

extension OSDMap.Incremental {
    /// Whether the valid upmaps of `map` stay valid in the next map, because nothing that they depend on changes.
    public func keepsUpmaps(of map: OSDMap) -> Bool {
        crush.readableBytes == 0 && fullMap.readableBytes == 0 && newMaxOSD < 0 && newWeight.isEmpty
            && newPools.isEmpty && oldPools.isEmpty && newPGUpmap.isEmpty && newPGUpmapItems.isEmpty
            && newPGUpmapPrimary.isEmpty
            && !newState.contains { $0.value.contains(.exists) }
            && newUpClient.keys.allSatisfy(map.exists)
    }

    /// - Parameters:
    ///   - next: the map that results from this incremental in its current state.
    ///   - withPrimaries: whether to check `pg_upmap_primaries` too, as release 20 does.
    public mutating func cleanUpmaps(next: OSDMap, withPrimaries: Bool = false) {
        var check = UpmapCheck(next)
        let primaries = withPrimaries ? next.pgUpmapPrimaries.keys : []
        for pg in CephSet(next.pgUpmap.keys + next.pgUpmapItems.keys + primaries) {
            let verdict = check.verdict(on: pg)
            if withPrimaries { cleanPrimary(of: pg, verdict, next, check) }
            switch verdict {
            case .keep: break
            case .replace(let items): newPGUpmapItems[pg] = items
            case .cancel:
                newPGUpmap[pg] = nil
                newPGUpmapItems[pg] = nil
                if next.pgUpmap.contains(pg) { oldPGUpmap.insert(pg) }
                if next.pgUpmapItems.contains(pg) { oldPGUpmapItems.insert(pg) }
            }
        }
    }
}

extension OSDMap.Incremental {
    private mutating func cleanPrimary(
        of pg: PGID, _ verdict: UpmapCheck.Verdict, _ next: OSDMap, _ check: UpmapCheck
    ) {
        func cancel(_ pg: PGID) {
            newPGUpmapPrimary[pg] = nil
            if next.pgUpmapPrimaries.contains(pg) { oldPGUpmapPrimary.insert(pg) }
        }
        if check.isGoing(pg) {
            // A change in the number of PGs invalidates the pool's read balancing.
            for other in next.pgUpmapPrimaries.keys where other.pool == pg.pool { cancel(other) }
        } else if case .cancel = verdict {
            cancel(pg)
        } else if let primary = next.pgUpmapPrimaries[pg], !check.isUseful(primary: primary, of: pg) {
            cancel(pg)
        }
    }
}

/// Validates the upmaps of one map.
private struct UpmapCheck {
    enum Verdict {
        case keep
        case cancel
        case replace([Pair<Int32, Int32>])
    }

    let map: OSDMap
    private let mapper: PGMapper
    private var rules: UpmapRules
    private var sharesByRule: [Int: CephMap<Int32, Float>] = [:]

    init(_ map: OSDMap) {
        self.map = map
        mapper = PGMapper(map)
        rules = UpmapRules(map.crush)
    }

    /// Whether a PG no longer exists, or is about to be merged.
    func isGoing(_ pg: PGID) -> Bool {
        guard let pool = map.pools[pg.pool] else { return true }
        return pg.seed >= pool.pgNumPending || pool.isMerging(pg)
    }

    /// Whether an OSD holds the PG and is not already its first OSD.
    func isUseful(primary: Int32, of pg: PGID) -> Bool {
        let raw = mapper.rawSets(of: pg).raw
        return raw.first != primary && raw.contains(primary)
    }

    mutating func verdict(on pg: PGID) -> Verdict {
        guard let pool = map.pools[pg.pool], !isGoing(pg) else { return .cancel }
        let (raw, upmapped) = mapper.rawSets(of: pg)
        guard let number = map.ruleNumber(of: pool),
            rules.allow(upmapped, rule: number, size: Int(pool.size))
        else {
            return .cancel
        }
        guard let shares = shares(ofRule: number) else { return .keep }
        // Each OSD must be in the rule's tree and marked in.
        let isUsable = upmapped.allSatisfy { osd in
            guard let share = shares[osd] else { return false }
            return OSDWeight.float(map.weight(of: osd)) * Double(share) != 0
        }
        guard isUsable else { return .cancel }
        if let whole = map.pgUpmap[pg], whole == raw || whole.count != Int(pool.size) { return .cancel }
        return verdict(onItems: map.pgUpmapItems[pg], raw)
    }

    private mutating func shares(ofRule number: Int) -> CephMap<Int32, Float>? {
        if let known = sharesByRule[number] { return known }
        let shares = map.crush.deviceShares(ofRule: number)
        sharesByRule[number] = shares
        return shares
    }

    private func verdict(onItems items: [Pair<Int32, Int32>]?, _ raw: [Int32]) -> Verdict {
        guard let items else { return .keep }
        let useful = items.filter { item in
            raw.contains(item.first)
                && !(item.second != CrushMapper.none && item.second >= 0 && item.second < map.maxOSD
                    && map.weight(of: item.second) == OSDWeight.out)
        }
        if useful.isEmpty { return .cancel }
        return useful == items ? .keep : .replace(useful)
    }
}

extension PGPool {
    /// Whether a PG is about to be merged, as source or as target (`pg_pool_t::is_pending_merge`).
    func isMerging(_ pg: PGID) -> Bool {
        guard pgNumPending < pgNum else { return false }
        if pg.seed >= pgNumPending { return true }
        // The targets are the parents of the PGs that disappear.
        return (pgNumPending..<pgNum).contains { seed in
            Self.parent(ofSeed: seed, oldCount: pgNumPending) == pg.seed
        }
    }

    /// The parent PG of a seed when the pool had only `oldCount` PGs.
    private static func parent(ofSeed seed: UInt32, oldCount: UInt32) -> UInt32 {
        guard oldCount > 1 else { return 0 }
        return stableMod(seed, oldCount, UInt32.max >> UInt32((oldCount - 1).leadingZeroBitCount))
    }
}
