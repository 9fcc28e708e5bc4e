import CephCommon
import CephEncoding

extension PGMap {
    /// The digest that the manager reports to the monitors (`encode_digest`). It has all sums, including
    /// those that need an OSD map, in the order in which Ceph would write them.
    public func makeDigest(for map: OSDMapFacts) -> PGMapDigest {
        var result = digest
        result.availableByRule = [:]
        for pool in map.pools where pool.id >= 0 && digest.poolSum[Int32(truncatingIfNeeded: pool.id)] != nil
        {
            if result.availableByRule[pool.crushRule] == nil {
                result.availableByRule[pool.crushRule] = available(rule: pool.crushRule, map)
            }
        }
        result.osdSumByClass = [:]
        for (osd, stat) in osdStats.hashOrder {
            if let name = map.classes[osd] { result.osdSumByClass[name, default: OSDStat()].add(stat) }
        }
        result.purgedSnaps = purgedSnaps
        return result.inHashOrder()
    }

    /// `-ENOENT`, for a rule that does not exist.
    private static let noRule: Int64 = -2

    /// Raw bytes that a rule can place before the first of its OSDs is full (`get_rule_avail`); -1 if none of
    /// them has reported.
    public func available(rule: Int32, _ map: OSDMapFacts) -> Int64 {
        guard let weights = map.ruleWeights[rule] else { return Self.noRule }
        if weights.isEmpty { return 0 }
        var least: Int64 = -1
        for (osd, weight) in weights {
            // An OSD that is out has its report zeroed.
            guard weight != 0, let space = osdStats[osd]?.statfs, space.total != 0 else { continue }
            let unusable = Double(space.kb) * (1.0 - Double(map.fullRatio))
            let usable = max(0, Double(space.kbAvailable) - unusable) * 1024
            let projected = Int64(clamping: UInt64(saturating: usable / Double(weight)))
            if least < 0 || projected < least { least = projected }
        }
        return least
    }

    /// For each pool, the snapshots that all its PGs have purged; pools with unknown PGs are left out.
    private var purgedSnaps: CephMap<Int64, SnapIntervalSet> {
        var purged: CephMap<Int64, SnapIntervalSet> = [:]
        var unknown: Set<Int64> = []
        for (id, stat) in pgStats {
            if stat.state.isEmpty {
                unknown.insert(id.pool)
            } else if let known = purged[id.pool] {
                purged[id.pool] = known.intersection(stat.purgedSnaps)
            } else {
                purged[id.pool] = stat.purgedSnaps
            }
        }
        purged.removeAll { unknown.contains($0.key) }
        return purged
    }
}
