import CephEncoding

extension OSDMap.Incremental {
    /// Takes back temporary placements that mean nothing in the map that this incremental makes
    /// (`OSDMap::clean_temps`): of pools that are gone, of OSDs that are all down, too long ones, and those
    /// that CRUSH would give as well.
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
        // Such a set may be there to change who leads.
        guard let leader = mapper.placement.up.firstIndex(of: mapper.placement.upPrimary) else {
            return false
        }
        return !pool.nonprimaryShards.contains(leader)
    }

    private func isUseless(primaryOf pg: PGID, _ mapper: PGMapper) -> Bool {
        mapper.locate(pg)
        return mapper.placement.actingPrimary == mapper.placement.upPrimary
    }
}
