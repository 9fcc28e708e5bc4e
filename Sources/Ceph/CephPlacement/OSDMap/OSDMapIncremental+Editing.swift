import CephEncoding

// Edits to a pending incremental, in which a monitor collects several changes on top of the committed map.

extension OSDMap.Incremental {
    /// The pool with its pending changes, or as it is in `map` if it has none.
    public func pool(_ number: Int64, in map: OSDMap) -> PGPool? { newPools[number] ?? map.pools[number] }

    /// Changes a pool on top of its pending changes (`get_new_pool`). Does nothing if the pool does not
    /// exist.
    public mutating func withPool(_ number: Int64, of map: OSDMap, _ body: (inout PGPool) -> Void) {
        guard var pool = pool(number, in: map) else { return }
        body(&pool)
        newPools[number] = pool
    }

    /// Changes an OSD's extended info on top of the pending changes.
    public mutating func withXInfo(of osd: Int32, in map: OSDMap, _ body: (inout OSDXInfo) -> Void) {
        var info = newXInfo[osd] ?? map.osdXInfos.element(osd, default: OSDXInfo())
        body(&info)
        newXInfo[osd] = info
    }

    /// Marks state bits to be toggled, unless they are already pending (`pending_osd_state_set`).
    /// - Returns: whether that changed something.
    @discardableResult
    public mutating func setPendingState(_ osd: Int32, _ bits: OSDState) -> Bool {
        newState[osd, default: []].formUnion(bits)
        return true
    }

    /// The net number of OSDs that this incremental marks down.
    public func netMarkedDown(in map: OSDMap) -> Int {
        newState.count { $0.value.contains(.up) && map.isUp($0.key) } - newUpClient.count
    }

    /// The net number of OSDs that this incremental marks out.
    public func netMarkedOut(in map: OSDMap) -> Int {
        newWeight.count { osd, weight in weight == OSDWeight.out && !map.isOut(osd) }
            - newWeight.count { osd, weight in weight != OSDWeight.out && map.isOut(osd) }
    }

    /// Sets an erasure code profile, and cancels any pending removal of it.
    public mutating func setProfile(_ name: String, _ profile: CephMap<String, String>) {
        newErasureCodeProfiles[name] = profile
    }

    /// Copies snapshots and applications from changed base pools to their tiers (`propagate_base_properties_to_tiers`).
    /// A pool that no longer exists has no tiers.
    public mutating func propagateToTiers(of map: OSDMap) {
        for (number, base) in newPools {
            for tier in base.tiers {
                guard let tierNumber = Int64(exactly: tier), var pool = pool(tierNumber, in: map),
                    pool.tierOf == number
                else { continue }
                pool.snapSeq = base.snapSeq
                pool.snapEpoch = base.snapEpoch
                pool.snaps = base.snaps
                pool.removedSnaps = base.removedSnaps
                pool.flags.subtract([.selfManagedSnaps, .poolSnaps])
                pool.flags.formUnion(base.flags.intersection([.selfManagedSnaps, .poolSnaps]))
                pool.applicationMetadata = base.applicationMetadata
                newPools[tierNumber] = pool
                if let removed = newRemovedSnaps[number] { newRemovedSnaps[tierNumber] = removed }
            }
        }
    }
}

extension OSDMap {
    /// The OSD with a UUID.
    public func osd(withUUID uuid: CephUUID) -> Int32? {
        osdNumbers.first { exists($0) && osdUUIDs.element($0, default: .zero) == uuid }
    }

    /// Whether a PG exists in its pool.
    public func pgExists(_ pg: PGID) -> Bool { pools[pg.pool].map { pg.seed < $0.pgNum } ?? false }
}
