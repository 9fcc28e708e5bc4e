import CephEncoding
import CephPlacement

// Two consecutive incrementals as one. Most fields hold a new value, so the later one wins. The others toggle bits or
// are applied in a fixed order, and cannot express two changes of the same thing.

extension OSDMap.Incremental {
    /// Whether one incremental can hold these changes followed by `later`.
    /// - Parameter map: the map to which these changes apply.
    func canMerge(_ later: Self, on map: OSDMap) -> Bool {
        guard !convertsMap(ofMaxOSD: map.maxOSD), !changeStretchMode, later.hasOnlyMergedFields,
            !later.convertsMap(ofMaxOSD: max(map.maxOSD, newMaxOSD))
        else { return false }
        return !later.changedOSDs.contains(where: changes(osd:))
            && later.changedPGs.allSatisfy { map.pgExists($0) && !changes(pg: $0) }
            && !(later.removesOSDs && addsOverrides) && canMergePools(later, on: map)
            && canMergeBlocklists(later)
            && !later.oldErasureCodeProfiles.contains(where: newErasureCodeProfiles.contains)
    }

    /// Whether a boot that is valid in `map` can follow these changes.
    func admitsBoot(of osd: Int32, on map: OSDMap) -> Bool {
        !convertsMap(ofMaxOSD: map.maxOSD) && !changes(osd: osd)
    }

    /// Whether ``merge(_:)`` copies all of these changes. It omits those that need an epoch of their own, such as stretch mode.
    private var hasOnlyMergedFields: Bool {
        var copy = Self(epoch: epoch, fsid: fsid)
        copy.merge(self)
        return copy == self
    }

    /// Whether these changes convert or discard other parts of the map.
    private func convertsMap(ofMaxOSD maxOSD: Int32) -> Bool {
        fullMap.readableBytes > 0 || newRequireOSDRelease != .unchanged || (0..<maxOSD).contains(newMaxOSD)
    }

    private var changedOSDs: [Int32] {
        newState.keys + newWeight.keys + newXInfo.keys + newUUID.keys + newLost.keys + newPrimaryAffinity.keys
    }

    private func changes(osd: Int32) -> Bool {
        newState.contains(osd) || newWeight.contains(osd) || newXInfo.contains(osd) || newUUID.contains(osd)
            || newLost.contains(osd) || newPrimaryAffinity.contains(osd) || newUpClient.contains(osd)
    }

    private var removesOSDs: Bool { newState.contains { $0.value.contains(.exists) } }

    /// A new override must not name an OSD that the same epoch removes (``ReferenceCheck``).
    private var addsOverrides: Bool {
        !(newPGTemp.isEmpty && newPrimaryTemp.isEmpty && newPGUpmap.isEmpty && newPGUpmapItems.isEmpty
            && newPGUpmapPrimary.isEmpty)
    }

    private var changedPGs: [PGID] {
        let added = [
            newPGTemp.keys, newPrimaryTemp.keys, newPGUpmap.keys, newPGUpmapItems.keys,
            newPGUpmapPrimary.keys,
        ]
        return Array(added.joined()) + Array([oldPGUpmap, oldPGUpmapItems, oldPGUpmapPrimary].joined())
    }

    private func changes(pg: PGID) -> Bool {
        newPGTemp.contains(pg) || newPrimaryTemp.contains(pg) || newPGUpmap.contains(pg)
            || newPGUpmapItems.contains(pg) || newPGUpmapPrimary.contains(pg) || oldPGUpmap.contains(pg)
            || oldPGUpmapItems.contains(pg) || oldPGUpmapPrimary.contains(pg)
    }

    private func canMergePools(_ later: Self, on map: OSDMap) -> Bool {
        let isNew = { (pool: Int64) in newPools.contains(pool) && !map.pools.contains(pool) }
        // Ceph's daemons add names before they remove the old ones, and would lose a name that passes to another pool.
        return !(later.newPools.keys + later.newPoolNames.keys).contains(where: isNew)
            && !later.oldPools.contains { newPools.contains($0) || newPoolNames.contains($0) }
            && !later.newPoolNames.values.contains { map.pool(named: $0) != nil }
    }

    /// An entry must be in at least one map, or the OSDs would never disconnect its client.
    private func canMergeBlocklists(_ later: Self) -> Bool {
        !later.oldBlocklist.contains(where: newBlocklist.contains)
            && !later.oldRangeBlocklist.contains(where: newRangeBlocklist.contains)
            && !later.newBlocklist.keys.contains(where: oldBlocklist.contains)
            && !later.newRangeBlocklist.keys.contains(where: oldRangeBlocklist.contains)
    }

    /// Adds changes for which ``canMerge(_:on:)`` is true.
    mutating func merge(_ later: Self) {
        mergeSettings(later)
        mergeOSDs(later)
        mergePools(later)
        mergeOverrides(later)
        newBlocklist.overwrite(with: later.newBlocklist)
        oldBlocklist += later.oldBlocklist
        // A range keeps its first expiry.
        for (range, time) in later.newRangeBlocklist where !newRangeBlocklist.contains(range) {
            newRangeBlocklist[range] = time
        }
        oldRangeBlocklist += later.oldRangeBlocklist
    }

    private mutating func mergeSettings(_ later: Self) {
        if later.crush.readableBytes > 0 { crush = later.crush }
        if later.newFlags >= 0 { newFlags = later.newFlags }
        if later.newMaxOSD >= 0 { newMaxOSD = later.newMaxOSD }
        if later.newFullRatio >= 0 { newFullRatio = later.newFullRatio }
        if later.newNearFullRatio >= 0 { newNearFullRatio = later.newNearFullRatio }
        if later.newBackfillFullRatio >= 0 { newBackfillFullRatio = later.newBackfillFullRatio }
        if later.newRequireMinCompatClient != .unchanged {
            newRequireMinCompatClient = later.newRequireMinCompatClient
        }
        if later.mutateAllowCrimson != 0 { mutateAllowCrimson = later.mutateAllowCrimson }
        newCrushNodeFlags.overwrite(with: later.newCrushNodeFlags)
        newDeviceClassFlags.overwrite(with: later.newDeviceClassFlags)
    }

    private mutating func mergeOSDs(_ later: Self) {
        newState.overwrite(with: later.newState)
        newWeight.overwrite(with: later.newWeight)
        newXInfo.overwrite(with: later.newXInfo)
        newUUID.overwrite(with: later.newUUID)
        newLost.overwrite(with: later.newLost)
        newPrimaryAffinity.overwrite(with: later.newPrimaryAffinity)
    }

    private mutating func mergePools(_ later: Self) {
        if later.newPoolMax != -1 { newPoolMax = later.newPoolMax }
        newPools.overwrite(with: later.newPools)
        newPoolNames.overwrite(with: later.newPoolNames)
        for pool in later.oldPools { oldPools.insert(pool) }
        for (pool, snaps) in later.newRemovedSnaps {
            newRemovedSnaps[pool, default: SnapIntervalSet()].formUnion(snaps)
        }
        newErasureCodeProfiles.overwrite(with: later.newErasureCodeProfiles)
        oldErasureCodeProfiles += later.oldErasureCodeProfiles
    }

    private mutating func mergeOverrides(_ later: Self) {
        newPGTemp.overwrite(with: later.newPGTemp)
        newPrimaryTemp.overwrite(with: later.newPrimaryTemp)
        newPGUpmap.overwrite(with: later.newPGUpmap)
        newPGUpmapItems.overwrite(with: later.newPGUpmapItems)
        newPGUpmapPrimary.overwrite(with: later.newPGUpmapPrimary)
        for pg in later.oldPGUpmap { oldPGUpmap.insert(pg) }
        for pg in later.oldPGUpmapItems { oldPGUpmapItems.insert(pg) }
        for pg in later.oldPGUpmapPrimary { oldPGUpmapPrimary.insert(pg) }
    }
}

extension CephMap {
    fileprivate mutating func overwrite(with other: Self) {
        for (key, value) in other { self[key] = value }
    }
}
