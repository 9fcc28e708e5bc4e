import CephEncoding
import CephTypes

/// Sets pg_temp ahead of a change of placement, which saves the OSDs an epoch.
struct PGTempPrimer: OSDMapComponent {
    let service: OSDMapService

    /// The maximum number of PGs checked in one commit; Ceph limits the time to half a second.
    private static let primeLimit = 1 << 16

    /// When OSDs come or go, sets pg_temp to the old acting set of the affected PGs in the same epoch, before the OSDs
    /// request it (`maybe_prime_pg_temp`).
    func primeTemporaries() throws {
        guard settings.primesPGTemp, pending.fullMap.readableBytes == 0, !map.pools.isEmpty else { return }
        guard changesPlacement else { return }
        let next = try service.pendingMap()
        let (before, after) = (PGMapper(map), PGMapper(next))
        var left = Self.primeLimit
        for (number, pool) in map.pools {
            for seed in 0..<min(pool.pgNum, UInt32(left)) {
                prime(PGID(pool: number, seed: seed), before, after, pool: next.pools[number])
            }
            left -= min(left, Int(pool.pgNum))
        }
    }

    private var changesPlacement: Bool {
        if pending.crush.readableBytes > 0 || !pending.newUpClient.isEmpty { return true }
        return pending.newState.contains { $0.value.contains(.up) && map.isUp($0.key) }
            || !pending.newWeight.isEmpty
    }

    private func prime(_ pg: PGID, _ before: PGMapper, _ after: PGMapper, pool: PGPool?) {
        guard service.pgCreation.creating.pgs[pg] == nil, pending.newPGTemp[pg] == nil else { return }
        before.locate(pg)
        after.locate(pg)
        let (old, new) = (before.placement, after.placement)
        if old.acting == new.acting, old.up == old.acting || new.up != new.acting { return }
        guard !old.acting.isEmpty, let pool, old.acting.count >= Int(pool.minSize)
        else { return }
        pending.newPGTemp[pg] = new.up == new.acting ? [] : pool.leadersFirst(old.acting)
    }
}
