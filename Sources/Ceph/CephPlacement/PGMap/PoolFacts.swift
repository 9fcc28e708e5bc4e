import CephEncoding

/// The properties of a pool that a ``PGMap`` and a ``PGMapDigest`` need from the OSD map.
public struct PoolFacts: Equatable, Sendable {
    public var id: Int64
    public var name: String
    public var crushRule: Int32 = 0
    /// The ratio of raw bytes to stored bytes (`pool_raw_used_rate`): replicas, or erasure coding's overhead.
    public var rawUsedRate: Float = 1
    public var pgNum: UInt32 = 0
    public var minSize: UInt32 = 0
    /// Whether it is a cache tier of another pool.
    public var isTier = false
    /// The quotas; 0 means no quota.
    public var quotaMaxObjects: UInt64 = 0
    public var quotaMaxBytes: UInt64 = 0

    // The following properties are for health checks.
    public var pgNumTarget: UInt32 = 0
    public var pgpNumTarget: UInt32 = 0
    public var isAutoscaled = false
    public var targetMaxObjects: UInt64 = 0
    public var targetMaxBytes: UInt64 = 0
    /// The cache target full ratio in millionths.
    public var cacheTargetFullRatio: UInt32 = 0
    public var hasApplication = true
    public var createTime = UTime.zero
    /// The scrub intervals in seconds; 0 if the pool sets none.
    public var scrubMaxInterval: Double = 0
    public var deepScrubInterval: Double = 0

    public init(id: Int64, name: String) {
        self.id = id
        self.name = name
    }
}

/// The properties of the OSD map that a ``PGMap`` needs.
public struct OSDMapFacts: Sendable {
    /// The pools, sorted by id.
    public var pools: [PoolFacts] = []
    /// For each existing CRUSH rule, the OSDs that it can choose and each OSD's share of the data.
    public var ruleWeights: [Int32: [Int32: Float]] = [:]
    /// Device classes of OSDs.
    public var classes: [Int32: String] = [:]
    public var fullRatio: Float = 0.95

    // The following properties are for health checks.
    public var numOSDs: Int = 0
    public var numInOSDs: Int = 0
    public var downOSDs: Set<Int32> = []
    /// The names of the buckets above each OSD, excluding the root and the level at which failure reporters
    /// are counted.
    public var parents: [Int32: CephSet<String>] = [:]

    public init() {}
}
