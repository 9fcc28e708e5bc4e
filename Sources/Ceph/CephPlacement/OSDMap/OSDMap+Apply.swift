import CephEncoding
import NIOCore

/// The reason why an incremental cannot be applied to a map.
public enum OSDMapApplyError: Error, Equatable, Sendable {
    case otherCluster(CephUUID)
    case notNext(epoch: UInt32, after: UInt32)
    /// The incremental refers to an OSD beyond ``OSDMap/maxOSD``, which would crash Ceph.
    case noSuchOSD(Int32)
    /// The incremental sets a maximum above ``OSDMap/osdLimit``.
    case tooManyOSDs(Int32)
    case badFullMap(CephDecodingError)
    case badCrushMap(CephDecodingError)
}

extension OSDMap {
    /// Advances this map to the next epoch (`OSDMap::apply_incremental`).
    /// - Throws: ``OSDMapApplyError``, in which case the map is unchanged.
    public mutating func apply(_ incremental: Incremental) throws(OSDMapApplyError) {
        try apply(incremental, decodedCrush: nil)
    }

    /// - Parameter decodedCrush: the incremental's CRUSH map, if the caller has decoded it.
    package mutating func apply(_ incremental: Incremental, decodedCrush: CrushMap?) throws(OSDMapApplyError)
    {
        if incremental.epoch != 1 && incremental.fsid != fsid {
            throw .otherCluster(incremental.fsid)
        }
        guard incremental.epoch == epoch &+ 1 else {
            throw .notNext(epoch: incremental.epoch, after: epoch)
        }
        guard incremental.fullMap.readableBytes == 0 else {
            var decoder = CephDecoder(incremental.fullMap)
            do {
                self = try OSDMap(from: &decoder)
            } catch {
                throw .badFullMap(error.asDecodingError)
            }
            return
        }
        try checkOSDs(of: incremental)
        var newCrush = decodedCrush
        if newCrush == nil { newCrush = try incremental.decodedCrush() }
        if incremental.epoch == 1 { fsid = incremental.fsid }
        epoch = incremental.epoch
        amend(by: incremental, crush: newCrush)
    }

    /// Applies changes that pass ``checkOSDs(of:)`` as a part of this map's epoch.
    package mutating func amend(by incremental: Incremental, crush newCrush: CrushMap?) {
        modified = incremental.modified
        crc = nil
        verifiedCRC = nil
        writesPrimariesForAll = incremental.writesPrimariesForAll
        applyHead(incremental)
        applyPools(incremental)
        applyWeights(incremental)
        applyStates(incremental)
        applyUp(incremental)
        applyPlacement(incremental)
        applyBlocklists(incremental)
        applySettings(incremental)
        if let newCrush { replaceCrush(newCrush) }
        applyStretchMode(incremental)
    }

    /// Checks that every OSD in the incremental is within the map's arrays.
    package func checkOSDs(of incremental: Incremental) throws(OSDMapApplyError) {
        guard incremental.newMaxOSD <= Self.osdLimit else { throw .tooManyOSDs(incremental.newMaxOSD) }
        let limit = incremental.newMaxOSD >= 0 ? incremental.newMaxOSD : osdNumbers.upperBound
        func check<Value>(_ changes: CephMap<Int32, Value>) throws(OSDMapApplyError) {
            // The ids are sorted, so checking the first and last is enough.
            if let osd = changes.first?.key, osd < 0 || osd >= limit { throw .noSuchOSD(osd) }
            if let osd = changes.last?.key, osd >= limit { throw .noSuchOSD(osd) }
        }
        try check(incremental.newWeight)
        try check(incremental.newState)
        try check(incremental.newUpClient)
        try check(incremental.newUpCluster)
        try check(incremental.newUpThru)
        try check(incremental.newLastCleanInterval)
        try check(incremental.newLost)
        try check(incremental.newXInfo)
        try check(incremental.newUUID)
        try check(incremental.newPrimaryAffinity)
    }

    private mutating func applyHead(_ incremental: Incremental) {
        if incremental.newFlags >= 0 {
            flags = OSDMapFlags(rawValue: UInt32(incremental.newFlags))
            if flags.contains(.requireKraken) {
                requireOSDRelease = max(requireOSDRelease, .kraken)
            } else if flags.contains(.requireJewel) {
                requireOSDRelease = max(requireOSDRelease, .jewel)
            }
        }
        // Resize even if the maximum is unchanged, because old maps may lack arrays.
        setMaxOSD(incremental.newMaxOSD >= 0 ? incremental.newMaxOSD : osdNumbers.upperBound)
        if incremental.newPoolMax != -1 { poolMax = Int32(truncatingIfNeeded: incremental.newPoolMax) }
        if !incremental.newLastUpChange.isZero { lastUpChange = incremental.newLastUpChange }
        if !incremental.newLastInChange.isZero { lastInChange = incremental.newLastInChange }
    }

    mutating func applyPools(_ incremental: Incremental) {
        for (number, pool) in incremental.newPools {
            pools[number] = pool
            pools[number]?.lastChange = epoch
        }
        newRemovedSnaps = incremental.newRemovedSnaps
        newPurgedSnaps = incremental.newPurgedSnaps
        for (number, snaps) in newRemovedSnaps {
            removedSnapsQueue[number, default: SnapIntervalSet()].formUnion(snaps)
        }
        for (number, snaps) in newPurgedSnaps {
            guard removedSnapsQueue.contains(number) else { continue }
            removedSnapsQueue[number, default: SnapIntervalSet()].subtract(snaps)
            if removedSnapsQueue[number]?.isEmpty ?? false { removedSnapsQueue[number] = nil }
        }
        for (number, name) in incremental.newPoolNames { poolNames[number] = name }
        for number in incremental.oldPools {
            pools[number] = nil
            poolNames[number] = nil
        }
        for name in incremental.oldErasureCodeProfiles { erasureCodeProfiles[name] = nil }
        for (name, profile) in incremental.newErasureCodeProfiles { erasureCodeProfiles[name] = profile }
    }

    private mutating func applyWeights(_ incremental: Incremental) {
        for (osd, weight) in incremental.newWeight {
            osdWeights[Int(osd)] = weight
            guard weight != OSDWeight.out else { continue }
            // Setting a weight makes an OSD exist, which is how `ceph osd new` creates one. Marking it in
            // clears `autoout` and `new`.
            osdStates[Int(osd)].insert(.exists)
            osdStates[Int(osd)].subtract([.autoOut, .new])
            osdXInfos[Int(osd)].oldWeight = 0
        }
        for (osd, affinity) in incremental.newPrimaryAffinity { setPrimaryAffinity(of: osd, affinity) }
    }

    private mutating func applyStates(_ incremental: Incremental) {
        for (osd, bits) in incremental.newState {
            let index = Int(osd)
            let flipped = bits.isEmpty ? .up : bits
            let common = osdStates[index].intersection(flipped)
            if common.contains(.up) {
                osdInfos[index].downAt = epoch
                osdXInfos[index].downStamp = modified
            }
            if common.contains(.exists) {
                destroy(osd)
            } else {
                osdStates[index].formSymmetricDifference(flipped)
            }
        }
    }

    /// Clears all state of an OSD.
    private mutating func destroy(_ osd: Int32) {
        let index = Int(osd)
        osdStates[index] = []
        osdUUIDs[index] = .zero
        osdInfos[index] = OSDInfo()
        osdXInfos[index] = OSDXInfo()
        setPrimaryAffinity(of: osd, OSDWeight.defaultPrimaryAffinity)
        clientAddresses[index] = EntityAddressVector()
        clusterAddresses[index] = EntityAddressVector()
        heartbeatBackAddresses[index] = EntityAddressVector()
        heartbeatFrontAddresses[index] = EntityAddressVector()
    }

    private mutating func applyUp(_ incremental: Incremental) {
        for (osd, addresses) in incremental.newUpClient {
            let index = Int(osd)
            osdStates[index].formUnion([.exists, .up])
            osdStates[index].subtract(.stop)
            clientAddresses[index] = addresses
            heartbeatBackAddresses[index] = incremental.newHeartbeatBackUp[osd] ?? EntityAddressVector()
            heartbeatFrontAddresses[index] = incremental.newHeartbeatFrontUp[osd] ?? EntityAddressVector()
            osdInfos[index].upFrom = epoch
        }
        for (osd, addresses) in incremental.newUpCluster { clusterAddresses[Int(osd)] = addresses }
        for (osd, epoch) in incremental.newUpThru { osdInfos[Int(osd)].upThru = epoch }
        for (osd, interval) in incremental.newLastCleanInterval {
            osdInfos[Int(osd)].lastCleanBegin = interval.first
            osdInfos[Int(osd)].lastCleanEnd = interval.second
        }
        for (osd, epoch) in incremental.newLost { osdInfos[Int(osd)].lostAt = epoch }
        for (osd, info) in incremental.newXInfo { osdXInfos[Int(osd)] = info }
        for (osd, uuid) in incremental.newUUID { osdUUIDs[Int(osd)] = uuid }
    }

    private mutating func applyPlacement(_ incremental: Incremental) {
        pgTemp.update(incremental.newPGTemp.mapValues { $0.isEmpty ? nil : $0 })
        for (pg, osd) in incremental.newPrimaryTemp { primaryTemp[pg] = osd == -1 ? nil : osd }
        for (pg, osds) in incremental.newPGUpmap { pgUpmap[pg] = osds }
        for pg in incremental.oldPGUpmap { pgUpmap[pg] = nil }
        pgUpmapItems.update(incremental.newPGUpmapItems.mapValues { $0 })
        pgUpmapItems.update(CephMap(inAnyOrder: incremental.oldPGUpmapItems.map { (key: $0, value: nil) }))
        for (pg, osd) in incremental.newPGUpmapPrimary { pgUpmapPrimaries[pg] = osd }
        for pg in incremental.oldPGUpmapPrimary { pgUpmapPrimaries[pg] = nil }
    }

    private mutating func applyBlocklists(_ incremental: Incremental) {
        blocklist.insert(contentsOf: incremental.newBlocklist)
        for address in incremental.oldBlocklist { blocklist.remove(address) }
        for (address, time) in incremental.newRangeBlocklist where !rangeBlocklist.contains(address) {
            rangeBlocklist[address] = time
        }
        for address in incremental.oldRangeBlocklist { rangeBlocklist[address] = nil }
    }

    private mutating func applySettings(_ incremental: Incremental) {
        for (node, bits) in incremental.newCrushNodeFlags { crushNodeFlags[node] = bits.isEmpty ? nil : bits }
        for (id, bits) in incremental.newDeviceClassFlags { deviceClassFlags[id] = bits.isEmpty ? nil : bits }
        clusterSnapshot = incremental.clusterSnapshot
        clusterSnapshotEpoch = clusterSnapshot.isEmpty ? 0 : epoch
        if incremental.newNearFullRatio >= 0 { nearFullRatio = incremental.newNearFullRatio }
        if incremental.newBackfillFullRatio >= 0 { backfillFullRatio = incremental.newBackfillFullRatio }
        if incremental.newFullRatio >= 0 { fullRatio = incremental.newFullRatio }
        if incremental.newRequireMinCompatClient > .unknown {
            requireMinCompatClient = incremental.newRequireMinCompatClient
        }
        if incremental.newRequireOSDRelease >= .unknown {
            requireOSDRelease = incremental.newRequireOSDRelease
            flags.setRequirements(of: requireOSDRelease)
        }
    }

    private mutating func replaceCrush(_ newCrush: CrushMap) {
        crush = newCrush
        // Older OSDs do not increment the CRUSH version, and the map must match theirs.
        if requireOSDRelease >= .luminous { crushVersion &+= 1 }
        deviceClassFlags.removeAll { !newCrush.classNames.contains($0.key) }
    }

    private mutating func applyStretchMode(_ incremental: Incremental) {
        if incremental.changeStretchMode {
            stretchModeEnabled = incremental.stretchModeEnabled
            stretchBucketCount = incremental.newStretchBucketCount
            degradedStretchMode = incremental.newDegradedStretchMode
            recoveringStretchMode = incremental.newRecoveringStretchMode
            stretchModeBucket = incremental.newStretchModeBucket
        }
        if incremental.mutateAllowCrimson != 0 { allowCrimson = incremental.mutateAllowCrimson == 1 }
    }
}

extension OSDMap.Incremental {
    fileprivate func decodedCrush() throws(OSDMapApplyError) -> CrushMap? {
        guard crush.readableBytes > 0 else { return nil }
        var decoder = CephDecoder(crush)
        do {
            return try CrushMap(from: &decoder)
        } catch {
            throw .badCrushMap(error.asDecodingError)
        }
    }
}

extension Error {
    fileprivate var asDecodingError: CephDecodingError {
        self as? CephDecodingError ?? CephDecodingError(offset: 0, reason: String(describing: self))
    }
}

extension CephMap {
    /// Sets entries, and removes those whose new value is nil.
    package mutating func update(_ changes: CephMap<Key, Value?>) {
        // A single insertion moves the later entries several times faster than the merge below does.
        guard changes.count > 8 else {
            for (key, value) in changes { self[key] = value }
            return
        }
        var replaced = RangeSet<Int>()
        for (key, _) in changes where contains(key) {
            let index = lowerBound(key)
            replaced.insert(contentsOf: index..<index + 1)
        }
        var entries = exchange(&self, with: CephMap()).elements
        entries.removeSubranges(replaced)
        Self.merge(changes.compactMap { key, value in value.map { (key, $0) } }, into: &entries)
        self = CephMap(inAnyOrder: entries)
    }

    /// Merges sorted entries from the end. Swapping moves a value without the reference counting that a copy needs.
    private static func merge(_ added: [Element], into entries: inout [Element]) {
        var unmoved = entries.count
        entries += added
        entries.withUnsafeMutableBufferPointer { entries in
            for (waiting, entry) in added.enumerated().reversed() {
                while unmoved > 0, Key.precedes(entry.key, entries[unmoved - 1].key) {
                    entries.swapAt(unmoved - 1, unmoved + waiting)
                    unmoved -= 1
                }
                entries[unmoved + waiting] = entry
            }
        }
    }
}
