import CephEncoding
import CephPlacement
import NIOCore

/// One change to the next map (``DraftRunner``). An operation that takes a map needs the one that the change has read.
struct OSDMapDraft {
    private(set) var incremental = OSDMap.Incremental() { didSet { isEmpty = false } }
    /// The new CRUSH map. The incremental holds its encoding only if a client has sent that.
    private(set) var crush: CrushMap? { didSet { isEmpty = false } }
    private(set) var isEmpty = true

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
    mutating func allowCrimson() { incremental.mutateAllowCrimson = 1 }

    mutating func setCrush(_ value: CrushMap, encoded: ByteBuffer = ByteBuffer()) {
        crush = value
        incremental.crush = encoded
    }

    mutating func setFlags(_ flags: OSDMapFlags, _ isSet: Bool, in map: OSDMap) {
        let new = isSet ? map.flags.union(flags) : map.flags.subtracting(flags)
        incremental.newFlags = Int32(bitPattern: new.rawValue)
    }

    mutating func setGroupFlags(
        _ flags: OSDState, _ isSet: Bool, nodes: CephSet<Int32>, classes: CephSet<Int32>, in map: OSDMap
    ) {
        func changed(_ old: OSDState?) -> OSDState {
            isSet ? (old ?? []).union(flags) : (old ?? []).subtracting(flags)
        }
        for node in nodes { incremental.newCrushNodeFlags[node] = changed(map.crushNodeFlags[node]) }
        for id in classes { incremental.newDeviceClassFlags[id] = changed(map.deviceClassFlags[id]) }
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
        if map.maxOSD <= osd { setMaxOSD(osd &+ 1) }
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

    /// Makes state bits differ from the map. A second call has no further effect.
    mutating func toggle(_ osd: Int32, _ bits: OSDState) {
        // An incremental reads an empty set as `up`.
        if !bits.isEmpty { incremental.setPendingState(osd, bits) }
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
        let id = Int64(map.poolMax) + 1
        (incremental.newPoolMax, incremental.newPools[id], incremental.newPoolNames[id]) = (id, pool, name)
        return id
    }

    /// Removes a pool together with the overrides of its PGs.
    mutating func removePool(_ number: Int64, from map: OSDMap) {
        incremental.oldPools.insert(number)
        for pg in map.pgTemp.keys where pg.pool == number { incremental.newPGTemp[pg] = [] }
        for pg in map.primaryTemp.keys where pg.pool == number { incremental.newPrimaryTemp[pg] = -1 }
        for pg in map.pgUpmap.keys where pg.pool == number { incremental.oldPGUpmap.insert(pg) }
        for pg in map.pgUpmapItems.keys where pg.pool == number { incremental.oldPGUpmapItems.insert(pg) }
        for pg in map.pgUpmapPrimaries.keys where pg.pool == number {
            incremental.oldPGUpmapPrimary.insert(pg)
        }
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

    // MARK: Blocklist

    mutating func blocklist(_ address: EntityAddress, isRange: Bool = false, until: UTime) {
        if isRange {
            incremental.newRangeBlocklist[address] = until
        } else {
            incremental.newBlocklist[address] = until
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

}
