import CephEncoding
import CephPlacement
import NIOCore

// Two consecutive incrementals as one. Most fields hold a new value, so the later one wins. Some events cannot share an epoch,
// because an incremental applies its fields in a fixed order, or because daemons must see each of them.

extension OSDMap.Incremental {
    var changesPools: Bool { !newPools.isEmpty || !newPoolNames.isEmpty || !oldPools.isEmpty }

    /// Whether one incremental can hold these changes followed by `later`.
    /// - Parameters:
    ///   - old: the map before these changes.
    ///   - next: the map after them.
    func canMerge(_ later: Self, from old: OSDMap, to next: OSDMap) -> Bool {
        !convertsMap(old) && !later.convertsMap(next) && !(changeStretchMode && later.changeStretchMode)
            && later.changedOSDs.allSatisfy { canMerge(later, osd: $0, from: old, to: next) }
            && canMergePools(later, from: old) && canMergeBlocklists(later)
            && !later.oldErasureCodeProfiles.contains { newErasureCodeProfiles.contains($0) }
    }

    /// Whether these changes convert or discard other parts of the map.
    private func convertsMap(_ map: OSDMap) -> Bool {
        fullMap.readableBytes > 0 || newRequireOSDRelease != .unchanged
            || (0..<map.maxOSD).contains(newMaxOSD)
    }

    /// The OSDs of which more than `up_thru` changes. An OSD may occur several times.
    var changedOSDs: [Int32] {
        [
            newState.keys, newWeight.keys, newXInfo.keys, newUUID.keys, newLost.keys, newPrimaryAffinity.keys,
            newUpClient.keys,
        ].flatMap(\.self)
    }

    private func changes(osd: Int32) -> Bool {
        newState.contains(osd) || newWeight.contains(osd) || newXInfo.contains(osd) || newLost.contains(osd)
            || newPrimaryAffinity.contains(osd) || changesProcess(of: osd)
    }

    /// Whether an OSD goes up or down, or its id passes to another disk.
    private func changesProcess(of osd: Int32) -> Bool {
        newState[osd]?.contains(.up) == true || newUpClient.contains(osd) || newUUID.contains(osd)
    }

    /// An OSD's creation or removal is its only change in that epoch, and its process changes at most once.
    private func canMerge(_ later: Self, osd: Int32, from old: OSDMap, to next: OSDMap) -> Bool {
        guard changes(osd: osd) else { return true }
        return old.exists(osd) && next.exists(osd) && later.newState[osd]?.contains(.exists) != true
            && !(changesProcess(of: osd) && later.changesProcess(of: osd))
    }

    private func canMergePools(_ later: Self, from old: OSDMap) -> Bool {
        guard later.changesPools else { return true }
        let isNew = { (pool: Int64) in newPools.contains(pool) && !old.pools.contains(pool) }
        // Ceph's daemons add names before they remove the old ones, and would lose a name that passes to another pool.
        return !(later.newPools.keys + later.newPoolNames.keys).contains(where: isNew)
            && !later.oldPools.contains { newPools.contains($0) || newPoolNames.contains($0) }
            && !later.newPoolNames.values.contains { old.pool(named: $0) != nil }
    }

    /// An entry must be in at least one map, or the OSDs would never disconnect its client.
    private func canMergeBlocklists(_ later: Self) -> Bool {
        !later.oldBlocklist.contains { newBlocklist.contains($0) }
            && !later.oldRangeBlocklist.contains { newRangeBlocklist.contains($0) }
            && !later.newBlocklist.contains { oldBlocklist.contains($0.key) }
            && !later.newRangeBlocklist.contains { oldRangeBlocklist.contains($0.key) }
    }

    /// Adds changes for which ``canMerge(_:from:to:)`` is true.
    /// - Parameters:
    ///   - old: the map before these changes.
    ///   - next: the map after `later`.
    mutating func merge(_ later: Self, from old: OSDMap, to next: OSDMap) {
        let changedTwice = later.changedOSDs.filter { changes(osd: $0) }
        mergeOSDs(later)
        for osd in changedTwice { restate(osd, from: old, to: next) }
        mergeSettings(later)
        mergeStretchMode(later)
        mergePools(later)
        mergeOverrides(later)
        mergeBlocklists(later)
    }

    private mutating func mergeOSDs(_ later: Self) {
        newState.overwrite(with: later.newState)
        newWeight.overwrite(with: later.newWeight)
        newXInfo.overwrite(with: later.newXInfo)
        newUUID.overwrite(with: later.newUUID)
        newLost.overwrite(with: later.newLost)
        newPrimaryAffinity.overwrite(with: later.newPrimaryAffinity)
        newUpThru.overwrite(with: later.newUpThru)
        newLastCleanInterval.overwrite(with: later.newLastCleanInterval)
        newUpClient.overwrite(with: later.newUpClient)
        newUpCluster.overwrite(with: later.newUpCluster)
        newHeartbeatBackUp.overwrite(with: later.newHeartbeatBackUp)
        newHeartbeatFrontUp.overwrite(with: later.newHeartbeatFrontUp)
    }

    /// Derives an OSD's toggles from the state that it must reach. An incremental applies the weight first, which clears some bits and
    /// the old weight, then the toggles, and then the boot, which decides `up` and `stop`.
    private mutating func restate(_ osd: Int32, from old: OSDMap, to next: OSDMap) {
        var start = old.state(of: osd)
        if newWeight[osd] ?? OSDWeight.out != OSDWeight.out { start.subtract([.autoOut, .new]) }
        var toggles = start.symmetricDifference(next.state(of: osd))
        if newUpClient.contains(osd) { toggles.subtract([.up, .stop]) }
        newState[osd] = toggles.isEmpty ? nil : toggles
        if newXInfo.contains(osd) || newWeight.contains(osd) { newXInfo[osd] = next.osdXInfos[Int(osd)] }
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
        if later.newRequireOSDRelease != .unchanged { newRequireOSDRelease = later.newRequireOSDRelease }
        if later.mutateAllowCrimson != 0 { mutateAllowCrimson = later.mutateAllowCrimson }
        newCrushNodeFlags.overwrite(with: later.newCrushNodeFlags)
        newDeviceClassFlags.overwrite(with: later.newDeviceClassFlags)
    }

    private mutating func mergeStretchMode(_ later: Self) {
        guard later.changeStretchMode else { return }
        changeStretchMode = true
        stretchModeEnabled = later.stretchModeEnabled
        newStretchBucketCount = later.newStretchBucketCount
        newStretchModeBucket = later.newStretchModeBucket
        newDegradedStretchMode = later.newDegradedStretchMode
        newRecoveringStretchMode = later.newRecoveringStretchMode
    }

    private mutating func mergePools(_ later: Self) {
        if later.newPoolMax != -1 { newPoolMax = later.newPoolMax }
        newPools.overwrite(with: later.newPools)
        newPoolNames.overwrite(with: later.newPoolNames)
        for pool in later.oldPools { oldPools.insert(pool) }
        for (pool, snaps) in later.newRemovedSnaps {
            newRemovedSnaps[pool, default: SnapIntervalSet()].formUnion(snaps)
        }
        for (pool, snaps) in later.newPurgedSnaps {
            newPurgedSnaps[pool, default: SnapIntervalSet()].formUnion(snaps)
        }
        newErasureCodeProfiles.overwrite(with: later.newErasureCodeProfiles)
        oldErasureCodeProfiles += later.oldErasureCodeProfiles
    }

    private mutating func mergeOverrides(_ later: Self) {
        newPGTemp.overwrite(with: later.newPGTemp)
        newPrimaryTemp.overwrite(with: later.newPrimaryTemp)
        newPGUpmap.overwrite(with: later.newPGUpmap, removing: later.oldPGUpmap, recordedIn: &oldPGUpmap)
        newPGUpmapItems.overwrite(
            with: later.newPGUpmapItems, removing: later.oldPGUpmapItems, recordedIn: &oldPGUpmapItems)
        newPGUpmapPrimary.overwrite(
            with: later.newPGUpmapPrimary, removing: later.oldPGUpmapPrimary, recordedIn: &oldPGUpmapPrimary)
    }

    private mutating func mergeBlocklists(_ later: Self) {
        newBlocklist.overwrite(with: later.newBlocklist)
        // The fencing of a daemon cannot wait for the next round, so it withdraws a pending removal.
        if !later.newBlocklist.isEmpty { oldBlocklist.removeAll(where: later.newBlocklist.contains) }
        oldBlocklist += later.oldBlocklist
        newRangeBlocklist.overwrite(with: later.newRangeBlocklist)
        oldRangeBlocklist += later.oldRangeBlocklist
    }
}

extension CephMap {
    fileprivate mutating func overwrite(with other: Self) {
        for (key, value) in other { self[key] = value }
    }

    /// An incremental applies removals after additions, so a later addition withdraws a removal.
    fileprivate mutating func overwrite(
        with other: Self, removing removed: CephSet<Key>, recordedIn removals: inout CephSet<Key>
    ) {
        for (key, value) in other {
            self[key] = value
            removals.remove(key)
        }
        for key in removed {
            self[key] = nil
            removals.insert(key)
        }
    }
}
