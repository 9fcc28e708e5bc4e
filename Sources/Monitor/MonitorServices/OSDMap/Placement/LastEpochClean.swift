import CephCommon
import CephEncoding
import CephPlacement

/// The lowest epoch in which any PG was last clean, from the OSDs' reports on single PGs (src/mon/OSDMonitor.h:
/// `LastEpochClean`). Older maps are not needed.
struct LastEpochClean {
    private struct Pool {
        /// The last clean epoch of each PG; 0 if it has not been reported.
        var epochs: [UInt32] = []
        /// The cached minimum of `epochs`; nil if it must be recomputed.
        var floor: UInt32?

        mutating func raise(_ seed: Int, to epoch: UInt32, of count: Int) {
            resize(to: count)
            guard epochs[seed] < epoch else { return }
            if floor == epochs[seed] { floor = nil }
            epochs[seed] = epoch
        }

        /// A pool may have more or fewer PGs than when it was last reported.
        mutating func resize(to count: Int) {
            guard epochs.count != count else { return }
            if epochs.count > count {
                epochs.removeLast(epochs.count - count)
            } else {
                epochs += [UInt32](repeating: 0, count: count - epochs.count)
            }
            floor = nil
        }

        mutating func lowest() -> UInt32 {
            if let floor { return floor }
            let found = epochs.min() ?? 0
            floor = found
            return found
        }
    }

    private var pools: [Int64: Pool] = [:]

    mutating func remove(_ pool: Int64) { pools[pool] = nil }

    /// - Parameter limit: the number of PGs in the pool. Reports about others are ignored.
    mutating func report(_ pg: PGID, _ epoch: UInt32, limit: UInt32) {
        guard pg.seed < limit else { return }
        pools[pg.pool, default: Pool()].raise(Int(pg.seed), to: epoch, of: Int(limit))
    }

    /// The lowest last-clean epoch; 0 until all PGs of all pools have been reported.
    mutating func lowerBound(_ map: OSDMap) -> UInt32 {
        var lowest = map.epoch
        for (number, pool) in map.pools {
            guard pools[number] != nil else { return 0 }
            pools[number]?.resize(to: Int(pool.pgNum))
            lowest = min(lowest, pools[number]?.lowest() ?? 0)
        }
        return lowest
    }

    func dump(to formatter: inout CephFormatter) {
        formatter.array("per_pool") { list in
            for (number, pool) in pools.sorted(by: { $0.key < $1.key }) {
                list.object("pool") {
                    $0.int("poolid", number)
                    // Until all PGs have been reported, Ceph shows the lowest reported epoch.
                    $0.int("floor", pool.epochs.lazy.filter { $0 > 0 }.min() ?? .max)
                }
            }
        }
    }
}
