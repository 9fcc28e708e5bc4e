import CephEncoding

// The settings of `ceph fs set` (src/mds/MDSMap.h).

extension MDSMap.Flags {
    /// The flags of a new file system.
    public static let defaults: MDSMap.Flags = [.allowSnaps, .allowMultiMDSSnaps]

    fileprivate var octet: UInt8 { UInt8(truncatingIfNeeded: rawValue) }
}

extension MDSMap {
    /// `MAX_MDS` (src/mds/mdstypes.h).
    public static let maxRanks: Int64 = 0x100
    /// The smallest valid `max_file_size` in bytes (`CEPH_MIN_STRIPE_UNIT`).
    public static let minFileSize: Int64 = 65536

    /// Enables or disables a feature of the file system. The map records that the feature was ever enabled.
    public mutating func allow(_ feature: Flags, _ isAllowed: Bool = true) {
        guard isAllowed else {
            flags.remove(feature)
            return
        }
        flags.insert(feature)
        everAllowedFeatures |= feature.octet
        explicitlyAllowedFeatures |= feature.octet
    }

    public func wasEverAllowed(_ feature: Flags) -> Bool { everAllowedFeatures & feature.octet != 0 }

    /// Whether the file system may have snapshots from before mimic, which are unsafe with several active ranks.
    public var mayHaveOldSnapshots: Bool {
        wasEverAllowed(.allowSnaps) && !flags.contains(.allowMultiMDSSnaps)
    }

    /// Sets `max_mds` to 0 and remembers the old value, or restores it. Does nothing if the file system is already in
    /// that state.
    public mutating func setDown(_ isDown: Bool) {
        guard isDown == (maxMDS > 0) else { return }
        if isDown {
            oldMaxMDS = maxMDS
            maxMDS = 0
        } else {
            maxMDS = oldMaxMDS == 0 ? 1 : oldMaxMDS
        }
    }

    /// Requires the client features that a release implies. This is the old way to set them.
    public mutating func setMinCompatClient(_ release: CephRelease) {
        requiredClientFeatures = FSFeatures(release: release)
    }
}
