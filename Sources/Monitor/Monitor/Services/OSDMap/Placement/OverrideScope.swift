import CephEncoding
import CephTypes

/// Finds the pg_temp entries and upmaps that an incremental can invalidate, if all of them were valid before. Checking one takes
/// a CRUSH calculation, and a cluster may have tens of thousands.
struct OverrideScope {
    private let keepsUpmaps: Bool
    private let keepsUpSets: Bool
    private let changedPGs: Set<PGID>

    init(of incremental: OSDMap.Incremental, on map: OSDMap) {
        var rest = incremental
        rest.newPools.removeAll { $0.value.withoutSnapshots == map.pools[$0.key]?.withoutSnapshots }
        var pgs = Set(rest.newPGTemp.keys)
        for more in [rest.newPGUpmap.keys, rest.newPGUpmapItems.keys, rest.newPGUpmapPrimary.keys] {
            pgs.formUnion(more)
        }
        for more in [rest.oldPGUpmap, rest.oldPGUpmapItems, rest.oldPGUpmapPrimary] { pgs.formUnion(more) }
        (rest.newPGUpmap, rest.newPGUpmapItems, rest.newPGUpmapPrimary) = ([:], [:], [:])
        changedPGs = pgs
        keepsUpmaps = rest.keepsUpmaps(of: map)
        keepsUpSets =
            keepsUpmaps && rest.newState.isEmpty && rest.newUpClient.isEmpty
            && rest.newPrimaryAffinity.isEmpty
    }

    /// The next map with only the pg_temp entries that need a check.
    func temporaries(of next: OSDMap) -> OSDMap {
        // The check of a primary_temp reads the PG's pg_temp.
        guard keepsUpSets, next.primaryTemp.isEmpty else { return next }
        var part = next
        part.pgTemp = changed(next.pgTemp)
        return part
    }

    /// The next map with only the upmaps that need a check.
    func upmaps(of next: OSDMap) -> OSDMap {
        // An upmap of a merging PG cancels the primaries of its whole pool.
        guard keepsUpmaps,
            next.pgUpmapPrimaries.isEmpty || next.pools.values.allSatisfy({ $0.pgNumPending == $0.pgNum })
        else { return next }
        var part = next
        (part.pgUpmap, part.pgUpmapItems) = (changed(next.pgUpmap), changed(next.pgUpmapItems))
        part.pgUpmapPrimaries = changed(next.pgUpmapPrimaries)
        return part
    }

    private func changed<Value>(_ entries: CephMap<PGID, Value>) -> CephMap<PGID, Value> {
        CephMap(changedPGs.compactMap { pg in entries[pg].map { (pg, $0) } })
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
