import CephEncoding
import CephPlacement

/// Finds the pg_temp entries and upmaps that an incremental can invalidate, if all of them were valid before. Checking one takes
/// a CRUSH calculation, and a cluster may have tens of thousands.
struct OverrideScope {
    private let keepsUpmaps: Bool
    private let keepsUpSets: Bool
    private let changedPGs: Set<PGID>

    init(of incremental: OSDMap.Incremental, on map: OSDMap) {
        var rest = incremental
        rest.newPools.removeAll { $0.value.withoutSnapshots == map.pools[$0.key]?.withoutSnapshots }
        (rest.newPGUpmap, rest.newPGUpmapItems, rest.newPGUpmapPrimary) = ([:], [:], [:])
        changedPGs = incremental.overriddenPGs
        // An upmap of a merging PG cancels the primaries of its whole pool.
        let hasPrimaries = !map.pgUpmapPrimaries.isEmpty || !incremental.newPGUpmapPrimary.isEmpty
        keepsUpmaps =
            rest.keepsUpmaps(of: map)
            && !(hasPrimaries && map.pools.contains { $0.value.pgNumPending != $0.value.pgNum })
        keepsUpSets =
            keepsUpmaps && rest.newState.isEmpty && rest.newUpClient.isEmpty
            && rest.newPrimaryAffinity.isEmpty
    }

    /// A scope for PGs that are known to be the only ones that can fail the check.
    init(only pgs: Set<PGID>) { (keepsUpmaps, keepsUpSets, changedPGs) = (true, true, pgs) }

    func estimatedChecks(on map: OSDMap) -> Int {
        changedPGs.count + (keepsUpSets ? 0 : map.pgTemp.count + map.primaryTemp.count)
            + (keepsUpmaps ? 0 : map.upmapCount)
    }

    /// The next map with only the pg_temp entries that need a check.
    func temporaries(of next: OSDMap) -> OSDMap {
        guard keepsUpSets else { return next }
        var part = next
        part.pgTemp = changed(next.pgTemp)
        part.primaryTemp = changed(next.primaryTemp)
        return part
    }

    /// The next map with only the upmaps that need a check.
    func upmaps(of next: OSDMap) -> OSDMap {
        guard keepsUpmaps else { return next }
        var part = next
        (part.pgUpmap, part.pgUpmapItems) = (changed(next.pgUpmap), changed(next.pgUpmapItems))
        part.pgUpmapPrimaries = changed(next.pgUpmapPrimaries)
        return part
    }

    private func changed<Value>(_ entries: CephMap<PGID, Value>) -> CephMap<PGID, Value> {
        CephMap(inAnyOrder: changedPGs.compactMap { pg in entries[pg].map { (key: pg, value: $0) } })
    }
}

extension OSDMap {
    var upmapCount: Int { pgUpmap.count + pgUpmapItems.count + pgUpmapPrimaries.count }
}

extension OSDMap.Incremental {
    /// The PGs whose pg_temp, primary_temp or upmaps change.
    var overriddenPGs: Set<PGID> {
        var pgs = Set(
            newPGTemp.keys + newPrimaryTemp.keys + newPGUpmap.keys + newPGUpmapItems.keys
                + newPGUpmapPrimary.keys)
        for more in [oldPGUpmap, oldPGUpmapItems, oldPGUpmapPrimary] { pgs.formUnion(more) }
        return pgs
    }
}

extension PGPool {
    fileprivate var withoutSnapshots: PGPool {
        var pool = self
        (pool.lastChange, pool.snapSeq, pool.snapEpoch) = (0, 0, 0)
        (pool.snaps, pool.removedSnaps) = ([:], SnapIntervalSet())
        return pool
    }
}
