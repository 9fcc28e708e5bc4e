import CephEncoding
import CephPlacement

/// An amount of data. The numbers are fractional because PGs are divided into estimated parts.
struct DataSize: Sendable {
    var objects = 0.0
    var bytes = 0.0

    init(objects: Double = 0, bytes: Double = 0) { (self.objects, self.bytes) = (objects, bytes) }

    init(_ sum: ObjectStatSum) {
        objects = Double(max(0, sum.numObjects))
        bytes = Double(max(0, sum.numBytes)) + Double(max(0, sum.numOmapBytes))
    }

    static func * (size: DataSize, factor: Double) -> DataSize {
        DataSize(objects: size.objects * factor, bytes: size.bytes * factor)
    }

    static func += (sum: inout DataSize, size: DataSize) {
        sum.objects += size.objects
        sum.bytes += size.bytes
    }
}

/// The sizes of a cluster's PGs and OSDs, from the best statistics that are available.
struct ClusterUsage: Sendable {
    enum Basis: String, Sendable {
        /// The manager's statistics of each PG and OSD.
        case pgStatistics = "pg_statistics"
        /// The totals of each pool, spread evenly over its PGs, and the total capacity, spread by CRUSH weight.
        case poolTotals = "pool_totals"
        case unknown
    }

    let basis: Basis
    private let map: OSDMap
    private let statistics: PGMap?
    private let digest: PGMapDigest
    /// The bytes of capacity per unit of CRUSH weight, and the weight of each OSD.
    private var weights: (capacity: Double, ofOSD: [Int32: UInt32]) = (0, [:])

    init(of map: OSDMap, statistics: PGMap?, digest: PGMapDigest) {
        (self.map, self.statistics, self.digest) = (map, statistics, digest)
        basis = statistics != nil ? .pgStatistics : digest.osdSum.statfs.total > 0 ? .poolTotals : .unknown
        guard basis == .poolTotals else { return }
        for bucket in map.crush.existingBuckets where !map.crush.isShadow(bucket.id) {
            for (item, weight) in zip(bucket.items, bucket.itemWeights) where item >= 0 {
                weights.ofOSD[item] = weight
            }
        }
        // The manager leaves OSDs that are out from its sums.
        let total = weights.ofOSD.reduce(0.0) { $0 + (map.isIn($1.key) ? Double($1.value) : 0) }
        weights.capacity = total > 0 ? Double(digest.osdSum.statfs.total) / total : 0
    }

    /// The user data in a pool; nil if it is unknown.
    func size(ofPool pool: Int64) -> DataSize? {
        guard basis != .unknown else { return nil }
        return digest.poolSum[Int32(truncatingIfNeeded: pool)].map { DataSize($0.stats.sum) }
    }

    /// The user data in each of a pool's PGs, by seed. A PG without statistics gets its share of the pool.
    func sizes(ofPGsIn id: Int64) -> [DataSize] {
        guard let pool = map.pools[id] else { return [] }
        let reported = (0..<pool.pgNum).map {
            report(of: PGID(pool: id, seed: $0)).map { DataSize($0.stats.sum) }
        }
        let knownShare = reported.indices.reduce(0.0) {
            $0 + (reported[$1] == nil ? 0 : pool.share(of: UInt32($1)))
        }
        let total = (size(ofPool: id) ?? DataSize()) * (knownShare > 0 ? 1 / knownShare : 1)
        return reported.indices.map { reported[$0] ?? total * pool.share(of: UInt32($0)) }
    }

    /// The number of PGs for which the manager has no statistics.
    var unreportedPGs: Int { statistics.map { Int($0.digest.numPGUnknown) } ?? 0 }

    /// Whether the statistics show every PG in these states.
    func areAllPGs(_ states: PGState) -> Bool {
        let count = digest.numPGByState.hashOrder.reduce(0) {
            $0 + (PGState(rawValue: $1.key).isSuperset(of: states) ? Int($1.value) : 0)
        }
        return count >= map.pools.reduce(0) { $0 + Int($1.value.pgNum) }
    }

    /// Whether some PGs are in a state that waiting does not end.
    var hasStuckPGs: Bool {
        digest.numPGByState.hashOrder.contains {
            $0.value > 0
                && !PGState(rawValue: $0.key).isDisjoint(with: [
                    .down, .incomplete, .stale, .recoveryUnfound, .backfillUnfound,
                ])
        }
    }

    /// The OSDs that have all objects of a degraded PG; nil if the PG is not known to be degraded.
    func completeCopies(of pg: PGID) -> [Int32]? {
        guard let report = report(of: pg), report.state.contains(.degraded), !report.availNoMissing.isEmpty
        else { return nil }
        return report.availNoMissing.map(\.osd)
    }

    /// The running OSDs of a PG's last report.
    func lastHolders(of pg: PGID) -> [Int32] {
        (report(of: pg)?.acting ?? []).map { map.isUp($0) ? $0 : CrushMapper.none }
    }

    private func report(of pg: PGID) -> PGStat? {
        statistics?.pgStats[pg].flatMap { $0.state.isEmpty ? nil : $0 }
    }

    /// The bytes that OSDs allocate per byte of a pool's copies and shards, which reflects compression and the
    /// padding of small objects.
    func allocationRatio(ofPool id: Int64) -> Double {
        guard let store = digest.poolSum[Int32(truncatingIfNeeded: id)]?.storeStats, store.dataStored > 0,
            store.allocated > 0
        else { return 1 }
        let omap = Double(max(0, store.omapAllocated))
        return (Double(store.allocated) + omap) / (Double(store.dataStored) + omap)
    }

    /// An OSD's capacity and used bytes; nil if they are unknown.
    ///
    /// Without statistics, the estimate is the OSD's PGs plus its share of the space that no pool accounts for.
    /// - Parameters:
    ///   - held: the bytes of the OSD's PGs.
    ///   - total: the bytes of the PGs of all OSDs.
    func space(of osd: Int32, holding held: Double, of total: Double) -> (capacity: Double, used: Double)? {
        guard let statistics else {
            let (capacity, sum) = (weights.capacity * Double(weights.ofOSD[osd] ?? 0), digest.osdSum.statfs)
            guard capacity > 0 else { return nil }
            let overhead = max(0, Double(sum.total) - Double(sum.available) - total)
            return (capacity, held + overhead * capacity / Double(sum.total))
        }
        if let space = statistics.osdStats[osd]?.statfs, space.total > 0, space.available <= space.total {
            return (Double(space.total), Double(space.usedRaw))
        }
        return nil
    }
}

extension PGPool {
    /// The fraction of the pool's objects that a PG holds. If `pg_num` is not a power of two, the PGs that are not
    /// split yet hold twice as much as the others.
    func share(of seed: UInt32) -> Double {
        let slots = Double(pgNumMask) + 1
        let isUnsplit = pgNum > 1 && seed <= pgNumMask >> 1 && seed + (pgNumMask >> 1) + 1 >= pgNum
        return (isUnsplit ? 2 : 1) / slots
    }
}
