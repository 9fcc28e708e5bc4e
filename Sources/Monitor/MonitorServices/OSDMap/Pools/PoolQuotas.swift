import CephCluster
import CephCommon
import CephEncoding
import CephPlacement

/// Enforces pool quotas, from the manager's statistics.
struct PoolQuotas: OSDMapComponent {
    let service: OSDMapService

    /// Sets or clears the flags of pools that are full by their quotas (`update_pools_status`).
    func updateQuotaFlags() -> Bool {
        var changed = false
        for (number, pool) in next.pools {
            guard let sum = service.poolSum(number) else { continue }
            let bytes = UInt64(clamping: sum.numBytes)
            let objects = UInt64(clamping: sum.numObjects)
            let isOutOfBytes = pool.quotaMaxBytes > 0 && bytes >= pool.quotaMaxBytes
            let isOutOfObjects = pool.quotaMaxObjects > 0 && objects >= pool.quotaMaxObjects
            let name = next.poolName(number)
            if pool.flags.contains(.fullQuota) {
                guard !isOutOfBytes, !isOutOfObjects else { continue }
                logIfKept(
                    .info, "pool '\(name)' no longer out of quota; removing NO_QUOTA flag")
                withPool(number) { $0.flags.subtract([.fullQuota, .full]) }
            } else {
                guard isOutOfBytes || isOutOfObjects else { continue }
                if isOutOfBytes {
                    let limit = CephUnits.bytes(pool.quotaMaxBytes)
                    logIfKept(
                        .warn, "pool '\(name)' is full (reached quota's max_bytes: \(limit))")
                }
                if isOutOfObjects {
                    logIfKept(
                        .warn,
                        "pool '\(name)' is full (reached quota's max_objects: \(pool.quotaMaxObjects))")
                }
                withPool(number) {
                    $0.flags.formUnion([.fullQuota, .full])
                    $0.flags.subtract([.nearFull, .backfillFull])
                }
            }
            changed = true
        }
        return changed
    }
}
