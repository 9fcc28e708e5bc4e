import CephEncoding
import CephPlacement

/// Two pools to which two histories gave the same id. OSDs would take their PGs for replicas of each other.
package struct PoolClash: Hashable {
    let id: Int64
    /// The name of the pool that the new map has.
    let kept: String
    let dropped: String
    /// The creation time identifies the dropped pool, whose name may be that of the kept one.
    let created: UTime

    /// - Parameters:
    ///   - new: the map of the new store.
    ///   - maps: the newest maps of the cluster's stores and OSDs, on all sides.
    static func all(in new: OSDMap, among maps: [OSDMap]) -> [PoolClash] {
        var clashes: Set<PoolClash> = []
        for map in maps {
            for (id, pool) in map.pools {
                guard let kept = new.pools[id], kept.createTime != pool.createTime else { continue }
                let keptName = new.poolNames[id] ?? "\(id)"
                let droppedName = map.poolNames[id] ?? "\(id)"
                clashes.insert(
                    PoolClash(id: id, kept: keptName, dropped: droppedName, created: pool.createTime))
            }
        }
        return clashes.sorted { ($0.id, $0.created) < ($1.id, $1.created) }
    }

    var loss: RescueLoss {
        RescueLoss(
            what: "pool \(dropped)",
            meaning: "two pools had the same id, \(id), and the new map has \(kept). \(step)")
    }

    /// The step that must precede the start of the OSDs. Each OSD is asked itself, because the sources may lack its map, or
    /// may be older than an earlier recovery that has resolved the clash.
    package var step: String {
        let tool = "ceph-objectstore-tool --no-mon-config --data-path OSD_DIRECTORY"
        return """
            BEFORE you start any monitor or OSD, remove the PGs of the lost pool \(dropped), or OSDs \
            mix them with those of \(kept) and delete objects of both. \
            On EVERY OSD, run `\(tool) --op get-osdmap --file map && \
            TZ=UTC osdmaptool map --dump json > map.json && grep -cF '\(created)' map.json`. If that fails before it prints a \
            number, correct the cause. If the number is above 0, the OSD has the lost pool: list its PGs with \
            `\(tool) --op list-pgs`, and save and remove each PG \(id).* with `\(tool) --op export-remove --pgid PG --file FILE`, \
            with a new FILE each time. If the OSD has a container, run these commands in a shell there, and keep FILE on the host
            """
    }
}
