import CephPlacement

/// The newest map that an OSD has.
package struct SeenMap: Sendable {
    package let osd: Int32
    package let map: OSDMap

    package init(osd: Int32, map: OSDMap) { (self.osd, self.map) = (osd, map) }
}

/// Two histories of one cluster: monitors were restarted from an old store, and OSDs know maps that these
/// monitors never had.
///
/// An OSD deletes the PGs of every pool that the next map lacks. The next map is therefore built from the OSDs'
/// newest map, with the pools of both histories, and with an epoch above all known ones.
struct DivergedMaps {
    let joined: OSDMap
    /// The pools that the newest store does not know.
    let returned: [String]
    /// Pools whose id was also assigned in the other history. Their objects cannot be distinguished.
    let clashing: [String]

    /// Nil if the OSDs' maps are of the same history.
    /// - Parameters:
    ///   - newest: the newest map of all stores.
    ///   - stored: the map of an earlier epoch of the same history.
    init?(_ newest: OSDMap, _ seen: [SeenMap], stored: (UInt64) -> OSDMap?) {
        let others = seen.map(\.map).filter { !Self.isOfOneHistory($0, newest, stored) }
        guard let base = others.max(by: { $0.epoch < $1.epoch }) else { return nil }
        let known = others + [newest]
        var joined = base
        var clashing: Set<String> = []
        for map in known {
            for (number, pool) in map.pools {
                let name = map.poolNames[number] ?? "\(number)"
                if let mine = joined.pools[number] {
                    if mine.createTime != pool.createTime { clashing.insert(name) }
                } else {
                    // A pool that one history removed is restored, because OSDs of the other may have its only data.
                    joined.pools[number] = pool
                    joined.poolNames[number] = Self.free(name, number, in: joined)
                }
            }
        }
        joined.poolMax = (known + seen.map(\.map)).map(\.poolMax).max() ?? base.poolMax
        joined.modified = known.map(\.modified).max() ?? base.modified
        joined.epoch = (known.map(\.epoch).max() ?? base.epoch) &+ 1
        joined.crc = nil
        self.joined = joined
        self.clashing = clashing.sorted()
        returned = joined.pools.keys.filter { !newest.pools.contains($0) }.map {
            joined.poolNames[$0] ?? "\($0)"
        }
    }

    private static func free(_ name: String, _ number: Int64, in map: OSDMap) -> String {
        map.poolNames.contains { $0.value == name } ? "\(name).\(number)" : name
    }

    private static func isOfOneHistory(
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
