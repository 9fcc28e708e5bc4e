import CephEncoding
import CephTypes

/// Sets pg_temp ahead of a change of placement, which saves the OSDs an epoch.
struct PGTempPrimer: OSDMapComponent {
    let service: OSDMapService

    /// The maximum number of PGs checked in one commit; Ceph limits the time to half a second.
    private static let primeLimit = 2048

    /// When OSDs come or go, updates pg_temp in the same epoch, before the OSDs request it (`maybe_prime_pg_temp`).
    ///
    /// Only PGs that have a pg_temp are mapped. For any other PG, Ceph's rule can only remove the pg_temp, which enlarges the
    /// incremental and changes nothing.
    func primeTemporaries() throws {
        guard settings.primesPGTemp, pending.fullMap.readableBytes == 0, !map.pgTemp.isEmpty else { return }
        guard changesPlacement else { return }
        let next = try service.pendingMap()
        let (before, after) = (PGMapper(map), PGMapper(next))
        for pg in map.pgTemp.keys.prefix(Self.primeLimit) where map.pgExists(pg) {
            prime(pg, before, after, pool: next.pools[pg.pool])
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
        pending.setPGTemp(of: pg, to: new.up == new.acting ? [] : pool.leadersFirst(old.acting))
    }
}
