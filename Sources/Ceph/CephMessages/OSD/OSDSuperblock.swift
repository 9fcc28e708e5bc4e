import CephCluster
import CephEncoding

/// The state that an OSD stores about itself on disk, and sends when it boots (src/osd/osd_types.h).
///
/// The encoding has an envelope since version 5, and only a version byte before. Since version 11 (20.2), the
/// epochs of the OSD's maps are at the end, and the former fields for them are 0.
package struct OSDSuperblock: Hashable, Sendable {
    package var clusterFSID: CephUUID = .zero
    package var osdFSID: CephUUID = .zero
    /// The OSD's id.
    package var whoami: Int32 = -1
    package var currentEpoch: UInt32 = 0
    /// The oldest and newest osdmap epochs that the OSD has; 0 for none. To decide whether it has no maps,
    /// use ``hasMaps``.
    package var oldestMap: UInt32 = 0
    package var newestMap: UInt32 = 0
    /// The gaps between the oldest and newest map, as first epoch and length.
    package var missingMaps: CephMap<UInt32, UInt32> = [:]
    package var weight: Double = 0
    package var compatFeatures = CompatSet()
    /// The OSD's last interval: it was mounted in epoch ``mounted``, and clean through this epoch.
    package var cleanThrough: UInt32 = 0
    package var mounted: UInt32 = 0
    /// The last epoch for which the OSD has recorded the purged snapshots.
    package var purgedSnapsLast: UInt32 = 0
    package var lastPurgedSnapsScrub: UTime = .zero
    /// The epoch before which nothing in the cluster needs osdmaps.
    package var clusterTrimLowerBound: UInt32 = 0
    package var unknownTail = UnknownTail.none

    package init() {}

    /// Whether the OSD has any osdmap. An OSD without one is new, and any data it had is lost. Nil if a newer
    /// OSD may describe its maps in fields that this version cannot decode.
    package var hasMaps: Bool? {
        if newestMap != 0 { return true }
        return unknownTail.isEmpty ? false : nil
    }
}

extension OSDSuperblock: CephCodable, TailKeeping {
    package init(from decoder: inout CephDecoder) throws {
        self = try decoder.versioned(upTo: 11, compatSince: 5, lengthSince: 5) { version, body in
            try OSDSuperblock(version: version, bodyFrom: &body)
        }
    }

    private init(version: UInt8, bodyFrom decoder: inout CephDecoder) throws {
        // The oldest versions began with a magic string.
        if version < 3 { _ = try decoder.decode("magic", as: String.self) }
        clusterFSID = try decoder.decode("cluster_fsid")
        whoami = try decoder.decode("whoami")
        currentEpoch = try decoder.decode("current_epoch")
        oldestMap = try decoder.decode("oldest_map")
        newestMap = try decoder.decode("newest_map")
        weight = try decoder.decode("weight")
        if version >= 2 { compatFeatures = try decoder.decode("compat_features") }
        cleanThrough = try decoder.decode("clean_thru")
        mounted = try decoder.decode("mounted")
        if version >= 4 { osdFSID = try decoder.decode("osd_fsid") }
        // Versions 6 and 7 added the epochs in which the cluster and each pool were last full; both are
        // obsolete.
        if version >= 6 { _ = try decoder.decode("last_map_marked_full", as: UInt32.self) }
        if version >= 7 {
            _ = try decoder.decode("pool_last_map_marked_full", as: CephMap<Int64, UInt32>.self)
        }
        if version >= 9 {
            purgedSnapsLast = try decoder.decode("purged_snaps_last")
            lastPurgedSnapsScrub = try decoder.decode("last_purged_snaps_scrub")
        }
        if version >= 10 { clusterTrimLowerBound = try decoder.decode("cluster_osdmap_trim_lower_bound") }
        if version >= 11 { heldMaps = try decoder.decode("maps") }
    }

    /// The ranges of epochs whose maps the OSD has, as first epoch and length.
    private var heldMaps: CephMap<UInt32, UInt32> {
        get {
            var runs: CephMap<UInt32, UInt32> = [:]
            var first = oldestMap
            for (missing, count) in missingMaps where missing > first && missing <= newestMap {
                runs[first] = missing - first
                let (next, isBeyond) = missing.addingReportingOverflow(count)
                guard !isBeyond else { return runs }
                first = next
            }
            if newestMap != 0, first <= newestMap { runs[first] = newestMap - first &+ 1 }
            return runs
        }
        set {
            (oldestMap, newestMap, missingMaps) = (newValue.first?.key ?? 0, 0, [:])
            for (first, count) in newValue where count > 0 {
                if newestMap != 0, first > newestMap, first - newestMap > 1 {
                    missingMaps[newestMap + 1] = first - newestMap - 1
                }
                let (last, isBeyond) = first.addingReportingOverflow(count - 1)
                newestMap = max(newestMap, isBeyond ? .max : last)
            }
        }
    }

    package func encode(into encoder: inout CephEncoder) {
        let hasRuns = encoder.level >= .tentacle
        encoder.versioned(hasRuns ? 11 : 10, compatible: 5, tail: unknownTail) { body in
            body.encode(clusterFSID)
            body.integer(whoami)
            body.integer(currentEpoch)
            body.integer(hasRuns ? 0 : oldestMap)
            body.integer(hasRuns ? 0 : newestMap)
            body.encode(weight)
            body.encode(compatFeatures)
            body.integer(cleanThrough)
            body.integer(mounted)
            body.encode(osdFSID)
            body.integer(UInt32(0))
            body.count(0)
            body.integer(purgedSnapsLast)
            body.encode(lastPurgedSnapsScrub)
            body.integer(clusterTrimLowerBound)
            if hasRuns { body.encode(heldMaps) }
        }
    }
}
