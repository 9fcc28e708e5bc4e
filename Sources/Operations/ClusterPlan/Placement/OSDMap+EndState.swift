import CephEncoding
import CephPlacement

extension OSDMap {
    /// The map after the manager has stepped every pool's `pg_num` and `pgp_num` to their targets.
    var withTargetPGCounts: OSDMap {
        var map = self
        for (id, var pool) in pools where pool.pgNumTarget > 0 && pool.pgpNumTarget > 0 {
            if pool.pgNumTarget < pool.pgNum { map.removeUpmaps(ofPool: id, mergedTo: pool.pgNumTarget) }
            pool.pgNum = pool.pgNumTarget
            pool.pgNumPending = pool.pgNumTarget
            pool.pgpNum = min(pool.pgpNumTarget, pool.pgNumTarget)
            map.pools[id] = pool
        }
        return map
    }

    /// Before each merge, the manager removes the upmaps of both PGs.
    private mutating func removeUpmaps(ofPool id: Int64, mergedTo count: UInt32) {
        let sources = count..<(pools[id]?.pgNum ?? count)
        let targets = Set(sources.map { $0 & ~(0x8000_0000 >> UInt32($0.leadingZeroBitCount)) })
        func merges(_ pg: PGID) -> Bool { pg.pool == id && (pg.seed >= count || targets.contains(pg.seed)) }
        pgUpmap.removeAll { merges($0.key) }
        pgUpmapItems.removeAll { merges($0.key) }
        pgUpmapPrimaries.removeAll { $0.key.pool == id && $0.key.seed >= count }
    }

    /// The number of shards that hold an object's data in a pool: `k`, or 1 for a replicated pool.
    func dataShards(of pool: PGPool) -> Int {
        guard pool.isErasure else { return 1 }
        let profile = erasureCodeProfiles[pool.erasureCodeProfile] ?? [:]
        // An LRC profile with explicit layers has no `k`; its mapping marks each data shard with a D.
        return max(1, profile["k"].flatMap { Int($0) } ?? profile["mapping"]?.count { $0 == "D" } ?? 1)
    }

    func steps(of pool: PGPool) -> [CrushRule.Step] {
        ruleNumber(of: pool).flatMap(crush.rule(_:))?.steps ?? []
    }

    /// The bucket types over which a pool's rule spreads copies; none if the rule only picks distinct OSDs.
    func failureDomains(of pool: PGPool) -> [Int32] {
        let choices: [CrushRule.Operation] = [
            .chooseFirstN, .chooseIndep, .chooseLeafFirstN, .chooseLeafIndep, .chooseMSR,
        ]
        let steps = steps(of: pool)
        // A rule may also name each site in a step of its own.
        let starts = steps.filter { $0.operation == .take }.compactMap {
            crush.splitShadow($0.argument1).flatMap { crush.bucket($0.item) }
        }
        let named = Set(starts.map(\.id)).count > 1 ? starts.map { Int32($0.type) } : []
        return named + steps.filter { choices.contains($0.operation) && $0.argument2 > 0 }.map(\.argument2)
    }

    /// The bucket of a type above each OSD, by OSD id; 0 for an OSD without one.
    func buckets(ofType type: Int32, _ parents: CrushParents) -> [Int32] {
        var byParent: [Int32: Int32] = [:]
        return osdNumbers.map { osd in
            guard let parent = parents[osd] else { return 0 }
            let bucket = byParent[parent] ?? parents.ancestors(of: osd).first { $0.type == type }?.id ?? 0
            byParent[parent] = bucket
            return bucket
        }
    }
}
