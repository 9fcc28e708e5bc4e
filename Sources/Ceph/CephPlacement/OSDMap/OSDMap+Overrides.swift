import CephEncoding

extension OSDMap {
    /// The PGs whose upmaps or temporary mappings differ from those of another map.
    /// - Returns: nil if the maps also differ in anything that may concern other PGs.
    package func overriddenPGs(since old: OSDMap) -> Set<PGID>? {
        // Only the fields that are known to be harmless are ignored, so that a new field counts as a difference.
        var rest = old
        rest.epoch = epoch
        rest.modified = modified
        rest.crc = crc
        rest.verifiedCRC = verifiedCRC
        rest.blocklist = blocklist
        rest.rangeBlocklist = rangeBlocklist
        var pgs: Set<PGID> = []
        func adopt<Value: Equatable>(_ field: WritableKeyPath<OSDMap, CephMap<PGID, Value>>) {
            let before = old[keyPath: field]
            let after = self[keyPath: field]
            rest[keyPath: field] = after
            guard before != after else { return }
            for (pg, value) in before where after[pg] != value { pgs.insert(pg) }
            for (pg, _) in after where !before.contains(pg) { pgs.insert(pg) }
        }
        adopt(\.pgUpmap)
        adopt(\.pgUpmapItems)
        adopt(\.pgUpmapPrimaries)
        adopt(\.pgTemp)
        adopt(\.primaryTemp)
        return rest == self ? pgs : nil
    }
}
