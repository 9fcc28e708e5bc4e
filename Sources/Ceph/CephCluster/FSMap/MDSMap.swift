import CephEncoding

/// One file system: its settings, its ranks and the MDS daemons that hold them (src/mds/MDSMap.h).
public struct MDSMap: Hashable, Sendable {
    /// `CEPH_MDSMAP_*` (src/include/ceph_fs.h).
    public struct Flags: OptionSet, Hashable, Sendable {
        public let rawValue: UInt32
        public init(rawValue: UInt32) { self.rawValue = rawValue }

        /// No MDS may become active.
        public static let notJoinable = Flags(rawValue: 1 << 0)
        public static let allowSnaps = Flags(rawValue: 1 << 1)
        public static let allowMultiMDSSnaps = Flags(rawValue: 1 << 4)
        public static let allowStandbyReplay = Flags(rawValue: 1 << 5)
        public static let refuseClientSession = Flags(rawValue: 1 << 6)
        public static let refuseStandbyForAnotherFS = Flags(rawValue: 1 << 7)
        public static let balanceAutomatically = Flags(rawValue: 1 << 8)
    }

    public var epoch: UInt32 = 0
    public var flags: Flags = []
    public var lastFailure: UInt32 = 0
    public var root: Int32 = 0
    /// The session timeout in seconds.
    public var sessionTimeout: UInt32 = 60
    /// The time in seconds after which a stale session is closed.
    public var sessionAutoclose: UInt32 = 300
    /// The maximum file size in bytes.
    public var maxFileSize: UInt64 = 1 << 40
    public var maxMDS: Int32 = 1
    /// The daemons by global id.
    public var info: CephMap<UInt64, MDSInfo> = [:]
    public var dataPools: [Int64] = []
    public var casPool: Int64 = -1
    public var compat = CompatSet()
    public var metadataPool: Int64 = -1
    public var created: UTime = .zero
    public var modified: UTime = .zero
    public var tableServer: Int32 = 0
    /// The ranks that are in the file system.
    public var ranks: CephSet<Int32> = []
    /// The global id of the MDS that holds each rank.
    public var up: CephMap<Int32, UInt64> = [:]
    public var failed: CephSet<Int32> = []
    public var stopped: CephSet<Int32> = []
    public var damaged: CephSet<Int32> = []
    public var lastFailureOSDEpoch: UInt32 = 0
    /// The ``Flags`` that were ever enabled; only the lowest eight bits.
    public var everAllowedFeatures: UInt8 = 0
    public var explicitlyAllowedFeatures: UInt8 = 0
    public var inlineDataEnabled = false
    public var enabled = false
    public var fsName = "cephfs"
    public var balancer = ""
    /// The number of standbys wanted; -1 if it was never set.
    public var standbyCountWanted: Int32 = -1
    public var oldMaxMDS: Int32 = 0
    public var requiredClientFeatures = FSFeatures()
    /// The release that a map from before 16.2 stores instead of `requiredClientFeatures`, which are derived from it.
    var minCompatClient = MDSMap.anyClient
    /// The ranks that the balancer may move load to: a hexadecimal mask, or `-1` for all.
    public var balancerRankMask = "-1"
    /// The maximum size of a file's extended attributes in bytes.
    public var maxXattrSize: UInt64 = 65536
    /// The global id of the MDS that leads the quiesce cluster.
    public var quiesceLeader: UInt64 = 0
    public var quiesceMembers: CephSet<UInt64> = []
    /// The unknown fields after ``quiesceMembers``.
    public var settingsTail = UnknownTail.none
    public var unknownTail = UnknownTail.none

    public init() {}

    /// Whether any rank is failed, damaged or recovering.
    public var isDegraded: Bool {
        !failed.isEmpty || !damaged.isEmpty || info.contains { $0.value.state.isDegraded }
    }

    public func count(in state: MDSState) -> Int { info.count { $0.value.state == state } }

    public func isDataPool(_ pool: Int64) -> Bool { dataPools.contains(pool) }

    /// Whether the file system stores data or metadata in the pool.
    public func usesPool(_ pool: Int64) -> Bool {
        enabled && (isDataPool(pool) || metadataPool == pool)
    }

    /// Applies the fix-ups that Ceph 16.2 applies to every map it reads, so that the next encoding matches Ceph's:
    /// inline data is supported since nautilus, and a daemon without a compat set gets the file system's. ``dump(to:)``
    /// and ``text(at:)`` show the completed map. Decoding does not call this, so a map that is only read keeps its
    /// bytes.
    public mutating func completeCompat() {
        compat.incompat.insert(.mdsInline)
        for gid in info.keys {
            if info[gid]?.compat.isEmpty == true { info[gid]?.compat = compat }
            info[gid]?.compat.incompat.insert(.mdsInline)
        }
    }

    var completed: MDSMap {
        var copy = self
        copy.completeCompat()
        return copy
    }
}
