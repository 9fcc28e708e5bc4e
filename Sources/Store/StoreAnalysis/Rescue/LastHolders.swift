import CephTypes

/// Placement groups whose newest data only absent OSDs have, as far as OSD maps tell.
///
/// As long as the same OSDs act for a group, all of them get what is written. Those that acted when it could last be
/// written have everything; of other copies nobody knows whether they are complete, so OSDs don't use them
/// (`PastIntervals::check_new_interval` in src/osd/osd_types.cc).
struct LastHolders {
    /// The number of such groups, by pool.
    private(set) var missing: [Int64: Int] = [:]
    /// The OSDs that have them.
    private(set) var holders: Set<Int32> = []
    private let absent: Set<Int32>

    /// The OSDs that act for a group, from an epoch on that is not known yet.
    private struct Interval {
        let group: PGID
        var acting: [Int32]
        var primary: Int32
        /// Of the primary, when the interval ended.
        var info = OSDInfo()

        init(_ group: PGID, _ mapper: PGMapper, _ map: OSDMap) {
            self.group = group
            mapper.locate(group)
            (acting, primary) = (mapper.placement.acting, mapper.placement.actingPrimary)
            if map.osdInfos.indices.contains(Int(primary)) { info = map.osdInfos[Int(primary)] }
        }

        var members: [Int32] { acting.filter { $0 >= 0 && $0 != CrushMapper.none } }

        /// Whether the group took writes, given an epoch of the interval; the earlier it is, the more are known to have.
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
        // With very many groups, the last epochs have to do.
        var budget = 500_000
        for (number, pool) in newest.pools where pool.pgNum <= budget {
            open += (0..<pool.pgNum).map { Interval(PGID(pool: number, seed: $0), mapper, newest) }
        }
        var epoch = newest.epoch
        while !open.isEmpty {
            open.removeAll { interval in
                guard let pool = newest.pools[interval.group.pool], interval.wasWritable(since: epoch, pool)
                else { return false }
                note(interval, pool, newest)
                return true
            }
            budget -= open.count
            guard epoch > 1, budget > 0, let map = earlier(epoch - 1) else { break }
            epoch -= 1
            let mapper = PGMapper(map)
            open = open.compactMap { interval in
                // Before its pool was made, a group had nothing.
                guard map.pools.contains(interval.group.pool) else { return nil }
                let before = Interval(interval.group, mapper, map)
                let isSame = before.acting == interval.acting && before.primary == interval.primary
                return isSame ? interval : before
            }
        }
        for interval in open {
            if let pool = newest.pools[interval.group.pool] { note(interval, pool, newest) }
        }
    }

    private mutating func note(_ interval: Interval, _ pool: PGPool, _ map: OSDMap) {
        let members = interval.members
        let profile = map.erasureCodeProfiles[pool.erasureCodeProfile]
        let needed = pool.isErasure ? profile?["k"].flatMap { Int($0) } ?? Int(pool.minSize) : 1
        let gone = members.filter(absent.contains)
        guard !gone.isEmpty, members.count - gone.count < needed else { return }
        missing[interval.group.pool, default: 0] += 1
        holders.formUnion(gone)
    }
}
