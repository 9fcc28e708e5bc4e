import CephEncoding

extension OSDMap.Incremental {
    /// Removes the pg_temp and primary_temp entries that are useless in the next map (`OSDMap::clean_temps`): those of
    /// deleted pools, those whose OSDs are all down, oversized ones, and those that equal the CRUSH mapping.
    public mutating func cleanTemporaries(old: OSDMap, next: OSDMap) {
        guard !next.pgTemp.isEmpty || !next.primaryTemp.isEmpty else { return }
        let mapper = PGMapper(next)
        for (pg, osds) in next.pgTemp where isUseless(pg, osds, mapper) {
            newPGTemp[pg] = old.pgTemp.contains(pg) ? [] : nil
        }
        for (pg, primary) in next.primaryTemp
        where next.isDown(primary) || isUseless(primaryOf: pg, mapper) {
            newPrimaryTemp[pg] = old.primaryTemp.contains(pg) ? -1 : nil
        }
    }

    private func isUseless(_ pg: PGID, _ osds: [Int32], _ mapper: PGMapper) -> Bool {
        guard let pool = mapper.map.pools[pg.pool], mapper.map.pgExists(pg) else { return true }
        guard osds.contains(where: mapper.map.isUp), osds.count <= pool.size else { return true }
        // OSDs abort on a short pg_temp in such a pool.
        if pool.allowsECOptimizations, osds.count < pool.size { return true }
        mapper.locate(pg)
        guard mapper.placement.up == pool.inShardOrder(osds) else { return false }
        guard pool.allowsECOptimizations else { return true }
        // Such a pg_temp may exist only to change the primary.
        let primary = mapper.primaryWithoutTemporaries(of: pg)
        guard let shard = mapper.placement.up.firstIndex(of: primary) else { return false }
        return !pool.nonprimaryShards.contains(shard)
    }

    private func isUseless(primaryOf pg: PGID, _ mapper: PGMapper) -> Bool {
        mapper.placement(of: pg).actingPrimary == mapper.primaryWithoutTemporaries(of: pg)
    }
}
