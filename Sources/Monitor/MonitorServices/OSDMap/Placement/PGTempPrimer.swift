import CephEncoding
import CephPlacement
import NIOCore

/// Sets pg_temp ahead of a change of placement, which saves the OSDs an epoch.
struct PGTempPrimer: Sendable {
    let committed: OSDMap
    let creating: CreatingPGs

    /// The maximum number of PGs checked in one commit; Ceph limits the time to half a second.
    private static let primeLimit = 2048

    /// When OSDs come or go, updates pg_temp in the same epoch, before the OSDs request it (`maybe_prime_pg_temp`).
    ///
    /// Only PGs that have a pg_temp are mapped. For any other PG, Ceph's rule can only remove the pg_temp, which enlarges the
    /// incremental and changes nothing.
    func entries(after incremental: OSDMap.Incremental, next: OSDMap) -> CephMap<PGID, [Int32]> {
        guard incremental.fullMap.readableBytes == 0, !committed.pgTemp.isEmpty, changesPlacement(incremental)
        else { return [:] }
        let (before, after) = (PGMapper(committed), PGMapper(next))
        var entries = CephMap<PGID, [Int32]>()
        for pg in committed.pgTemp.keys.prefix(Self.primeLimit)
        where committed.pgExists(pg) && creating.pgs[pg] == nil && incremental.newPGTemp[pg] == nil {
            entries[pg] = entry(for: pg, before, after, pool: next.pools[pg.pool])
        }
        return entries
    }

    private func changesPlacement(_ incremental: OSDMap.Incremental) -> Bool {
        if incremental.crush.readableBytes > 0 || !incremental.newUpClient.isEmpty { return true }
        return incremental.newState.contains { $0.value.contains(.up) && committed.isUp($0.key) }
            || !incremental.newWeight.isEmpty
    }

    private func entry(for pg: PGID, _ before: PGMapper, _ after: PGMapper, pool: PGPool?) -> [Int32]? {
        before.locate(pg)
        after.locate(pg)
        let (old, new) = (before.placement, after.placement)
        if old.acting == new.acting, old.up == old.acting || new.up != new.acting { return nil }
        guard !old.acting.isEmpty, let pool, old.acting.count >= Int(pool.minSize) else { return nil }
        return new.up == new.acting ? [] : pool.leadersFirst(old.acting)
    }
}
