import CephEncoding

/// The OSD map (src/osd/OSDMap.h): the OSDs and their states, the pools, and everything that maps PGs to OSDs.
///
/// Per-OSD data is kept in arrays of ``maxOSD`` elements, indexed by OSD id.
public struct OSDMap: Equatable, Sendable {
    public var fsid = CephUUID.zero
    public var epoch: UInt32 = 0
    public var created = UTime.zero
    public var modified = UTime.zero
    /// When an OSD last went up or down, and in or out.
    public var lastUpChange = UTime.zero
    public var lastInChange = UTime.zero
    public var flags: OSDMapFlags = []

    public var pools: CephMap<Int64, PGPool> = [:]
    public var poolNames: CephMap<Int64, String> = [:]
    /// The highest pool id ever assigned.
    public var poolMax: Int32 = 0

    /// One more than the highest number that an OSD may have.
    public internal(set) var maxOSD: Int32 = 0
    public var osdStates: [OSDState] = []
    /// The OSDs' weights in 16.16 fixed point.
    public var osdWeights: [UInt32] = []
    /// The primary affinities in 16.16 fixed point; empty if all have the default.
    public var osdPrimaryAffinities: [UInt32] = []
    public var osdInfos: [OSDInfo] = []
    public var osdXInfos: [OSDXInfo] = []
    public var osdUUIDs: [CephUUID] = []
    public var clientAddresses: [EntityAddressVector] = []
    public var clusterAddresses: [EntityAddressVector] = []
    public var heartbeatBackAddresses: [EntityAddressVector] = []
    public var heartbeatFrontAddresses: [EntityAddressVector] = []

    public var crush = CrushMap()
    public var crushVersion: UInt32 = 1
    /// The flags set on CRUSH nodes and device classes, which apply to all of their OSDs.
    public var crushNodeFlags: CephMap<Int32, OSDState> = [:]
    public var deviceClassFlags: CephMap<Int32, OSDState> = [:]

    /// The temporary acting sets and primaries of PGs.
    public var pgTemp: CephMap<PGID, [Int32]> = [:]
    public var primaryTemp: CephMap<PGID, Int32> = [:]
    /// The upmaps, which override CRUSH: whole sets, and single replacements (from, to).
    public var pgUpmap: CephMap<PGID, [Int32]> = [:]
    public var pgUpmapItems: CephMap<PGID, [Pair<Int32, Int32>]> = [:]
    /// The primary chosen for a PG from among its OSDs. Added in reef.
    public var pgUpmapPrimaries: CephMap<PGID, Int32> = [:]

    public var blocklist = AddressTable()
    public var rangeBlocklist: CephMap<EntityAddress, UTime> = [:]
    public var erasureCodeProfiles: CephMap<String, CephMap<String, String>> = [:]

    /// The snapshots that are being removed, by pool, followed by those that this epoch added and purged.
    public var removedSnapsQueue: CephMap<Int64, SnapIntervalSet> = [:]
    public var newRemovedSnaps: CephMap<Int64, SnapIntervalSet> = [:]
    public var newPurgedSnaps: CephMap<Int64, SnapIntervalSet> = [:]

    public var clusterSnapshotEpoch: UInt32 = 0
    public var clusterSnapshot = ""
    public var nearFullRatio: Float = 0
    public var fullRatio: Float = 0
    public var backfillFullRatio: Float = 0
    public var requireMinCompatClient = CephRelease.unknown
    public var requireOSDRelease = CephRelease.unknown

    public var stretchModeEnabled = false
    public var stretchBucketCount: UInt32 = 0
    public var degradedStretchMode: UInt32 = 0
    public var recoveringStretchMode: UInt32 = 0
    public var stretchModeBucket: Int32 = 0
    /// Whether crimson OSDs may boot. Added in reef.
    public var allowCrimson = false

    /// Whether the incrementals come from an early 18.2 release, which encoded ``pgUpmapPrimaries`` for every
    /// reader because no feature bit existed for it yet.
    var writesPrimariesForAll = false
    /// The unknown fields that newer releases append.
    var tails = OSDMapTails()

    /// The checksum from the encoding; nil before hammer, whose predecessors have none.
    public var crc: UInt32?
    /// Whether the encoded checksum was correct; nil if there was none. Ceph rejects a map with a wrong
    /// checksum.
    public internal(set) var verifiedCRC: Bool?

    public init() {}
}

extension OSDMap {
    /// The OSD ids that the arrays cover.
    public var osdNumbers: Range<Int32> { 0..<Int32(clamping: min(Int(max(maxOSD, 0)), osdStates.count)) }

    /// The highest ``maxOSD`` that an incremental may set, because memory is allocated for all ids at once. Monitors
    /// allow at most 10,000 unless `mon_max_osd` is raised.
    public static let osdLimit: Int32 = 1 << 18

    /// Resizes the per-OSD arrays to `count` entries, at most ``osdLimit``.
    public mutating func setMaxOSD(_ count: Int32) {
        let count = min(max(count, 0), Self.osdLimit)
        func resize<T>(_ array: inout [T], _ filler: T) {
            // Even appending zero elements would copy an array that another map shares.
            guard array.count != Int(count) else { return }
            if array.count > count { array.removeLast(array.count - Int(count)) }
            array.append(contentsOf: repeatElement(filler, count: Int(count) - array.count))
        }
        maxOSD = count
        resize(&osdStates, [])
        resize(&osdWeights, OSDWeight.out)
        resize(&osdInfos, OSDInfo())
        resize(&osdXInfos, OSDXInfo())
        resize(&osdUUIDs, .zero)
        resize(&clientAddresses, EntityAddressVector())
        resize(&clusterAddresses, EntityAddressVector())
        resize(&heartbeatBackAddresses, EntityAddressVector())
        resize(&heartbeatFrontAddresses, EntityAddressVector())
        if !osdPrimaryAffinities.isEmpty { resize(&osdPrimaryAffinities, OSDWeight.defaultPrimaryAffinity) }
    }

    public func state(of osd: Int32) -> OSDState {
        osd >= 0 && osd < maxOSD && osd < osdStates.count ? osdStates[Int(osd)] : []
    }
    public func exists(_ osd: Int32) -> Bool { state(of: osd).contains(.exists) }
    public func isUp(_ osd: Int32) -> Bool { state(of: osd).isSuperset(of: [.exists, .up]) }
    public func isDown(_ osd: Int32) -> Bool { !isUp(osd) }
    public func isOut(_ osd: Int32) -> Bool { !exists(osd) || weight(of: osd) == OSDWeight.out }
    public func isIn(_ osd: Int32) -> Bool { !isOut(osd) }
    public func isDestroyed(_ osd: Int32) -> Bool { state(of: osd).isSuperset(of: [.exists, .destroyed]) }

    /// An OSD's weight in 16.16 fixed point.
    public func weight(of osd: Int32) -> UInt32 {
        osd >= 0 && osd < osdWeights.count ? osdWeights[Int(osd)] : OSDWeight.out
    }

    /// An OSD's primary affinity in 16.16 fixed point.
    public func primaryAffinity(of osd: Int32) -> UInt32 {
        osd >= 0 && osd < osdPrimaryAffinities.count
            ? osdPrimaryAffinities[Int(osd)] : OSDWeight.defaultPrimaryAffinity
    }

    public mutating func setPrimaryAffinity(of osd: Int32, _ affinity: UInt32) {
        guard osd >= 0, osd < maxOSD else { return }
        while osdPrimaryAffinities.count < maxOSD {
            osdPrimaryAffinities.append(OSDWeight.defaultPrimaryAffinity)
        }
        osdPrimaryAffinities[Int(osd)] = affinity
    }

    public var osdCount: Int { osdNumbers.count(where: exists) }
    public var upOSDCount: Int { osdNumbers.count(where: isUp) }
    public var inOSDCount: Int { osdNumbers.count(where: isIn) }

    /// The name of the cluster snapshot taken in this epoch; empty if there is none.
    public var currentClusterSnapshot: String { clusterSnapshotEpoch == epoch ? clusterSnapshot : "" }

    /// The pool with that name.
    public func pool(named name: String) -> Int64? {
        // If two pools share a name, Ceph's index keeps the later one.
        poolNames.lastKey(named: name)
    }
}

/// Array access with a fallback value, because old maps may lack arrays that were added later.
extension Array {
    func element(_ index: Int32, default substitute: @autoclosure () -> Element) -> Element {
        index >= 0 && Int(index) < count ? self[Int(index)] : substitute()
    }
}
