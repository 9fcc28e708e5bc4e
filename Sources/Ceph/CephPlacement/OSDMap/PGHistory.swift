import CephCommon
import CephEncoding

/// `pg_history_t`: the significant epochs in a PG's history (src/osd/osd_types.h).
public struct PGHistory: Hashable, Sendable {
    public var epochCreated: UInt32 = 0
    public var epochPoolCreated: UInt32 = 0
    public var lastEpochStarted: UInt32 = 0
    public var lastIntervalStarted: UInt32 = 0
    public var lastEpochClean: UInt32 = 0
    public var lastIntervalClean: UInt32 = 0
    public var lastEpochSplit: UInt32 = 0
    public var lastEpochMarkedFull: UInt32 = 0
    public var sameIntervalSince: UInt32 = 0
    public var sameUpSince: UInt32 = 0
    public var samePrimarySince: UInt32 = 0
    public var lastScrub = EVersion.zero
    public var lastScrubStamp = UTime.zero
    public var lastDeepScrub = EVersion.zero
    public var lastDeepScrubStamp = UTime.zero
    public var lastCleanScrubStamp = UTime.zero
    /// How long the previous interval may still serve reads, measured from the start of this interval.
    public var priorReadableUntil = Span()
    /// The times by which OSDs measure how long a PG lacks redundancy, in the order of ``durabilityNames``. Added in umbrella.
    public var durabilityTimes = Self.durabilityNames.map { _ in UTime.zero }
    public var unknownTail = UnknownTail.none

    private static let durabilityNames = [
        "last_degraded", "last_clean", "vuln_window_reported", "last_rebuild_active_start",
        "rebuild_span_reported", "rebuild_active_accum",
    ]

    /// `ceph::signedspan`: seconds and nanoseconds, both i32.
    public struct Span: Hashable, Sendable {
        public var seconds: Int32 = 0
        public var nanoseconds: Int32 = 0
        public init() {}

        public var inSeconds: Double { Double(seconds) + Double(nanoseconds) / 1e9 }
    }

    public init() {}
}

extension PGHistory: CephRecord, TailKeeping {
    public static let cephTypeName = "pg_history_t"

    public init(from decoder: inout CephDecoder) throws {
        self = try decoder.versioned(upTo: 11, compatSince: 4, lengthSince: 4) { version, body in
            var history = PGHistory()
            try history.decodeBody(version, &body)
            return history
        }
    }

    private mutating func decodeBody(_ version: UInt8, _ body: inout CephDecoder) throws {
        epochCreated = try body.decode("epoch_created")
        lastEpochStarted = try body.decode("last_epoch_started")
        lastEpochClean = version >= 3 ? try body.decode("last_epoch_clean") : lastEpochStarted
        lastEpochSplit = try body.decode("last_epoch_split")
        sameIntervalSince = try body.decode("same_interval_since")
        sameUpSince = try body.decode("same_up_since")
        samePrimarySince = try body.decode("same_primary_since")
        if version >= 2 {
            lastScrub = try body.decode("last_scrub")
            lastScrubStamp = try body.decode("last_scrub_stamp")
        }
        if version >= 5 {
            lastDeepScrub = try body.decode("last_deep_scrub")
            lastDeepScrubStamp = try body.decode("last_deep_scrub_stamp")
        }
        if version >= 6 { lastCleanScrubStamp = try body.decode("last_clean_scrub_stamp") }
        if version >= 7 { lastEpochMarkedFull = try body.decode("last_epoch_marked_full") }
        // Older encodings lack these fields, so use the current interval as the best estimate.
        lastIntervalStarted =
            version >= 8 ? try body.decode("last_interval_started") : min(lastEpochStarted, sameIntervalSince)
        lastIntervalClean =
            version >= 8 ? try body.decode("last_interval_clean") : min(lastEpochClean, sameIntervalSince)
        epochPoolCreated = version >= 9 ? try body.decode("epoch_pool_created") : epochCreated
        if version >= 10 {
            priorReadableUntil.seconds = try body.decode("prior_readable_until_ub")
            priorReadableUntil.nanoseconds = try body.decode("prior_readable_until_ub")
        }
        if version >= 11 {
            durabilityTimes = try Self.durabilityNames.map { _ in try body.decode("durability") }
        }
    }

    public func encode(into encoder: inout CephEncoder) {
        let hasNewerFields =
            durabilityTimes.contains { !$0.isZero } || unknownTail.isNewer(than: [.umbrella: 11])
        let version: UInt8 = encoder.level >= .umbrella || hasNewerFields ? 11 : 10
        encoder.versioned(version, compatible: 4, tail: unknownTail) { body in
            body.integer(epochCreated)
            body.integer(lastEpochStarted)
            body.integer(lastEpochClean)
            body.integer(lastEpochSplit)
            body.integer(sameIntervalSince)
            body.integer(sameUpSince)
            body.integer(samePrimarySince)
            body.encode(lastScrub)
            body.encode(lastScrubStamp)
            body.encode(lastDeepScrub)
            body.encode(lastDeepScrubStamp)
            body.encode(lastCleanScrubStamp)
            body.integer(lastEpochMarkedFull)
            body.integer(lastIntervalStarted)
            body.integer(lastIntervalClean)
            body.integer(epochPoolCreated)
            body.integer(priorReadableUntil.seconds)
            body.integer(priorReadableUntil.nanoseconds)
            if version >= 11 { for time in durabilityTimes { body.encode(time) } }
        }
    }

    public func dump(to formatter: inout CephFormatter) {
        formatter.int("epoch_created", epochCreated)
        formatter.int("epoch_pool_created", epochPoolCreated)
        formatter.int("last_epoch_started", lastEpochStarted)
        formatter.int("last_interval_started", lastIntervalStarted)
        formatter.int("last_epoch_clean", lastEpochClean)
        formatter.int("last_interval_clean", lastIntervalClean)
        formatter.int("last_epoch_split", lastEpochSplit)
        formatter.int("last_epoch_marked_full", lastEpochMarkedFull)
        formatter.int("same_up_since", sameUpSince)
        formatter.int("same_interval_since", sameIntervalSince)
        formatter.int("same_primary_since", samePrimarySince)
        formatter.stream("last_scrub", lastScrub)
        formatter.stream("last_scrub_stamp", lastScrubStamp)
        formatter.stream("last_deep_scrub", lastDeepScrub)
        formatter.stream("last_deep_scrub_stamp", lastDeepScrubStamp)
        formatter.stream("last_clean_scrub_stamp", lastCleanScrubStamp)
        formatter.float("prior_readable_until_ub", priorReadableUntil.inSeconds)
        formatter.since(.umbrella) { formatter in
            for (name, time) in zip(Self.durabilityNames, durabilityTimes) { formatter.stream(name, time) }
        }
    }
}
