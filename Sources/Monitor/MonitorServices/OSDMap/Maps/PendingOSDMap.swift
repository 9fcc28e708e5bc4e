import CephEncoding
import CephPlacement
import NIOCore

/// The leader's changes for the next epoch. Any component may read the incremental's fields, but only these operations change them.
@dynamicMemberLookup
struct PendingOSDMap {
    private(set) var incremental: OSDMap.Incremental

    init(epoch: UInt32, fsid: CephUUID) { incremental = OSDMap.Incremental(epoch: epoch, fsid: fsid) }

    subscript<Value>(dynamicMember field: KeyPath<OSDMap.Incremental, Value>) -> Value {
        incremental[keyPath: field]
    }

    mutating func merge(_ later: PendingOSDMap) { incremental.merge(later.incremental) }

    // MARK: Cluster settings

    enum Ratio { case full, backfillFull, nearFull }

    mutating func setRatio(_ kind: Ratio, to value: Float) {
        switch kind {
        case .full: incremental.newFullRatio = value
        case .backfillFull: incremental.newBackfillFullRatio = value
        case .nearFull: incremental.newNearFullRatio = value
        }
    }

    mutating func setMaxOSD(_ value: Int32) { incremental.newMaxOSD = value }
    mutating func requireClients(_ value: CephRelease) { incremental.newRequireMinCompatClient = value }
    mutating func requireOSDs(_ value: CephRelease) { incremental.newRequireOSDRelease = value }
    mutating func setCrush(_ value: ByteBuffer) { incremental.crush = value }
    mutating func allowCrimson() { incremental.mutateAllowCrimson = 1 }

    /// An incremental replaces all flags, so each change starts from the pending ones.
    mutating func setFlags(_ flags: OSDMapFlags, _ isSet: Bool, in map: OSDMap) {
        let old = incremental.newFlags < 0 ? map.flags : OSDMapFlags(rawValue: UInt32(incremental.newFlags))
        incremental.newFlags = Int32(bitPattern: (isSet ? old.union(flags) : old.subtracting(flags)).rawValue)
    }

    mutating func setGroupFlags(
        _ flags: OSDState, _ isSet: Bool, nodes: CephSet<Int32>, classes: CephSet<Int32>, in map: OSDMap
    ) {
        func change(_ pending: inout OSDState?, from committed: OSDState?) {
            let all = (committed ?? []).union(pending ?? [])
            pending = isSet ? all.union(flags) : all.subtracting(flags)
        }
        for node in nodes { change(&incremental.newCrushNodeFlags[node], from: map.crushNodeFlags[node]) }
        for id in classes { change(&incremental.newDeviceClassFlags[id], from: map.deviceClassFlags[id]) }
    }

    mutating func clearFlags(ofNode node: Int32) { incremental.newCrushNodeFlags[node] = [] }

    /// An incremental replaces all stretch fields together.
    mutating func setStretchMode(
        _ isEnabled: Bool, buckets: UInt32, type: Int32, degraded: UInt32 = 0, recovering: UInt32 = 0
    ) {
        (incremental.changeStretchMode, incremental.stretchModeEnabled) = (true, isEnabled)
        (incremental.newStretchBucketCount, incremental.newStretchModeBucket) = (buckets, type)
        (incremental.newDegradedStretchMode, incremental.newRecoveringStretchMode) = (degraded, recovering)
    }

    // MARK: OSDs

    mutating func addOSD(_ osd: Int32, uuid: CephUUID, to map: OSDMap) {
        if map.maxOSD <= osd, incremental.newMaxOSD <= osd { setMaxOSD(osd &+ 1) }
        // Having a weight makes the OSD exist.
        setWeight(of: osd, to: OSDWeight.in)
        toggle(osd, .new)
        if !uuid.isZero { setUUID(of: osd, to: uuid) }
    }

    mutating func removeOSD(_ osd: Int32, from map: OSDMap) {
        incremental.newState[osd] = map.state(of: osd)
        setUUID(of: osd, to: .zero)
    }

    mutating func destroy(_ osd: Int32) {
        incremental.newState[osd] = .destroyed
        setUUID(of: osd, to: .zero)
    }

    /// ceph-osd reads all four addresses of an OSD that comes up.
    mutating func markUp(
        _ osd: Int32, client: EntityAddressVector, cluster: EntityAddressVector,
        heartbeats: (back: EntityAddressVector, front: EntityAddressVector)
    ) {
        (incremental.newUpClient[osd], incremental.newUpCluster[osd]) = (client, cluster)
        incremental.newHeartbeatBackUp[osd] = heartbeats.back
        incremental.newHeartbeatFrontUp[osd] = heartbeats.front
    }

    /// Keeps the weight, which the OSD gets back when it is marked in.
    mutating func markOut(_ osd: Int32, in map: OSDMap) {
        setWeight(of: osd, to: OSDWeight.out)
        withXInfo(of: osd, in: map) { $0.oldWeight = map.weight(of: osd) }
    }

    /// Makes state bits differ from the committed map. A second call has no further effect.
    @discardableResult
    mutating func toggle(_ osd: Int32, _ bits: OSDState) -> Bool { incremental.setPendingState(osd, bits) }

    /// - Returns: whether any of the bits was to be toggled.
    mutating func cancelToggle(_ osd: Int32, _ bits: OSDState) -> Bool {
        incremental.clearPendingState(osd, bits)
    }

    /// Gives the bits in `mask` the wanted values.
    mutating func setStates(_ mask: OSDState, of osd: Int32, to wanted: OSDState, in map: OSDMap) {
        let (old, needed) = (
            incremental.newState[osd] ?? [], map.state(of: osd).intersection(mask).symmetricDifference(wanted)
        )
        if old.intersection(mask) != needed {
            incremental.newState[osd] = old.subtracting(mask).union(needed)
        }
    }

    mutating func withXInfo(of osd: Int32, in map: OSDMap, _ body: (inout OSDXInfo) -> Void) {
        incremental.withXInfo(of: osd, in: map, body)
    }

    mutating func setWeight(of osd: Int32, to value: UInt32) { incremental.newWeight[osd] = value }
    mutating func setPrimaryAffinity(of osd: Int32, to value: UInt32) {
        incremental.newPrimaryAffinity[osd] = value
    }
    mutating func setUUID(of osd: Int32, to value: CephUUID) { incremental.newUUID[osd] = value }
    mutating func setLostEpoch(of osd: Int32, to value: UInt32) { incremental.newLost[osd] = value }
    mutating func setUpThru(of osd: Int32, to value: UInt32) { incremental.newUpThru[osd] = value }
    mutating func setCleanInterval(of osd: Int32, to value: Pair<UInt32, UInt32>) {
        incremental.newLastCleanInterval[osd] = value
    }

    // MARK: Pools

    /// - Returns: the pool's id, which no earlier pool has had.
    mutating func addPool(_ pool: PGPool, named name: String, to map: OSDMap) -> Int64 {
        let id = (incremental.newPoolMax == -1 ? Int64(map.poolMax) : incremental.newPoolMax) + 1
        (incremental.newPoolMax, incremental.newPools[id], incremental.newPoolNames[id]) = (id, pool, name)
        return id
    }

    /// Removes a pool together with the overrides of its PGs.
    mutating func removePool(_ number: Int64, from map: OSDMap) {
        incremental.oldPools.insert(number)
        for pg in map.pgTemp.keys where pg.pool == number { incremental.newPGTemp[pg] = [] }
        for pg in map.primaryTemp.keys where pg.pool == number { incremental.newPrimaryTemp[pg] = -1 }
        for pg in map.pgUpmap.keys where pg.pool == number { incremental.oldPGUpmap.insert(pg) }
        incremental.newPGUpmap.removeAll { $0.key.pool == number }
        for pg in map.pgUpmapItems.keys where pg.pool == number { incremental.oldPGUpmapItems.insert(pg) }
        incremental.newPGUpmapItems.removeAll { $0.key.pool == number }
        for pg in map.pgUpmapPrimaries.keys where pg.pool == number {
            incremental.oldPGUpmapPrimary.insert(pg)
        }
        incremental.newPGUpmapPrimary.removeAll { $0.key.pool == number }
    }

    mutating func withPool(_ id: Int64, of map: OSDMap, _ body: (inout PGPool) -> Void) {
        incremental.withPool(id, of: map, body)
    }

    mutating func setSettings(of pool: Int64, to value: PGPool) { incremental.newPools[pool] = value }
    mutating func setName(of pool: Int64, to value: String) { incremental.newPoolNames[pool] = value }
    mutating func setPurgedSnapshots(of pool: Int64, to value: SnapIntervalSet) {
        incremental.newPurgedSnaps[pool] = value
    }

    mutating func removeSnapshot(_ snapshot: UInt64, of pool: Int64) {
        incremental.newRemovedSnaps[pool, default: SnapIntervalSet()].insert(snapshot)
    }

    mutating func removeSnapshots(_ snapshots: SnapIntervalSet, of pool: Int64) {
        incremental.newRemovedSnaps[pool, default: SnapIntervalSet()].formUnion(snapshots)
    }

    mutating func setProfile(_ name: String, _ profile: CephMap<String, String>) {
        incremental.setProfile(name, profile)
    }

    mutating func removeProfile(_ name: String) { incremental.oldErasureCodeProfiles.append(name) }

    // MARK: Overrides of PGs

    mutating func setPGTemp(of pg: PGID, to value: [Int32]) { incremental.newPGTemp[pg] = value }
    mutating func setPrimaryTemp(of pg: PGID, to value: Int32) { incremental.newPrimaryTemp[pg] = value }
    mutating func setUpmap(of pg: PGID, to value: [Int32]) { incremental.newPGUpmap[pg] = value }
    mutating func setUpmapItems(of pg: PGID, to value: [Pair<Int32, Int32>]) {
        incremental.newPGUpmapItems[pg] = value
    }
    mutating func setUpmapPrimary(of pg: PGID, to value: Int32) { incremental.newPGUpmapPrimary[pg] = value }
    mutating func removeUpmap(of pg: PGID) { incremental.oldPGUpmap.insert(pg) }
    mutating func removeUpmapItems(of pg: PGID) { incremental.oldPGUpmapItems.insert(pg) }
    mutating func removeUpmapPrimary(of pg: PGID) { incremental.oldPGUpmapPrimary.insert(pg) }
    mutating func cleanTemporaries(old: OSDMap, next: OSDMap) {
        incremental.cleanTemporaries(old: old, next: next)
    }
    mutating func cleanUpmaps(next: OSDMap, withPrimaries: Bool) {
        incremental.cleanUpmaps(next: next, withPrimaries: withPrimaries)
    }

    // MARK: Blocklist

    /// An incremental applies removals after additions, so a pending removal is withdrawn.
    mutating func blocklist(_ address: EntityAddress, isRange: Bool = false, until: UTime) {
        if isRange {
            incremental.newRangeBlocklist[address] = until
            incremental.oldRangeBlocklist.removeAll { $0 == address }
        } else {
            incremental.newBlocklist[address] = until
            incremental.oldBlocklist.removeAll { $0 == address }
        }
    }

    mutating func unblocklist(_ address: EntityAddress, isRange: Bool) {
        if isRange {
            incremental.oldRangeBlocklist.append(address)
        } else {
            incremental.oldBlocklist.append(address)
        }
    }

    mutating func clearBlocklist(of map: OSDMap) {
        incremental.oldBlocklist += map.blocklist.map(\.address)
        incremental.oldRangeBlocklist += map.rangeBlocklist.keys
    }

    /// - Returns: whether any entry has expired.
    mutating func expireBlocklist(of map: OSDMap, at now: UTime) -> Bool {
        let expired = map.blocklist.filter { $0.time < now }.map(\.address)
        let expiredRanges = map.rangeBlocklist.filter { $0.value < now }.keys
        incremental.oldBlocklist += expired.filter { !incremental.oldBlocklist.contains($0) }
        incremental.oldRangeBlocklist += expiredRanges.filter { !incremental.oldRangeBlocklist.contains($0) }
        return !expired.isEmpty || !expiredRanges.isEmpty
    }

    /// Replaces an entry from before nautilus with one that matches both protocols.
    mutating func convertBlocklistEntry(_ address: EntityAddress, until: UTime) {
        incremental.newBlocklist[address.with(kind: .any)] = until
        incremental.oldBlocklist.append(address)
    }

    // MARK: Encoding

    mutating func replaceMap(with bytes: ByteBuffer, crc: UInt32?) {
        (incremental.fullMap, incremental.fullCRC) = (bytes, crc)
    }

    mutating func beginEncoding(of map: OSDMap, at now: UTime) {
        incremental.modified = now
        incremental.propagateToTiers(of: map)
    }

    /// Removes empty state changes, which would be read as a change of `up`, and records when OSDs last went up, down, in or out.
    mutating func finishStates(of map: OSDMap) {
        incremental.newState.removeAll { $0.value.isEmpty }
        if incremental.newState.contains(where: { $0.value.contains(.up) })
            || !incremental.newUpClient.isEmpty
        {
            incremental.newLastUpChange = incremental.modified
        }
        let changesIn = incremental.newWeight.contains { osd, weight in
            let isIn = weight != OSDWeight.out
            return osd >= map.maxOSD ? isIn : isIn != (map.weight(of: osd) != OSDWeight.out)
        }
        if changesIn { incremental.newLastInChange = incremental.modified }
    }

    mutating func updateFullFlags(next: OSDMap) { incremental.updateFullFlags(next: next) }

    /// Records the checksum of the resulting map, and returns the encoded incremental.
    mutating func seal(fullCRC: UInt32?, features: CephFeatures) -> ByteBuffer {
        incremental.fullCRC = fullCRC
        return incremental.encodedWithCRC(features: features).bytes
    }
}
