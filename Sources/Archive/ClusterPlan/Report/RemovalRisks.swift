import CephEncoding
import CephTypes
import Monitor

/// The risks of losing data, secrets or access.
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
        let removedValues = configKeys.filter { $0.new == nil && !$0.isConfiguration }
        return pools
            + [
                risk("SNAPSHOT_DELETED", snapshots, "pool snapshot", "deleted"),
                risk("FS_DELETED", filesystems.values.map(\.mdsMap.fsName), "file system", "deleted"),
                risk("OSD_LOST", lostOSDs, "OSD", "declared lost"),
                risk("KEY_DELETED", removedKeys.map(\.description), "cephx key", "deleted"),
                risk("KEY_REPLACED", replacedKeys.keys.map(\.description), "cephx key", "replaced"),
                risk("CONFIG_KEY_DELETED", removedValues.map(\.key), "config-key", "deleted"),
            ].compactMap(\.self)
    }

    private func risk(_ code: String, _ items: [String], _ noun: String, _ fate: String) -> PlanRisk? {
        guard !items.isEmpty else { return nil }
        return PlanRisk(
            code: code, message: "\(counted(items.count, noun)) \(fate): \(abbreviated(items))", items: items)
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

    /// The connected clients that lack a feature which only the new OSD map requires.
    func lockedOut(_ clients: [ClientGroup]) -> [PlanRisk] {
        let old = before.osdMap.requiredFeatures(of: .client).features.rawValue
        let added = after.osdMap.requiredFeatures(of: .client).features.rawValue & ~old
        return clients.filter {
            [.client, .mds, .mgr].contains($0.type) && added & ~$0.features.rawValue != 0
        }.map {
            let release = $0.features.namedRelease(at: after.monMap.level)
            return PlanRisk(
                code: "CLIENTS_LOCKED_OUT",
                message: "\(counted($0.count, "connected \($0.type.name)")) at \(release) locked out: "
                    + "the new map requires \(after.osdMap.minCompatClient)",
                items: ["0x" + String($0.features.rawValue, radix: 16)])
        }
    }
}

/// The health checks that a plan raises and clears.
struct HealthChanges {
    /// The checks that are new, or that affect more items than before.
    let raised: [PlanRisk]
    let cleared: [String]

    init(from before: HealthCheckMap, to after: HealthCheckMap) {
        raised = after.checks.filter { code, check in
            check.severity != .ok && before.checks[code].map { $0.count < check.count } ?? true
        }.map {
            PlanRisk(
                code: $0.key, message: "\($0.value.severity): \($0.value.summary)", items: $0.value.detail)
        }
        cleared = before.checks.filter { $0.value.severity != .ok && !after.checks.contains($0.key) }.keys
    }
}
