import CephEncoding

// A pool has either pool snapshots or self-managed snapshots, never both (src/osd/osd_types.cc).

extension PGPool {
    public var isPoolSnapsMode: Bool { flags.contains(.poolSnaps) }
    public var isUnmanagedSnapsMode: Bool { flags.contains(.selfManagedSnaps) }

    /// The id of the pool snapshot with this name.
    public func snapshot(named name: String) -> UInt64? {
        let name = String(cephText: name)
        return snaps.first { $0.value.name == name }?.key
    }

    /// Takes a snapshot of the pool.
    public mutating func addSnapshot(_ name: String, stamp: UTime) {
        flags.insert(.poolSnaps)
        snapSeq &+= 1
        snaps[snapSeq] = PoolSnapInfo(snapID: snapSeq, stamp: stamp, name: name)
    }

    /// Removes a snapshot of the pool.
    /// - Parameter takesNumber: whether the removal consumes a snapshot id, as it does up to 19.2.
    public mutating func removeSnapshot(_ number: UInt64, takesNumber: Bool = true) {
        snaps[number] = nil
        if takesNumber { snapSeq &+= 1 }
    }

    /// Allocates an id for a self-managed snapshot.
    /// - Parameter isLegacy: whether to mark the self-managed mode as before octopus, by recording snapshot 1
    ///   as removed.
    public mutating func addUnmanagedSnapshot(isLegacy: Bool) -> UInt64 {
        if snapSeq == 0 {
            if isLegacy { removedSnaps.insert(1) }
            snapSeq = 1
        }
        flags.insert(.selfManagedSnaps)
        snapSeq &+= 1
        return snapSeq
    }

    /// Removes a self-managed snapshot. This also consumes an id, so that clients see the pool change.
    public mutating func removeUnmanagedSnapshot(
        _ number: UInt64, isLegacy: Bool, takesNumber: Bool = true
    ) {
        if takesNumber { snapSeq &+= 1 }
        guard isLegacy else { return }
        removedSnaps.insert(number)
        removedSnaps.insert(snapSeq)
    }
}
