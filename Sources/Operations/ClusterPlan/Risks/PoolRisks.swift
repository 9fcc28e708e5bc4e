import CephCluster
import CephEncoding
import CephPlacement
import CephTypes

/// The risks that follow from the settings of existing pools.
struct PoolRisks {
    private let before: OSDMap
    private let after: OSDMap
    private let usage: ClusterUsage
    /// The file systems before the plan.
    private let fsMap: FSMap

    init(before: OSDMap, after: OSDMap, _ usage: ClusterUsage, fsMap: FSMap) {
        (self.before, self.after, self.usage, self.fsMap) = (before, after, usage, fsMap)
    }

    var all: [PlanRisk] { (settingRisks + clientRisks + [autoscalerRisk]).compactMap(\.self) }

    var gaps: [String] {
        after.pools.filter { id, new in
            guard let old = before.pools[id], usage.size(ofPool: id) == nil else { return false }
            return ![0, old.quotaMaxBytes].contains(new.quotaMaxBytes)
                || ![0, old.quotaMaxObjects].contains(new.quotaMaxObjects)
        }.keys.map {
            "whether pool \(after.poolNames[$0] ?? "\($0)") reaches its quota: there are no statistics"
        }
    }

    private var settingRisks: [PlanRisk?] {
        [
            risk(.dataLoss, "POOL_PROFILE_CHANGED", "whose erasure code profile is overwritten") {
                _, _, new in
                new.isErasure
                    && before.erasureCodeProfiles[new.erasureCodeProfile]
                        != after.erasureCodeProfiles[new.erasureCodeProfile]
            },
            risk(.outage, "POOL_EIO", "set to fail all I/O") { _, old, new in
                new.flags.subtracting(old.flags).contains(.eio)
            },
            risk(.outage, "POOL_QUOTA_REACHED", "at or above the new quota, which blocks writes") {
                id, old, new in
                isAtQuota(id, new) && !isAtQuota(id, old)
            },
            risk(.degraded, "POOL_SIZE_REDUCED", "with fewer copies") { _, old, new in new.size < old.size },
            risk(.degraded, "POOL_MIN_SIZE_UNSAFE", "with a min_size that allows writes without redundancy") {
                _, old, new in
                new.minSize < old.minSize && Int(new.minSize) <= after.dataShards(of: new)
            },
        ]
    }

    /// Capabilities and the configuration of clients refer to pools by name and by tag.
    private var clientRisks: [PlanRisk?] {
        [
            risk(.outage, "POOL_RENAMED", "renamed, while clients and capabilities keep the old name") {
                id, _, _ in before.poolNames[id] != after.poolNames[id]
            },
            // No client needs the tag that a removed file system has left. The first FSMap may stand for an unknown one.
            risk(.outage, "POOL_TAG_REMOVED", "without an application tag that capabilities may require") {
                id, old, new in
                old.applicationMetadata.filter {
                    $0.key != "cephfs" || fsMap.usesPool(id) || fsMap.epoch <= 1
                }.contains { name, tags in
                    new.applicationMetadata[name].map { kept in tags.contains { kept[$0.key] != $0.value } }
                        ?? true
                }
            },
            risk(.outage, "POOL_SNAPSHOT_MODE", "in which RBD and CephFS snapshots fail from now on") {
                _, old, new in
                new.flags.subtracting(old.flags).contains(.poolSnaps)
                    && ["rbd", "cephfs"].contains { new.applicationMetadata[$0] != nil }
            },
            risk(.outage, "POOL_TIER_CHANGED", "whose cache tiering changes, which may block or redirect I/O")
            { _, old, new in
                (old.readTier, old.writeTier, old.tierOf, old.cacheMode) != (
                    new.readTier, new.writeTier, new.tierOf, new.cacheMode
                )
                    || PoolVariable.settings.contains {
                        $0.scope == .tiers && $0.text(old, before) != $0.text(new, after)
                    }
            },
        ]
    }

    private var autoscalerRisk: PlanRisk? {
        func scales(_ pool: PGPool, _ map: OSDMap) -> Bool {
            pool.autoscaleMode == PGPool.AutoscaleMode.on.rawValue && !map.flags.contains(.noAutoscale)
        }
        let inputs = [
            "bulk", "target_size_bytes", "target_size_ratio", "pg_autoscale_bias", "pg_num_min", "pg_num_max",
            "pg_num",
        ].compactMap(PoolVariable.named)
        return risk(.notice, "AUTOSCALER_MAY_ACT", "whose pg_num the autoscaler may change, which moves data")
        { _, old, new in
            scales(new, after)
                && (!scales(old, before)
                    || inputs.contains { $0.argument(old, before) != $0.argument(new, after) })
        }
    }

    private func risk(
        _ severity: Severity, _ code: String, _ fate: String,
        if applies: (_ id: Int64, _ old: PGPool, _ new: PGPool) -> Bool
    ) -> PlanRisk? {
        let pools = after.pools.filter { id, new in before.pools[id].map { applies(id, $0, new) } ?? false }
        return PlanRisk(severity, code, pools.keys.map { after.poolNames[$0] ?? "\($0)" }, "pool", fate)
    }

    private func isAtQuota(_ id: Int64, _ pool: PGPool) -> Bool {
        guard let size = usage.size(ofPool: id) else { return false }
        return pool.quotaMaxBytes > 0 && size.bytes >= Double(pool.quotaMaxBytes)
            || pool.quotaMaxObjects > 0 && size.objects >= Double(pool.quotaMaxObjects)
    }
}
