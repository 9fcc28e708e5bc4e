import CephPlacement

/// Two pools to which two histories gave the same id. OSDs would take their PGs for replicas of each other.
package struct PoolClash: Hashable {
    let id: Int64
    /// The name of the pool that the new map has.
    let kept: String
    let dropped: String
    /// The OSDs whose own map has the dropped pool.
    let holders: [Int32]
    /// Whether there are OSDs whose own map is unknown.
    let hasUnreadOSDs: Bool

    /// - Parameters:
    ///   - new: the map of the new store.
    ///   - stored: the newest maps of the cluster's stores, on all sides.
    ///   - seen: the newest maps of the OSDs that were read, on all sides.
    static func all(in new: OSDMap, stored: [OSDMap], seen: [SeenMap]) -> [PoolClash] {
        let read = Set(seen.map(\.osd))
        let hasUnreadOSDs = new.osdNumbers.contains { new.exists($0) && !read.contains($0) }
        var clashes: Set<PoolClash> = []
        for map in stored + seen.map(\.map) {
            for (id, pool) in map.pools {
                guard let kept = new.pools[id], kept.createTime != pool.createTime else { continue }
                let holders = seen.filter { $0.map.pools[id]?.createTime == pool.createTime }.map(\.osd)
                clashes.insert(
                    PoolClash(
                        id: id, kept: new.poolNames[id] ?? "\(id)", dropped: map.poolNames[id] ?? "\(id)",
                        holders: Set(holders).sorted(), hasUnreadOSDs: hasUnreadOSDs))
            }
        }
        return clashes.sorted { ($0.id, $0.dropped) < ($1.id, $1.dropped) }
    }

    var loss: RescueLoss {
        RescueLoss(
            what: "pool \(dropped)",
            meaning: "two pools had the same id, \(id), and the new map has \(kept). "
                + (step ?? "No OSD has the lost pool"))
    }

    /// The step that must precede the start of the OSDs; nil if no OSD can have the dropped pool.
    package var step: String? {
        var places = holders.map { "osd.\($0)" }
        if hasUnreadOSDs {
            places.append("each OSD that was not read and has run with that pool")
        }
        guard !places.isEmpty else { return nil }
        let tool = "ceph-objectstore-tool --no-mon-config --data-path OSD_DIRECTORY"
        return
            "BEFORE any OSD starts, remove the PGs of pool \(dropped), or OSDs mix them with those of \(kept) and delete "
            + "objects of both. On \(places.joined(separator: " and on ")), list the PGs with `\(tool) --op list-pgs`, and save "
            + "and remove each PG \(id).* with `\(tool) --op export-remove --pgid PG --file FILE`"
    }
}
