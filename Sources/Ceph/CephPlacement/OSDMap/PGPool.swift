import CephEncoding

/// `pg_pool_t`: a pool of objects (src/osd/osd_types.h).
public struct PGPool: Hashable, Sendable {
    public var createTime = UTime.zero
    public var flags: Flags = []
    /// A ``Kind``.
    public var type: UInt8 = 0
    /// The number of OSDs per PG, and the minimum needed to serve I/O.
    public var size: UInt8 = 0
    public var minSize: UInt8 = 0
    public var crushRule: UInt8 = 0
    /// An ``ObjectHash``.
    public var objectHash: UInt8 = 0
    /// An ``AutoscaleMode``; 255 if it is not set.
    public var autoscaleMode: UInt8 = 255

    public var pgNum: UInt32 = 0
    /// The number of distinct placements of the pool's PGs.
    public var pgpNum: UInt32 = 0
    public var pgNumTarget: UInt32 = 0
    public var pgpNumTarget: UInt32 = 0
    /// The value to which ``pgNum`` is about to be reduced by merging.
    public var pgNumPending: UInt32 = 0
    public var lastPGMergeMeta = PGMergeMeta()

    public var lastChange: UInt32 = 0
    /// The last epochs that forced clients to resend their operations: for all clients, for those before
    /// nautilus, and for those before luminous.
    public var lastForceOpResend: UInt32 = 0
    public var lastForceOpResendPreNautilus: UInt32 = 0
    public var lastForceOpResendPreLuminous: UInt32 = 0

    public var snapSeq: UInt64 = 0
    public var snapEpoch: UInt32 = 0
    public var auid: UInt64 = 0
    public var snaps: CephMap<UInt64, PoolSnapInfo> = [:]
    public var removedSnaps = SnapIntervalSet()

    public var quotaMaxBytes: UInt64 = 0
    public var quotaMaxObjects: UInt64 = 0

    /// The tiers of this pool, followed by its base pool and its read and write tiers (-1 for none).
    public var tiers: CephSet<UInt64> = []
    public var tierOf: Int64 = -1
    public var readTier: Int64 = -1
    public var writeTier: Int64 = -1
    /// A ``CacheMode``.
    public var cacheMode: UInt8 = 0
    public var targetMaxBytes: UInt64 = 0
    public var targetMaxObjects: UInt64 = 0
    /// The cache target ratios in millionths.
    public var cacheTargetDirtyRatioMicro: UInt32 = 0
    public var cacheTargetDirtyHighRatioMicro: UInt32 = 0
    public var cacheTargetFullRatioMicro: UInt32 = 0
    /// The minimum ages for flushing and eviction, in seconds.
    public var cacheMinFlushAge: UInt32 = 0
    public var cacheMinEvictAge: UInt32 = 0

    public var hitSetParams = HitSetParams.none { didSet { hasPaddedHitSet = false } }
    /// Whether ``hitSetParams`` was decoded with six extra bytes, which early versions of swift-ceph-mon wrote and Ceph
    /// skips. They are encoded again, because the checksums of stored maps cover them.
    var hasPaddedHitSet = false
    /// The period of a hit set in seconds.
    public var hitSetPeriod: UInt32 = 0
    public var hitSetCount: UInt32 = 0
    public var useGMTHitSet = true
    public var minReadRecencyForPromote: UInt32 = 0
    public var minWriteRecencyForPromote: UInt32 = 0
    /// The decay rate in percent.
    public var hitSetGradeDecayRate: UInt32 = 0
    public var hitSetSearchLastN: UInt32 = 0

    public var erasureCodeProfile = ""
    /// The stripe width in bytes.
    public var stripeWidth: UInt32 = 0
    public var expectedNumObjects: UInt64 = 0
    public var fastRead = false
    /// No longer used.
    public var properties: CephMap<String, String> = [:]
    public var options = PoolOptions()
    public var applicationMetadata: CephMap<String, CephMap<String, String>> = [:]

    /// For a stretch pool: the minimum and target numbers of buckets that a peering set spans, the type of
    /// those buckets, and a bucket that must be included.
    public var peeringCrushBucketCount: UInt32 = 0
    public var peeringCrushBucketTarget: UInt32 = 0
    public var peeringCrushBucketBarrier: UInt32 = 0
    public var peeringCrushMandatoryMember: Int32 = PGPool.noItem
    /// The shards that partial writes may skip, and whose OSDs therefore cannot be primary. Added in tentacle, for
    /// pools with ``Flags/ecOptimizations``.
    public var nonprimaryShards = ShardSet()
    /// The shard of each chunk; empty if they are in the same order. This and the counts were added in umbrella, for clients that
    /// read from the shards themselves.
    public var shardMapping: [Int8] = []
    /// The `k` and `m` of an erasure code.
    public var dataShardCount: UInt8?
    public var codingShardCount: UInt8?

    public var unknownTail = UnknownTail.none

    public init() {}

    /// `CRUSH_ITEM_NONE`.
    public static let noItem: Int32 = 0x7fff_ffff
}

extension PGPool {
    public enum Kind: UInt8, Sendable {
        case replicated = 1
        case erasure = 3
    }

    public enum ObjectHash: UInt8, Sendable {
        case linux = 1
        case rjenkins = 2
    }

    public enum AutoscaleMode: UInt8, Sendable, CaseIterable {
        case off = 0
        case warn = 1
        case on = 2
    }

    public enum CacheMode: UInt8, Sendable, CaseIterable {
        case none, writeback, forward, readonly, readforward, readproxy, proxy
    }

    public var isReplicated: Bool { type == Kind.replicated.rawValue }
    public var isErasure: Bool { type == Kind.erasure.rawValue }
    /// Whether OSDs may shift within a set. In an erasure coded pool they may not, because the position identifies the
    /// shard.
    public var canShiftOSDs: Bool { !isErasure }
    public var isTier: Bool { tierOf >= 0 }
    public var isStretchPool: Bool { peeringCrushBucketCount != 0 }
    public var allowsECOptimizations: Bool { flags.contains(.ecOptimizations) }

    public var typeName: String {
        Kind(rawValue: type).map { String(describing: $0) } ?? "???"
    }
    public var objectHashName: String {
        ObjectHash(rawValue: objectHash).map { String(describing: $0) } ?? "unknown"
    }
    public var autoscaleModeName: String {
        AutoscaleMode(rawValue: autoscaleMode).map { String(describing: $0) } ?? "???"
    }
    public var cacheModeName: String {
        CacheMode(rawValue: cacheMode).map { String(describing: $0) } ?? "unknown"
    }
}

extension PGPool {
    /// `FLAG_*`.
    public struct Flags: OptionSet, Hashable, Sendable {
        public let rawValue: UInt64
        public init(rawValue: UInt64) { self.rawValue = rawValue }

        public static let hashPSPool = Flags(rawValue: 1 << 0)
        public static let full = Flags(rawValue: 1 << 1)
        public static let ecOverwrites = Flags(rawValue: 1 << 2)
        public static let incompleteClones = Flags(rawValue: 1 << 3)
        public static let noDelete = Flags(rawValue: 1 << 4)
        public static let noPGChange = Flags(rawValue: 1 << 5)
        public static let noSizeChange = Flags(rawValue: 1 << 6)
        public static let noScrub = Flags(rawValue: 1 << 8)
        public static let noDeepScrub = Flags(rawValue: 1 << 9)
        public static let fullQuota = Flags(rawValue: 1 << 10)
        public static let nearFull = Flags(rawValue: 1 << 11)
        public static let backfillFull = Flags(rawValue: 1 << 12)
        public static let selfManagedSnaps = Flags(rawValue: 1 << 13)
        public static let poolSnaps = Flags(rawValue: 1 << 14)
        public static let creating = Flags(rawValue: 1 << 15)
        public static let eio = Flags(rawValue: 1 << 16)
        public static let bulk = Flags(rawValue: 1 << 17)
        public static let crimson = Flags(rawValue: 1 << 18)
        public static let ecOptimizations = Flags(rawValue: 1 << 19)
        public static let splitReads = Flags(rawValue: 1 << 20)
        public static let supportsOmap = Flags(rawValue: 1 << 21)

        private static let unknownName = "???"
        /// The flag names by bit, with the release that named it.
        private static let table: [(name: String, since: CephRelease)] =
            [
                "hashpspool", "full", "ec_overwrites", "incomplete_clones", "nodelete", "nopgchange",
                "nosizechange", "write_fadvise_dontneed", "noscrub", "nodeep-scrub", "full_quota", "nearfull",
                "backfillfull", "selfmanaged_snaps", "pool_snaps", "creating",
            ].map { ($0, .unknown) } + [
                ("eio", .quincy), ("bulk", .unknown), ("crimson", .reef), ("ec_optimizations", .tentacle),
                ("split_reads", .umbrella), ("supports_omap", .umbrella),
            ]

        /// The flag names as the given release prints them.
        public func names(at release: CephRelease) -> String {
            (0..<64).filter { rawValue >> UInt64($0) & 1 != 0 }
                .map { bit in
                    guard Self.table.indices.contains(bit), Self.table[bit].since <= release else {
                        return Self.unknownName
                    }
                    return Self.table[bit].name
                }
                .joined(separator: ",")
        }

        /// The flag of that name; nil for any other text.
        public init?(name: some StringProtocol) {
            guard let index = Self.table.firstIndex(where: { $0.name == name }) else { return nil }
            self.init(rawValue: 1 << UInt64(index))
        }
    }
}
