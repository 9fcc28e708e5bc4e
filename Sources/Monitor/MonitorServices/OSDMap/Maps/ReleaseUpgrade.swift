import CephEncoding
import CephPlacement
import NIOCore
import StoreModel

/// Converts the osdmap and its records, in the first epoch that requires a newer release.
struct ReleaseUpgrade: OSDMapComponent {
    let service: OSDMapService

    func convertForNewRelease(
        _ changes: inout OSDMap.Incremental, _ nextCreating: CreatingPGs,
        into transaction: inout StoreTransaction
    ) throws {
        // A new cluster begins with a full map.
        guard pending.fullMap.readableBytes == 0 else { return }
        let (old, new) = (committed.requireOSDRelease, next.requireOSDRelease)
        if old < .nautilus, new >= .nautilus {
            for number in next.pools.keys where nextCreating.isCreating(number) {
                changes.withPool(number, of: next) { $0.flags.insert(.creating) }
            }
            // The new entries match both protocols.
            for (address, time) in next.blocklist where address.kind != .any {
                changes.newBlocklist[address.with(kind: .any)] = time
                changes.oldBlocklist.append(address)
            }
        }
        if old < .umbrella, new >= .umbrella { declarePoolLayouts(&changes) }
        guard old < .octopus, new >= .octopus else { return }
        for (number, pool) in next.pools {
            let mode = PGPool.CacheMode(rawValue: pool.cacheMode)
            if mode == .forward {
                changes.withPool(number, of: next) { $0.cacheMode = PGPool.CacheMode.proxy.rawValue }
            } else if mode == .readforward {
                changes.withPool(number, of: next) { $0.cacheMode = PGPool.CacheMode.readproxy.rawValue }
            }
            if !pool.removedSnaps.isEmpty {
                changes.withPool(number, of: next) { $0.removedSnaps = SnapIntervalSet() }
            }
        }
        try service.snapshots.combinePurgedSnaps(into: &transaction)
    }

    private func declarePoolLayouts(_ changes: inout OSDMap.Incremental) {
        for (number, pool) in next.pools {
            // As in Ceph, a profile that no longer loads does not hold up the upgrade.
            let code = pool.isErasure ? try? service.erasureCodes.erasureCode(pool.erasureCodeProfile) : nil
            changes.withPool(number, of: next) { $0.declareLayout(code: code) }
        }
    }
}
