import CephCluster
import CephCommands
import CephEncoding
import CephPlacement
import Monitor

/// The risks of losing data or secrets.
struct RemovalRisks {
    let before: SandboxState
    let after: SandboxState
    let configKeys: [ConfigKeyChange]
    let usage: ClusterUsage
    let data: DataLocation
    let hasDownPGs: Bool

    var all: [PlanRisk] {
        let filesystems = before.fsMap.filesystems.filter { !after.fsMap.filesystems.contains($0.key) }
        let others = [
            PlanRisk(.dataLoss, "SNAPSHOT_DELETED", snapshots, "pool snapshot", "deleted"),
            PlanRisk(
                .dataLoss, "FS_DELETED", filesystems.values.map(\.mdsMap.fsName), "file system", "deleted"),
            PlanRisk(.dataLoss, "OSD_LOST", lostOSDs, "OSD", "declared lost"),
            PlanRisk(
                data.areAllPGsActive && !hasDownPGs ? .degraded : .dataLoss, "OSD_REMOVED", removedOSDs,
                "OSD", "removed before all PGs are known to be clean"),
        ]
        return pools + (others + secrets).compactMap(\.self)
    }

    /// The loss by a command whose effect the maps do not show.
    static func risk(of command: CommandArguments, in map: OSDMap, _ usage: ClusterUsage) throws -> PlanRisk?
    {
        switch command.prefix {
        case "osd force-create-pg":
            return PlanRisk(
                .dataLoss, "PG_RECREATED", [try command.required("pgid")], "PG", "recreated without data")
        case "osd pool force-remove-snap" where try !command.bool("dry_run"):
            return PlanRisk(
                .dataLoss, "SNAPSHOT_DELETED", [try command.required("pool")], "pool",
                "with snapshots removed by force")
        case "fs reset":
            return PlanRisk(
                .dataLoss, "FS_RESET", [try command.required("fs_name")], "file system", "reset to one rank")
        case "fs new" where try command.bool("force") && !command.bool("recover"):
            let pool = try command.required("metadata")
            guard let id = map.pool(named: pool), usage.size(ofPool: id)?.objects != 0 else { return nil }
            return PlanRisk(
                .dataLoss, "FS_RESET", [pool], "pool", "whose objects a new file system may overwrite")
        default: return nil
        }
    }

    /// The secrets of a removed OSD are of no further use, and neither is the cephx key of one that is down and out.
    private var secrets: [PlanRisk?] {
        let map = after.osdMap
        let osds = map.osdNumbers.filter {
            map.exists($0) && !map.isDestroyed($0)
                && before.osdMap.osdUUIDs.dropFirst(Int($0)).first == map.osdUUIDs[Int($0)]
        }
        func namesDisk(_ text: String) -> Bool { osds.contains { text.contains("\(map.osdUUIDs[Int($0)])") } }
        func keyRisk(_ code: String, _ names: [AuthEntityName], _ fate: String) -> PlanRisk? {
            let isUsed = names.contains {
                $0.type == .osd
                    ? Int32($0.id).map { osds.contains($0) && (map.isUp($0) || map.isIn($0)) } ?? false
                    : !$0.id.hasPrefix("osd-lockbox.") || namesDisk($0.id)
            }
            return PlanRisk(isUsed ? .outage : .notice, code, names.map(\.description), "cephx key", fate)
        }
        func valueRisk(_ code: String, isDeleted: Bool, _ fate: String) -> PlanRisk? {
            let keys = configKeys.filter {
                $0.old != nil && !$0.isConfiguration && ($0.new == nil) == isDeleted
            }.map(\.key)
            return PlanRisk(
                keys.contains { $0.hasPrefix("dm-crypt/") && namesDisk($0) } ? .dataLoss : .notice, code,
                keys, "config-key", fate)
        }
        let changed = before.keys(changedIn: after)
        let replaced = changed.filter { name, old in
            after.keys[name].map { $0.key.secret != old.key.secret } ?? false
        }
        return [
            keyRisk("KEY_DELETED", changed.keys.filter { !after.keys.contains($0) }, "deleted"),
            keyRisk("KEY_REPLACED", replaced.keys, "replaced"),
            valueRisk("CONFIG_KEY_DELETED", isDeleted: true, "deleted"),
            valueRisk("CONFIG_KEY_REPLACED", isDeleted: false, "overwritten"),
        ]
    }

    private var pools: [PlanRisk] {
        before.osdMap.poolNames.filter { !after.osdMap.pools.contains($0.key) }.map { id, name in
            let contents = usage.size(ofPool: id).map {
                "\(counted(Int(clamping: $0.objects.asCount), "object")), \($0.bytes.asBytes)"
            }
            return PlanRisk(
                severity: .dataLoss, code: "POOL_DELETED",
                message: "pool \(name) deleted with \(contents ?? "all its objects")",
                items: [name])
        }
    }

    private var snapshots: [String] {
        before.osdMap.pools.flatMap { id, pool -> [String] in
            guard let remaining = after.osdMap.pools[id]?.snaps else { return [] }
            let name = before.osdMap.poolNames[id] ?? "\(id)"
            return pool.snaps.filter { !remaining.contains($0.key) }.map { "\(name)@\($0.value.name)" }
        }
    }

    private var lostOSDs: [String] {
        zip(before.osdMap.osdInfos, after.osdMap.osdInfos).enumerated()
            .filter { $1.1.lostAt > $1.0.lostAt }.map { "osd.\($0.offset)" }
    }

    /// The OSDs that are removed or destroyed while PGs may still need their copies.
    private var removedOSDs: [String] {
        let (old, new) = (data.map, after.osdMap)
        guard !new.pools.isEmpty else { return [] }
        return old.osdNumbers.filter { osd in
            let isRemoved =
                old.exists(osd) && !old.isDestroyed(osd) && (!new.exists(osd) || new.isDestroyed(osd))
            // The statistics of a store can be older than the failure of an OSD that is still in.
            return isRemoved && (!data.areAllPGsClean || hasDownPGs || old.isIn(osd) && !old.isUp(osd))
        }.map { "osd.\($0)" }
    }
}

extension SandboxState {
    /// The keys that a later state has changed or removed. Most steps change none, and then both states share their storage.
    func keys(changedIn later: SandboxState) -> CephMap<AuthEntityName, EntityAuth> {
        keys == later.keys ? [:] : keys.filter { later.keys[$0.key] != $0.value }
    }
}
