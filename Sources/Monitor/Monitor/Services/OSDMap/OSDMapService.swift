import CephEncoding
import CephMessages
import CephTypes
import MonitorStore
import NIOCore

/// The OSD map: OSDs, pools, placement (src/mon/OSDMonitor.h).
///
/// `osdmap` holds an incremental and a full map for each epoch, both written by the leader, so that all monitors have
/// the same bytes. Other prefixes hold OSD metadata (`osd_metadata`), PGs to create (`osd_pg_creating`), and purged
/// snapshots (`osd_snap`).
public final class OSDMapService: ServiceState, PaxosService {
    /// The map as it is committed.
    public internal(set) var map = OSDMap() { didSet { knownFacts = nil } }
    private var knownFacts: MapFacts?
    var facts: MapFacts {
        let facts = knownFacts ?? MapFacts(map)
        knownFacts = facts
        return facts
    }
    /// The leader's next incremental. Commands of other services (CRUSH, file systems) change it too.
    public var pending = OSDMap.Incremental()
    var pendingClaims = PendingClaims()

    /// Changes of the other prefixes that come with the next epoch.
    var pendingMetadata: CephMap<Int32, ByteBuffer> = [:]
    var pendingMetadataRemovals: Set<Int32> = []
    /// Snapshot numbers that were never used, to be recorded as purged.
    var pendingPseudoPurgedSnaps: CephMap<Int64, CephSet<UInt64>> = [:]

    /// PGs that OSDs are to create.
    public internal(set) var creating = CreatingPGs()
    /// PGs that OSDs have created since the last commit.
    var pendingCreatedPGs: [PGID] = []
    /// PGs that `osd force-create-pg` adds with the next epoch.
    var pendingForcedPGs: CephMap<PGID, CreatingPGs.PG> = [:]
    /// The full maps that are kept when others are pruned.
    var manifest: OSDMapManifest?
    /// The first epoch after the last trim that this leader has handed to Paxos.
    var queuedTrim: UInt64 = 0
    /// Whether this process has already converted the pools' legacy recovery priorities as leader.
    var hasConvertedPriorities = false

    var failures = FailureReports()
    var sessionFailures = SessionFailureReports()
    /// When each OSD last reported, and the interval of its beacons in seconds.
    var lastReports: [Int32: (time: UTime, interval: Int32)] = [:]
    /// The epoch of each OSD's map.
    var osdEpochs: [Int32: UInt32] = [:]
    var lastEpochClean = LastEpochClean()
    /// When OSDs went down that are not marked out yet.
    var downPendingOut: [Int32: UTime] = [:]
    /// When this monitor first saw the stretch cluster in recovery.
    var recoveringSince: Duration?
    /// The version of the manager's report at the leader's last check of that recovery.
    var seenDigest: UInt64?
    /// The map that this leader proposed last.
    var committedNext: CommittedNext?
    var writer = OSDMapWriter()
    /// The last epoch whose upmaps this leader has checked, and the last one whose full map it has read.
    var soundUpmaps: UInt32?
    var readableMap: UInt32?
    /// The OSDs with FileStore among those that had booted when the map had this epoch.
    var fileStoreOSDs: (epoch: UInt32, osds: Set<Int32>) = (0, [])
    /// Plug-ins that Ceph would have loaded by now. Ceph mentions the first use of any other.
    var loadedPlugins = ErasureCode.preloadedPlugins

    var newerOSDs = NewerOSDs()
    var unseen = UnseenEpochs()

    public static var commands: [Command] {
        [
            readCommands, mapCommands, daemonInfoCommands, daemonCommands, daemonLifeCommands, flagCommands,
            placementCommands, primaryCommands, blocklistCommands, profileCommands, poolReadCommands,
            poolCommands, poolStretchCommands, snapshotCommands, applicationCommands, tierCommands,
            settingCommands, crushTreeCommands,
            crushReadCommands, crushRuleCommands, crushMapCommands, crushBucketCommands,
            crushDeviceCommands, crushClassCommands, crushTunableCommands, crushWeightSetCommands,
        ].flatMap(\.self)
    }

    /// PGs to create, by OSD and by the epoch in which they were assigned.
    var creates: [Int32: CephMap<UInt32, [ShardedPGID]>] = [:]
    var createsEpoch: UInt32 = 0
    var createsScan: UInt32 = 0

    /// The features that each peer type needs in order to use the map.
    var requirements: [EntityType: CephFeatures] = [:] {
        didSet { if requirements != oldValue { onRequirementsChanged?(requirements) } }
    }
    public var onRequirementsChanged: (([EntityType: CephFeatures]) -> Void)?

    /// The size of the newest incremental in bytes.
    var incrementSize = 0
    var news = OSDMapNews()
    /// The last epoch that was sent to an OSD unasked.
    var sharedEpoch: UInt32 = 0
    /// Whether a timer will send more maps to subscribers that lag.
    var isCatchUpScheduled = false

    public var isLarge: Bool { map.maxOSD >= 200 }

    // MARK: Pending state

    public func createPending() throws {
        pending = OSDMap.Incremental(epoch: map.epoch &+ 1, fsid: monitor.monmap.fsid)
        pendingClaims = PendingClaims()
        pendingMetadata = [:]
        pendingMetadataRemovals = []
        pendingPseudoPurgedSnaps = [:]
        pendingForcedPGs = [:]
        // Maps of old clusters may lack these ratios.
        if map.backfillFullRatio <= 0 { pending.newBackfillFullRatio = settings.backfillFullRatio }
        if map.fullRatio <= 0 { pending.newFullRatio = settings.fullRatio }
        if map.nearFullRatio <= 0 { pending.newNearFullRatio = settings.nearFullRatio }
    }

    /// The map with the pending changes applied.
    public func pendingMap() throws -> OSDMap { try map.applying(pending) }

    /// The CRUSH map with the pending changes applied.
    public func pendingCrush() throws -> CrushMap {
        guard pending.crush.readableBytes > 0 else { return map.crush }
        return try CephDecoder.decode(CrushMap.self, from: pending.crush, named: "pending crush map")
    }

    /// Makes `crush` the CRUSH map of the next epoch.
    public func setPendingCrush(_ crush: CrushMap) {
        pending.crush = monitor.encoded(crush, features: monitor.quorumConnectionFeatures)
    }

    /// Changes a pool on top of the pending changes.
    public func withPendingPool(_ number: Int64, _ body: (inout PGPool) -> Void) {
        pending.withPool(number, of: map, body)
    }

    /// The health checks for the OSD map.
    public func healthChecks() -> HealthCheckMap {
        var options = settings.health
        options.fileStoreOSDs = reportedFileStoreOSDs()
        return map.healthChecks(options)
    }

    /// A pending full map is proposed immediately, because it would override later changes in the same epoch.
    public func proposalDelay() -> Duration? {
        pending.fullMap.readableBytes > 0 ? .zero : gatheringDelay
    }

    public func onRestart() {
        (soundUpmaps, readableMap) = (nil, nil)
        queuedTrim = 0
        lastReports = [:]
        seenDigest = nil
        forgetNewerOSDs()
        news.replace()
    }

    /// Full maps are written with every epoch.
    public func shouldStashFull() -> Bool { false }
}
