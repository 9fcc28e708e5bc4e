import CephEncoding
import CephTypes
import Monitor

/// The risks of losing data or secrets.
struct RemovalRisks {
    private let before: SandboxState
    private let after: SandboxState
    private let configKeys: [ConfigKeyChange]
    private let usage: ClusterUsage

    init(before: SandboxState, after: SandboxState, configKeys: [ConfigKeyChange], _ usage: ClusterUsage) {
        (self.before, self.after, self.configKeys, self.usage) = (before, after, configKeys, usage)
    }

    var all: [PlanRisk] {
        let filesystems = before.fsMap.filesystems.filter { !after.fsMap.filesystems.contains($0.key) }
        let removedKeys = before.keys.keys.filter { !after.keys.contains($0) }
        let replacedKeys = before.keys.filter { name, old in
            after.keys[name].map { $0.key.secret != old.key.secret } ?? false
        }
        let lostValues = configKeys.filter { $0.old != nil && !$0.isConfiguration }
        return pools
            + [
                PlanRisk("SNAPSHOT_DELETED", snapshots, "pool snapshot", "deleted"),
                PlanRisk("FS_DELETED", filesystems.values.map(\.mdsMap.fsName), "file system", "deleted"),
                PlanRisk("OSD_LOST", lostOSDs, "OSD", "declared lost"),
                PlanRisk("OSD_REMOVED", removedOSDs, "OSD", "removed before all PGs are known to be clean"),
                PlanRisk("KEY_DELETED", removedKeys.map(\.description), "cephx key", "deleted"),
                PlanRisk("KEY_REPLACED", replacedKeys.keys.map(\.description), "cephx key", "replaced"),
                PlanRisk(
                    "CONFIG_KEY_DELETED", lostValues.filter { $0.new == nil }.map(\.key), "config-key",
                    "deleted"),
                PlanRisk(
                    "CONFIG_KEY_REPLACED", lostValues.filter { $0.new != nil }.map(\.key), "config-key",
                    "overwritten"),
            ].compactMap(\.self)
    }

    private var pools: [PlanRisk] {
        before.osdMap.poolNames.filter { !after.osdMap.pools.contains($0.key) }.map { id, name in
            let contents = usage.size(ofPool: id).map {
                "\(counted(Int(clamping: $0.objects.asCount), "object")), \($0.bytes.asBytes)"
            }
            return PlanRisk(
                code: "POOL_DELETED", message: "pool \(name) deleted with \(contents ?? "all its objects")",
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
        let (old, new) = (before.osdMap, after.osdMap)
        guard !new.pools.isEmpty else { return [] }
        return old.osdNumbers.filter { osd in
            let isRemoved =
                old.exists(osd) && !old.isDestroyed(osd) && (!new.exists(osd) || new.isDestroyed(osd))
            // The statistics of a store can be older than the failure of an OSD that is still in.
            return isRemoved && (!usage.areAllPGsClean || old.isIn(osd) && !old.isUp(osd))
        }.map { "osd.\($0)" }
    }
}
