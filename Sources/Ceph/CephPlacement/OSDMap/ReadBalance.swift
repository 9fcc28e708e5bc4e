import CephCommon
import CephEncoding

/// How evenly reads of a replicated pool fall on its OSDs, that is, how evenly its primaries are distributed
/// (`OSDMap::calc_read_balance_score` in src/osd/OSDMap.cc, since reef). 1 is the best score.
struct ReadBalance {
    /// The ratio of the busiest OSD's load to its fair share, for the acting sets and for the up sets.
    var actingScore: Float = 0
    var stableScore: Float = 0
    /// The reason why the score is missing or unreliable.
    var message = ""
    var hasScore = false
    var details = Details.none

    enum Details {
        case none
        /// Every OSD should be primary for the same number of PGs, as far as its primary affinity allows.
        case fair(Fair)
        /// An OSD that holds more PGs should be primary for fewer of them.
        case bySize(Load)
    }

    struct Fair {
        var optimal: Float = 0
        var acting: Float = 0
        var stable: Float = 0
        var weightedAffinity: Float = 0
        var averageAffinity: Float = 0
        var averageWeightedAffinity: Float = 0
    }

    struct Load {
        struct Most {
            var osd: Int32 = -1
            var groups = 0
            var primaries = 0
            var load = 0
        }
        var average = 0
        var stable = Most()
        var acting = Most()
    }

    /// Pools with more PGs than this have no score: every PG must be mapped, and a hostile map may claim any number.
    /// Ceph's monitors allow 65,536.
    static let groupLimit: UInt32 = 1 << 20

    /// Rounds to two decimal places.
    static func rounded(_ value: Float) -> Float {
        let hundredfold = Double(value * 100)
        return Float(
            (value > 0 ? (hundredfold + 0.5).rounded(.down) : (hundredfold - 0.5).rounded(.up)) / 100)
    }
}

extension OSDMap {
    /// A pool's read balance; nil if the pool is not replicated or no OSD holds any of its PGs.
    func readBalance(ofPool number: Int64, _ mapper: PGMapper) -> ReadBalance? {
        guard let pool = pools[number], pool.isReplicated, pool.pgNum <= ReadBalance.groupLimit else {
            return nil
        }
        let census = PoolCensus(pool: pool, number: number, mapper)
        if case .int(let ratio) = pool.options[.readRatio] {
            return readBalanceBySize(pool, number, census, readRatio: ratio)
        }
        return census.groups.isEmpty ? nil : fairReadBalance(pool, number, census)
    }

    // MARK: Fair

    private func fairReadBalance(_ pool: PGPool, _ number: Int64, _ census: PoolCensus) -> ReadBalance {
        var result = ReadBalance()
        let sums = AffinitySums(self, pool, census)
        let osds = Float(census.groups.count)
        guard sums.affinity != 0 else {
            result.message = "pool \(number) has primary_affinity set to zero on all OSDs"
            return result
        }
        guard Double(sums.weightedAffinity / sums.weight) >= 1 / Double(Float(pool.size)) else {
            let least = CephNumber.fixed(1 / Double(Float(pool.size)), precision: 2)
            result.message =
                "pool \(number) average primary affinity is lower than \(least), read balance score is not "
                + "reliable"
            return result
        }
        if let seed = census.groupWithoutLeader {
            result.message =
                "pool \(number) has some PGs where all OSDs are with primary_affinity 0 (at least pg "
                + "\(PGID(pool: number, seed: seed))), read balance score may not be reliable"
            return result
        }
        let average = Float(pool.pgNum) / osds
        var fair = ReadBalance.Fair()
        fair.weightedAffinity = sums.weightedAffinity
        fair.averageWeightedAffinity = ReadBalance.rounded(sums.weightedAffinity / sums.weight)
        fair.averageAffinity = ReadBalance.rounded(sums.affinity / Float(sums.leaders))
        fair.stable = ReadBalance.rounded(Float(sums.mostPrimaries) / average)
        if sums.leadsWithoutAffinity {
            fair.acting = ReadBalance.rounded(sums.worstShare * (sums.affinity / osds))
            result.message =
                "pool \(number) has acting primaries on OSD(s) with primary affinity 0, read balance score is "
                + "not accurate"
        } else {
            fair.acting = ReadBalance.rounded(Float(sums.mostActingPrimaries) / average)
        }
        fair.optimal = ReadBalance.rounded(osds / Float(sums.leaders))
        result.stableScore = ReadBalance.rounded(fair.stable / fair.optimal)
        result.actingScore = ReadBalance.rounded(fair.acting / fair.optimal)
        result.details = .fair(fair)
        result.hasScore = true
        return result
    }

    // MARK: By size

    private func readBalanceBySize(
        _ pool: PGPool, _ number: Int64, _ census: PoolCensus, readRatio: Int64
    ) -> ReadBalance {
        var result = ReadBalance()
        // Like Ceph, assume that OSD ids have no gaps.
        let first = (0..<Int32(clamping: census.groups.count))
        if first.contains(where: { primaryAffinity(of: $0) != OSDWeight.defaultPrimaryAffinity }) {
            result.message =
                "Warning: pool \(number) has primary_affinity set to non-default value on some OSDs, this is "
                + "ignored by the size-optimal read balancer"
        }
        let places = first.reduce(0) { $0 + (census.groups[$1] ?? 0) }
        let wanted = Int(pool.pgNum) * Int(pool.size)
        func failure(_ reason: String) -> ReadBalance {
            result.message =
                "ERROR: pool \(number) has \(reason) - Can't calculate size-optimal read balancer score"
            return result
        }
        guard places == wanted else { return failure("\(places) PG OSD legs, expected \(wanted)") }
        guard readRatio > 0, readRatio <= 100 else { return failure("invalid read_ratio \(readRatio)") }
        guard !census.groups.isEmpty else { return result }
        let writes = 100 - Int(readRatio)
        var load = ReadBalance.Load()
        load.average = (100 + (Int(pool.size) - 1) * writes) * Int(pool.pgNum) / census.groups.count
        for (osd, groups) in census.groups {
            func update(_ most: inout ReadBalance.Load.Most, _ primaries: Int) {
                let mine = primaries * 100 + (groups - primaries) * writes
                guard mine > most.load else { return }
                most = .init(osd: osd, groups: groups, primaries: primaries, load: mine)
            }
            update(&load.stable, census.primaries[osd] ?? 0)
            update(&load.acting, census.actingPrimaries[osd] ?? 0)
        }
        result.stableScore = ReadBalance.rounded(Float(load.stable.load) / Float(load.average))
        result.actingScore = ReadBalance.rounded(Float(load.acting.load) / Float(load.average))
        result.details = .bySize(load)
        result.hasScore = true
        return result
    }
}

/// The number of a pool's PGs that each OSD holds, and the number for which it is primary.
private struct PoolCensus {
    var groups: CephMap<Int32, Int> = [:]
    var primaries: CephMap<Int32, Int> = [:]
    var actingPrimaries: CephMap<Int32, Int> = [:]
    /// The first PG that has no OSD eligible to be primary.
    var groupWithoutLeader: UInt32?

    init(pool: PGPool, number: Int64, _ mapper: PGMapper) {
        for seed in 0..<pool.pgNum {
            mapper.locate(PGID(pool: number, seed: seed))
            let placement = mapper.placement
            if !placement.up.isEmpty {
                for osd in Set(placement.up) where osd != CrushMapper.none { groups[osd, default: 0] += 1 }
                primaries[placement.upPrimary, default: 0] += 1
                actingPrimaries[placement.actingPrimary, default: 0] += 1
            }
            if groupWithoutLeader == nil,
                placement.acting.allSatisfy({ mapper.map.primaryAffinity(of: $0) == 0 })
            {
                groupWithoutLeader = seed
            }
        }
    }
}

/// Sums over the OSDs that a pool's rule can choose.
private struct AffinitySums {
    var weight: Float = 0
    var affinity: Float = 0
    var weightedAffinity: Float = 0
    /// The number of OSDs that are eligible to be primary.
    var leaders = 0
    var mostPrimaries = 0
    var mostActingPrimaries = 0
    /// The highest ratio of primary PGs to primary affinity on any OSD.
    var worstShare: Float = 0
    var leadsWithoutAffinity = false

    init(_ map: OSDMap, _ pool: PGPool, _ census: PoolCensus) {
        for (osd, share) in map.crush.deviceShares(ofRule: Int(pool.crushRule), asOneTree: true) ?? [:] {
            let mine = Float(OSDWeight.float(map.primaryAffinity(of: osd)))
            weight += share
            affinity += mine
            weightedAffinity += share * mine
            if mine != 0 { leaders += 1 }
            mostPrimaries = max(mostPrimaries, census.primaries[osd] ?? 0)
            guard let acting = census.actingPrimaries[osd] else { continue }
            mostActingPrimaries = max(mostActingPrimaries, acting)
            if mine != 0 {
                worstShare = max(worstShare, Float(acting) / mine)
            } else {
                leadsWithoutAffinity = true
            }
        }
    }
}

extension ReadBalance: CephDumpable {
    func dump(to formatter: inout CephFormatter) {
        func scores(_ formatter: inout CephFormatter) {
            formatter.float("score_acting", Double(actingScore))
            formatter.float("score_stable", Double(stableScore))
        }
        switch details {
        case .none:
            formatter.string("error_message", message)
            return scores(&formatter)
        case .fair(let fair):
            formatter.since(.squid) { $0.string("score_type", "Fair distribution") }
            scores(&formatter)
            formatter.float("optimal_score", Double(fair.optimal))
            formatter.float("raw_score_acting", Double(fair.acting))
            formatter.float("raw_score_stable", Double(fair.stable))
            formatter.float("primary_affinity_weighted", Double(fair.weightedAffinity))
            formatter.float("average_primary_affinity", Double(fair.averageAffinity))
            formatter.float("average_primary_affinity_weighted", Double(fair.averageWeightedAffinity))
        case .bySize(let load):
            formatter.string("score_type", "OSD size aware")
            scores(&formatter)
            formatter.int("average_osd_load", load.average)
            formatter.dump("most_loaded_osd", load.stable)
            if load.stable.osd != load.acting.osd { formatter.dump("most_loaded_acting_osd", load.acting) }
        }
        if !message.isEmpty { formatter.string("error_message", message) }
    }
}

extension ReadBalance.Load.Most: CephDumpable {
    func dump(to formatter: inout CephFormatter) {
        formatter.int("osd", osd)
        formatter.int("pgs", groups)
        formatter.int("primaries", primaries)
        formatter.int("load", load)
    }
}
