import CephEncoding

/// `pg_stat_t` (src/osd/osd_types.h): the statistics that a PG's primary reports.
public struct PGStat: Equatable, Sendable {
    public var version = EVersion()
    public var reportedSeq: UInt64 = 0
    public var reportedEpoch: UInt32 = 0
    public var state: PGState = []

    /// The times when the PG was last reported, last changed, and last in each of the named states.
    public var lastFresh = UTime.zero
    public var lastChange = UTime.zero
    public var lastActive = UTime.zero
    public var lastPeered = UTime.zero
    public var lastClean = UTime.zero
    public var lastDegraded = UTime.zero
    public var lastUnstale = UTime.zero
    public var lastUndegraded = UTime.zero
    public var lastFullsized = UTime.zero
    public var lastBecameActive = UTime.zero
    public var lastBecamePeered = UTime.zero

    public var logStart = EVersion()
    public var ondiskLogStart = EVersion()
    public var created: UInt32 = 0
    public var lastEpochClean: UInt32 = 0
    public var parent = PGID()
    public var parentSplitBits: UInt32 = 0

    public var lastScrub = EVersion()
    public var lastDeepScrub = EVersion()
    public var lastScrubStamp = UTime.zero
    public var lastDeepScrubStamp = UTime.zero
    public var lastCleanScrubStamp = UTime.zero

    public var stats = ObjectStatCollection()
    public var logSize: Int64 = 0
    public var ondiskLogSize: Int64 = 0

    public var up: [Int32] = []
    public var acting: [Int32] = []
    public var availNoMissing: [PGShard] = []
    public var objectLocationCounts: CephMap<CephSet<PGShard>, Int32> = [:]
    /// The OSD map's epoch of `up` and `acting`.
    public var mappingEpoch: UInt32 = 0
    /// The OSDs that block the PG.
    public var blockedBy: [Int32] = []
    public var purgedSnaps = SnapIntervalSet()
    public var upPrimary: Int32 = -1
    public var actingPrimary: Int32 = -1
    public var snapTrimQueueLength: UInt32 = 0

    // The following flags are set if a counter in `stats` was not maintained since the PG's creation.
    public var statsInvalid = false
    public var dirtyStatsInvalid = false
    public var omapStatsInvalid = false
    public var hitSetStatsInvalid = false
    public var hitSetBytesStatsInvalid = false
    public var pinStatsInvalid = false
    public var manifestStatsInvalid = false

    /// The scrub statistics added in quincy.
    public var scrub = ScrubReport()

    public var unknownTail = UnknownTail.none

    public init() {}

    /// Whether the OSD is the PG's acting primary or, without `asPrimary`, in its acting set.
    public func isActing(_ osd: Int32, asPrimary: Bool) -> Bool {
        asPrimary ? osd == actingPrimary : acting.contains(osd)
    }

    /// Whether this report is the same as `other` or newer.
    public func isAtLeastAsNew(as other: PGStat) -> Bool {
        (reportedEpoch, reportedSeq) >= (other.reportedEpoch, other.reportedSeq)
    }
}

extension PGStat {
    /// Scrub and snapshot trimming statistics, added in versions 27 to 30.
    public struct ScrubReport: Hashable, Sendable {
        /// The duration of the last scrub in seconds.
        public var lastDuration: Int32 = 0
        public var scheduledAt = UTime.zero
        public var scheduledDuration: Int32 = 0
        public var scheduleStatus: UInt16 = 0
        public var isActive = false
        public var isDeep = false
        public var isPeriodic = false
        public var objectsScrubbed: Int64 = 0
        /// The scrub duration in seconds.
        public var duration: Double = 0
        public var objectsTrimmed: Int64 = 0
        public var snapTrimDuration: Double = 0
        public var logDupsSize: Int64 = 0
        /// The OSD whose scrub reservation is awaited, its position among the replicas, and their number.
        public var osdToRespond: UInt16 = 0
        public var replicaOrdinal: UInt8 = 0
        public var replicasToReserve: UInt8 = 0

        public init() {}
    }
}
