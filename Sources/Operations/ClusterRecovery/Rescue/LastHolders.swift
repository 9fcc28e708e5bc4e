import CephEncoding
import CephPlacement

/// Finds the PGs whose newest data is only on absent OSDs, as far as the OSD maps show.
///
/// While a PG's acting set is unchanged, all its members receive every write. The acting set of the last writable
/// interval therefore has all data. Other copies may be incomplete, so OSDs do not use them
/// (`PastIntervals::check_new_interval` in src/osd/osd_types.cc).
struct LastHolders {
    /// The number of such PGs, by pool.
    private(set) var missing: [Int64: Int] = [:]
    /// The absent OSDs that hold these PGs.
    private(set) var holders: Set<Int32> = []
    private let absent: Set<Int32>

    /// A PG's acting set during an interval whose first epoch is not known yet.
    private struct Interval {
        let pg: PGID
        var acting: [Int32]
        var primary: Int32
        /// The primary's info at the end of the interval.
        var info = OSDInfo()

        init(_ pg: PGID, _ mapper: PGMapper, _ map: OSDMap) {
            self.pg = pg
            mapper.locate(pg)
            (acting, primary) = (mapper.placement.acting, mapper.placement.actingPrimary)
            if map.osdInfos.indices.contains(Int(primary)) { info = map.osdInfos[Int(primary)] }
        }

        var members: [Int32] { acting.filter { $0 >= 0 && $0 != CrushMapper.none } }

        /// Whether the PG could accept writes, given an epoch of the interval. An earlier epoch proves this for
        /// more PGs.
        func wasWritable(since epoch: UInt32, _ pool: PGPool) -> Bool {
            !members.isEmpty && members.count >= Int(pool.minSize) && info.upThru >= epoch
        }
    }

    init() { absent = [] }

    /// - Parameter earlier: the map of an earlier epoch, if there is one.
    init(_ newest: OSDMap, absent: Set<Int32>, earlier: (UInt32) -> OSDMap?) {
        self.absent = absent
        guard !absent.isEmpty else { return }
        let mapper = PGMapper(newest)
        var open: [Interval] = []
        // With very many PGs, only the most recent epochs are examined.
        var budget = 500_000
        for (number, pool) in newest.pools where pool.pgNum <= budget {
            open += (0..<pool.pgNum).map { Interval(PGID(pool: number, seed: $0), mapper, newest) }
        }
        var epoch = newest.epoch
        while !open.isEmpty {
            open.removeAll { interval in
                guard let pool = newest.pools[interval.pg.pool], interval.wasWritable(since: epoch, pool)
                else { return false }
                note(interval, pool, newest)
                return true
            }
            budget -= open.count
            guard epoch > 1, budget > 0, let map = earlier(epoch - 1) else { break }
            epoch -= 1
            let mapper = PGMapper(map)
            open = open.compactMap { interval in
                // A PG had no data before its pool was created.
                guard map.pools.contains(interval.pg.pool) else { return nil }
                let before = Interval(interval.pg, mapper, map)
                let isSame = before.acting == interval.acting && before.primary == interval.primary
                return isSame ? interval : before
            }
        }
        for interval in open {
            if let pool = newest.pools[interval.pg.pool] { note(interval, pool, newest) }
        }
    }

    private mutating func note(_ interval: Interval, _ pool: PGPool, _ map: OSDMap) {
        let members = interval.members
        let profile = map.erasureCodeProfiles[pool.erasureCodeProfile]
        let needed = pool.isErasure ? profile?["k"].flatMap { Int($0) } ?? Int(pool.minSize) : 1
        let gone = members.filter(absent.contains)
        guard !gone.isEmpty, members.count - gone.count < needed else { return }
        missing[interval.pg.pool, default: 0] += 1
        holders.formUnion(gone)
    }
}
