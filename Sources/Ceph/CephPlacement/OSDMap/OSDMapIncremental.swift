import CephEncoding
import NIOCore

extension OSDMap {
    /// `OSDMap::Incremental`: the changes from one epoch's map to the next (src/osd/OSDMap.h).
    public struct Incremental: Equatable, Sendable {
        /// The features with which the incremental and its resulting map are encoded; empty until it is first encoded.
        public var encodeFeatures: CephFeatures = []
        public var fsid = CephUUID.zero
        /// The epoch of the resulting map.
        public var epoch: UInt32 = 0
        public var modified = UTime.zero
        /// This field and the next two are -1 if unchanged.
        public var newPoolMax: Int64 = -1
        public var newFlags: Int32 = -1
        public var newMaxOSD: Int32 = -1

        /// A full map that replaces all following fields. Rarely used.
        public var fullMap = ByteBuffer()
        /// A new CRUSH map, encoded.
        public var crush = ByteBuffer()

        public var newPools: CephMap<Int64, PGPool> = [:]
        public var newPoolNames: CephMap<Int64, String> = [:]
        public var oldPools: CephSet<Int64> = []
        public var newErasureCodeProfiles: CephMap<String, CephMap<String, String>> = [:]
        public var oldErasureCodeProfiles: [String] = []

        /// The client addresses of the OSDs that come up, by id.
        public var newUpClient: CephMap<Int32, EntityAddressVector> = [:]
        public var newUpCluster: CephMap<Int32, EntityAddressVector> = [:]
        public var newHeartbeatBackUp: CephMap<Int32, EntityAddressVector> = [:]
        public var newHeartbeatFrontUp: CephMap<Int32, EntityAddressVector> = [:]
        /// The state bits to toggle; an empty value means ``OSDState/up``.
        public var newState: CephMap<Int32, OSDState> = [:]
        public var newWeight: CephMap<Int32, UInt32> = [:]
        public var newPrimaryAffinity: CephMap<Int32, UInt32> = [:]
        public var newUpThru: CephMap<Int32, UInt32> = [:]
        /// The first and last epoch of each OSD's new last clean interval.
        public var newLastCleanInterval: CephMap<Int32, Pair<UInt32, UInt32>> = [:]
        public var newLost: CephMap<Int32, UInt32> = [:]
        public var newUUID: CephMap<Int32, CephUUID> = [:]
        public var newXInfo: CephMap<Int32, OSDXInfo> = [:]

        /// Changes to pg_temp and primary_temp. An empty set, or -1, removes the entry.
        public var newPGTemp: CephMap<PGID, [Int32]> = [:]
        public var newPrimaryTemp: CephMap<PGID, Int32> = [:]
        public var newPGUpmap: CephMap<PGID, [Int32]> = [:]
        public var oldPGUpmap: CephSet<PGID> = []
        public var newPGUpmapItems: CephMap<PGID, [Pair<Int32, Int32>]> = [:]
        public var oldPGUpmapItems: CephSet<PGID> = []
        /// Changes to `pg_upmap_primaries`. Added in reef.
        public var newPGUpmapPrimary: CephMap<PGID, Int32> = [:]
        public var oldPGUpmapPrimary: CephSet<PGID> = []

        public var newBlocklist: CephMap<EntityAddress, UTime> = [:]
        public var oldBlocklist: [EntityAddress] = []
        public var newRangeBlocklist: CephMap<EntityAddress, UTime> = [:]
        public var oldRangeBlocklist: [EntityAddress] = []

        public var newRemovedSnaps: CephMap<Int64, SnapIntervalSet> = [:]
        public var newPurgedSnaps: CephMap<Int64, SnapIntervalSet> = [:]
        public var newLastUpChange = UTime.zero
        public var newLastInChange = UTime.zero
        public var clusterSnapshot = ""

        /// The new ratios; negative if unchanged.
        public var newNearFullRatio: Float = -1
        public var newFullRatio: Float = -1
        public var newBackfillFullRatio: Float = -1
        public var newRequireMinCompatClient = CephRelease.unchanged
        public var newRequireOSDRelease = CephRelease.unchanged
        /// New flags for CRUSH nodes and device classes; an empty value clears them.
        public var newCrushNodeFlags: CephMap<Int32, OSDState> = [:]
        public var newDeviceClassFlags: CephMap<Int32, OSDState> = [:]

        /// Whether the five stretch mode fields that follow are valid.
        public var changeStretchMode = false
        public var newStretchBucketCount: UInt32 = 0
        public var newDegradedStretchMode: UInt32 = 0
        public var newRecoveringStretchMode: UInt32 = 0
        public var newStretchModeBucket: Int32 = 0
        public var stretchModeEnabled = false
        /// The change to `allow_crimson`, added in reef: 0 keeps it, 1 sets it, 2 clears it.
        public var mutateAllowCrimson: UInt8 = 0

        /// See ``OSDMap/writesPrimariesForAll``.
        var writesPrimariesForAll = false
        /// The unknown fields that newer releases append.
        var tails = OSDMapTails()

        /// The checksums of this incremental and of the resulting full map; nil if the encoding predates
        /// them.
        public var crc: UInt32?
        public var fullCRC: UInt32?
        /// Whether the encoded checksum was correct; nil if there was none.
        public internal(set) var verifiedCRC: Bool?

        public init(epoch: UInt32 = 0, fsid: CephUUID = .zero) {
            self.epoch = epoch
            self.fsid = fsid
        }
    }
}
