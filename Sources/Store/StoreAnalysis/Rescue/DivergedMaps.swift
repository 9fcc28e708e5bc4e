import CephEncoding
import CephPlacement
import CephTypes
import MonitorStore

/// The newest map that an OSD has.
package struct SeenMap: Sendable {
    package let osd: Int32
    package let map: OSDMap

    package init(osd: Int32, map: OSDMap) { (self.osd, self.map) = (osd, map) }
}

/// Two histories of one cluster: OSDs know maps that the recovered monitors never had.
///
/// An OSD deletes the PGs of every pool that the next map lacks. The next map therefore has the pools of both
/// histories. Nothing that OSDs have acted on goes backwards in it: the epoch, pool ids, snapshot ids and numbers of PGs are
/// at least those of every known map. The rest comes from one side.
struct DivergedMaps {
    let joined: OSDMap
    /// The map that ``joined`` continues.
    let base: OSDMap
    /// The pools that the newest store does not know.
    let returned: [String]
    /// The pools that have fewer PGs in some of the known maps than in ``joined``.
    let resized: [String]

    /// Nil if the OSDs' maps are of the same history.
    /// - Parameters:
    ///   - newest: the newest map of all stores.
    ///   - seen: the newest maps of the OSDs on the chosen side.
    ///   - others: the newest maps of the other OSDs. They provide the base only if the chosen side has no OSD.
    ///   - stored: the map of an earlier epoch of the same history.
    init?(_ newest: OSDMap, _ seen: [OSDMap], _ others: [OSDMap], stored: (UInt64) -> OSDMap?) {
        let apart = seen.filter { !Self.isOfOneHistory($0, newest, stored) }
        guard !apart.isEmpty || !others.isEmpty else { return nil }
        let base = (seen.isEmpty ? others : apart).max { $0.epoch < $1.epoch } ?? newest
        let known = apart + [newest] + others
        self.base = base
        var joined = base
        for map in known {
            // A pool that one history removed is restored, because OSDs of the other may have its only data.
            for (number, pool) in map.pools where !joined.pools.contains(number) {
                joined.pools[number] = pool
                joined.poolNames[number] = Self.free(map.poolNames[number] ?? "\(number)", number, in: joined)
            }
        }
        joined.poolMax = (known + seen).map(\.poolMax).max() ?? base.poolMax
        joined.modified = known.map(\.modified).max() ?? base.modified
        joined.epoch = (known.map(\.epoch).max() ?? base.epoch) &+ 1
        joined.crc = nil
        for map in known { joined.raisePoolCounters(to: map) }
        self.joined = joined
        let resized = joined.pools.filter { id, pool in
            (known + seen).contains { map in map.pools[id].map { $0.pgNum < pool.pgNum } == true }
        }
        self.resized = resized.keys.map { joined.poolNames[$0] ?? "\($0)" }
        returned = joined.pools.keys.filter { !newest.pools.contains($0) }.map {
            joined.poolNames[$0] ?? "\($0)"
        }
    }

    private static func free(_ name: String, _ number: Int64, in map: OSDMap) -> String {
        map.poolNames.contains { $0.value == name } ? "\(name).\(number)" : name
    }

    /// Whether `seen` is `newest` or one of its predecessors.
    static func isOfOneHistory(
        _ seen: OSDMap, _ newest: OSDMap, _ stored: (UInt64) -> OSDMap?
    ) -> Bool {
        if seen.epoch == newest.epoch { return seen.modified == newest.modified }
        guard seen.epoch < newest.epoch else { return false }
        if let same = stored(UInt64(seen.epoch)) { return same.modified == seen.modified }
        // The store has trimmed that epoch, because the OSD was down for a long time.
        return seen.poolMax <= newest.poolMax && seen.modified <= newest.modified
            && seen.pools.allSatisfy { number, pool in
                newest.pools[number].map { $0.createTime == pool.createTime } ?? true
            }
    }
}

extension OSDMap {
    fileprivate mutating func raisePoolCounters(to other: OSDMap) {
        for (id, theirs) in other.pools {
            guard var pool = pools[id] else { continue }
            // Removing a snapshot also destroys any other snapshot of the pool that has the same id.
            if pool.snapSeq < theirs.snapSeq {
                pool.snapSeq = theirs.snapSeq
                pool.snapEpoch = epoch
            }
            // A merge that OSDs have not prepared leaves PGs unreadable. A split across the gap in the epochs only aborts
            // an OSD until it has split all its PGs.
            if pool.pgNum < theirs.pgNum, pool.createTime == theirs.createTime {
                pool.pgNum = theirs.pgNum
                pool.pgNumPending = theirs.pgNum
                pool.pgNumTarget = theirs.pgNumTarget
                pool.pgpNum = theirs.pgpNum
                pool.pgpNumTarget = theirs.pgpNumTarget
            }
            pools[id] = pool
        }
    }

    /// Whether `seen` is this map or one of its predecessors.
    /// - Parameter store: the store that has this map.
    package func continues(_ seen: OSDMap, in store: any KeyValueReader) -> Bool {
        DivergedMaps.isOfOneHistory(seen, self) { epoch in
            try? store.value(of: .full(StorePrefix.osdMap, epoch)).map { try OSDMap.decode(from: $0) }
        }
    }
}
