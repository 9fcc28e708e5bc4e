import CephEncoding
import CephTypes

/// The risks that follow from the settings of existing pools.
struct PoolRisks {
    private let before: OSDMap
    private let after: OSDMap
    private let usage: ClusterUsage

    init(before: OSDMap, after: OSDMap, _ usage: ClusterUsage) {
        (self.before, self.after, self.usage) = (before, after, usage)
    }

    var all: [PlanRisk] {
        [
            risk("POOL_PROFILE_CHANGED", "whose erasure code profile is overwritten") {
                _, _, new in
                new.isErasure
                    && before.erasureCodeProfiles[new.erasureCodeProfile]
                        != after.erasureCodeProfiles[new.erasureCodeProfile]
            },
            risk("POOL_EIO", "set to fail all I/O") { _, old, new in
                new.flags.subtracting(old.flags).contains(.eio)
            },
            risk("POOL_QUOTA_REACHED", "at or above the new quota, which blocks writes") { id, old, new in
                isAtQuota(id, new) && !isAtQuota(id, old)
            },
            risk("POOL_SIZE_REDUCED", "with fewer copies") { _, old, new in new.size < old.size },
            risk("POOL_MIN_SIZE_UNSAFE", "with a min_size that allows writes without redundancy") {
                _, old, new in
                new.minSize < old.minSize && Int(new.minSize) <= after.dataShards(of: new)
            },
        ].compactMap(\.self)
    }

    private func risk(
        _ code: String, _ fate: String, if applies: (_ id: Int64, _ old: PGPool, _ new: PGPool) -> Bool
    ) -> PlanRisk? {
        let pools = after.pools.filter { id, new in before.pools[id].map { applies(id, $0, new) } ?? false }
        return PlanRisk(code, pools.keys.map { after.poolNames[$0] ?? "\($0)" }, "pool", fate)
    }

    private func isAtQuota(_ id: Int64, _ pool: PGPool) -> Bool {
        guard let size = usage.size(ofPool: id) else { return false }
        return pool.quotaMaxBytes > 0 && size.bytes >= Double(pool.quotaMaxBytes)
            || pool.quotaMaxObjects > 0 && size.objects >= Double(pool.quotaMaxObjects)
    }
}
