import CephEncoding
import CephPlacement
import DamagedStores
import MonitorStore
import NIOCore
import SeededRandom

/// A history of OSD maps that starts from a real store.
struct MapHistory {
    private(set) var maps: [OSDMap]
    /// The store transaction for each epoch.
    private var values: [UInt32: StoreTransaction] = [:]

    init(_ first: OSDMap) { maps = [first] }

    var last: OSDMap { maps[maps.count - 1] }

    /// Makes the next epoch.
    mutating func commit(at time: UInt32, _ body: (inout OSDMap.Incremental) -> Void) throws {
        var change = OSDMap.Incremental(epoch: last.epoch + 1, fsid: last.fsid)
        change.modified = UTime(seconds: time)
        body(&change)
        var next = last
        try next.apply(change)
        let features = next.encodingFeatures
        let (full, crc) = next.encodedWithCRC(features: features)
        change.fullCRC = crc
        var transaction = StoreTransaction()
        transaction.put("osdmap", "full_\(next.epoch)", full)
        transaction.put(
            "osdmap", UInt64(next.epoch), change.encodedWithCRC(features: features).bytes)
        transaction.put("osdmap", "last_committed", version: UInt64(next.epoch))
        transaction.put("osdmap", "full_latest", version: UInt64(next.epoch))
        values[next.epoch] = transaction
        maps.append(next)
    }

    mutating func makePool(at time: UInt32) throws {
        let number = Int64(last.poolMax) + 1
        try commit(at: time) { change in
            var pool = PGPool()
            pool.createTime = UTime(seconds: time)
            (pool.size, pool.pgNum, pool.pgpNum) = (2, 8, 8)
            change.newPools[number] = pool
            change.newPoolNames[number] = "pool\(number)-\(time)"
            change.newPoolMax = number
        }
    }

    /// A history that diverges from this one at an earlier epoch.
    func forked(at epoch: UInt32) -> MapHistory {
        var fork = self
        fork.maps.removeAll { $0.epoch > epoch }
        fork.values = values.filter { $0.key <= epoch }
        return fork
    }

    /// The store of a monitor that stopped at an epoch.
    func store(at epoch: UInt32, on old: MemoryStore) throws -> MemoryStore {
        let store = old.copy()
        for (_, transaction) in values.sorted(by: { $0.key < $1.key }) where transaction.isUpTo(epoch) {
            try store.apply(transaction)
        }
        return store
    }
}

extension StoreTransaction {
    fileprivate func isUpTo(_ epoch: UInt32) -> Bool {
        operations.contains { operation in
            if case .put(let key, _) = operation { return UInt32(key.key).map { $0 <= epoch } ?? false }
            return false
        }
    }
}

/// A model of an OSD. It holds PGs of all pools that it has seen, and deletes the pools that a newer map
/// lacks.
struct ModelOSD {
    let number: Int32
    let seen: OSDMap
    /// The final maps of the histories that contain the OSD's map. A pool that is missing from one of them
    /// was deleted on purpose.
    let ends: [OSDMap]

    /// The pools whose data the OSD would delete although no operator removed them.
    func losses(with map: OSDMap) -> [String] {
        guard map.epoch > seen.epoch else { return [] }
        return seen.pools.keys.filter { pool in
            ends.allSatisfy { $0.pools.contains(pool) } && !map.pools.contains(pool)
        }
        .map { "\(seen.poolNames[$0] ?? "\($0)") of osd.\(number)" }
    }
}
