import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import CephPlacement
import ConsensusTypes
import NIOCore
import StoreModel

/// File systems and their MDS daemons (src/mon/MDSMonitor.h).
///
/// | prefix | holds |
/// | --- | --- |
/// | `mdsmap` | an ``FSMap`` for each epoch |
/// | `mds_health` | each MDS's health metrics, by global id |
/// | `mds_metadata` | `last_metadata`: each MDS's metadata, by global id |
///
/// MDS daemons send beacons. The leader assigns ranks to standbys, and takes ranks away from daemons whose beacons
/// stop.
///
/// An MDS that loses its rank must stop writing, so it is blocklisted in the same Paxos value. Such a change
/// waits while the osdmap accepts none. `ceph-mon` aborts on a map that has `FSMap.problems`; here a command
/// that would create one is refused.
package final class MDSMapService: ServiceState, PaxosService {
    static let metadataKey = "last_metadata"

    /// The last beacon of an MDS.
    struct Beacon {
        var time: Duration
        var sequence: UInt64
    }

    /// The committed map.
    package private(set) var map = FSMap()
    /// The stored health metrics of the map's MDS daemons, by global id.
    private(set) var health: CephMap<UInt64, MDSHealth> = [:]

    /// The leader's next map.
    var pending = FSMap()
    var pendingHealth: CephMap<UInt64, MDSHealth> = [:]
    private var pendingMetadata = MDSMetadata()
    private var isMetadataChanged = false

    // The last beacon of each MDS. Known to the leader only, and not stored.
    /// Each tick drops the daemons that have left the map.
    var lastBeacons: CephMap<UInt64, Beacon> = [:]

    var settings: MDSMapSettings { MDSMapSettings(options: context.options) }

    let osdMaps: any FileSystemPools

    init(context: ServiceContext, osdMaps: any FileSystemPools) {
        self.osdMaps = osdMaps
        super.init(context: context, name: StorePrefix.mdsMap)
    }

    package static var commands: [Command<MDSMapService>] {
        [
            MDSReadCommands.commands, MDSWriteCommands.commands, FSReadCommands.commands,
            FSNewCommand.commands,
            FSLifecycleCommands.commands, FSRenameCommands.commands, FSSettingCommands.commands,
            FSFeatureCommands.commands, FSPoolCommands.commands, FSMirrorCommands.commands,
        ].flatMap(\.self)
    }

    // MARK: State

    package func forgetState() { (map, health) = (FSMap(), [:]) }

    package func updateFromPaxos() throws {
        guard lastCommitted > 0, UInt64(map.epoch) != lastCommitted else { return }
        let key = "mdsmap/\(lastCommitted)"
        guard let value = try value(lastCommitted) else {
            throw MonitorStartError("\(key), the last committed FSMap, is not in the store")
        }
        var decoded = try CephDecoder.decode(FSMap.self, from: value, named: key)
        decoded.completeCompat()
        let problems = settings.skipsSanity ? [] : decoded.problems()
        guard problems.isEmpty else {
            throw MonitorStartError(
                "\(key) is inconsistent: \(problems.joined(separator: "; ")) "
                    + "(set mon_mds_skip_sanity = true to use it anyway)")
        }
        map = decoded
        environment.log(0, .mon, "mds e\(map.epoch) new map")
        try loadHealth()
    }

    package func checkNewest() throws {
        _ = try storedMetadata()
    }

    private func loadHealth() throws {
        health = [:]
        for gid in map.allInfo.keys {
            let key = StoreKey(StorePrefix.mdsHealth, String(gid))
            guard let value = try store.value(of: key), value.readableBytes > 0 else { continue }
            health[gid] = try CephDecoder.decode(MDSHealth.self, from: value, named: "mds_health/\(gid)")
        }
    }

    /// The metadata that MDS daemons sent when they booted. It is read again each time, because another leader may
    /// write it without a new map.
    func storedMetadata() throws -> MDSMetadata {
        guard let value = try encodedMetadata else { return MDSMetadata() }
        return try CephDecoder.decode(MDSMetadata.self, from: value, named: "mds_metadata/last_metadata")
    }

    private var encodedMetadata: ByteBuffer? {
        get throws { try store.value(of: StoreKey(StorePrefix.mdsMetadata, Self.metadataKey)) }
    }
    /// Whether any MDS has ever booted.
    package var hasStoredMetadata: Bool { get throws { try encodedMetadata != nil } }

    package func dumpReport(to formatter: inout CephFormatter) { dump(map, to: &formatter) }

    /// Dumps a map and the range of stored versions.
    func dump(_ map: FSMap, to formatter: inout CephFormatter) {
        formatter.dump("fsmap", map)
        formatter.int("mdsmap_first_committed", firstCommitted)
        formatter.int("mdsmap_last_committed", lastCommitted)
    }

    // MARK: Pending state

    /// The first version is the empty map from ``createPending()``.
    package func createInitial() throws {}

    package func createPending() throws {
        pending = map
        if map.epoch == 0 { pending.defaultCompat = .mdsDefault(at: context.release) }
        pending.epoch &+= 1
        pendingHealth = health
        pendingMetadata = try storedMetadata()
        isMetadataChanged = false
        guard osdMaps.isReadable(0) else { return }
        // Older versions of Ceph let a data pool be removed while it was in use.
        let pools = osdMaps.committed.pools
        for fscid in pending.filesystems.keys {
            pending.filesystems[fscid]?.mdsMap.removeDataPools { !pools.contains($0) }
        }
    }

    /// Stores the metadata of an MDS that boots.
    func updateMetadata(of gid: UInt64, _ metadata: CephMap<String, String>) {
        guard !metadata.isEmpty else { return }
        pendingMetadata.servers[gid] = DaemonMetadata(metadata)
        isMetadataChanged = true
    }

    package func encodePending(into transaction: inout StoreTransaction) throws {
        let version = UInt64(pending.epoch)
        guard version == lastCommitted + 1 else {
            throw MonitorStartError("mdsmap epoch \(version) would not follow \(lastCommitted)")
        }
        if context.release >= .squid { pending.assignQuiesceClusters() }
        let problems = settings.skipsSanity ? [] : pending.problems(pending: true)
        guard problems.isEmpty else {
            throw MonitorStartError("the pending FSMap is inconsistent: \(problems.joined(separator: "; "))")
        }
        for (fscid, filesystem) in pending.filesystems where filesystem.mdsMap.epoch == pending.epoch {
            pending.filesystems[fscid]?.mdsMap.modified = environment.now
        }
        if context.release >= .squid { pending.born = environment.now }
        let features = context.quorum.terms.features
        put(version, context.encoded(pending, features: features), into: &transaction)
        putLastCommitted(version, into: &transaction)
        encodeHealth(of: pending.allInfo, into: &transaction)
        encodeMetadata(into: &transaction)
    }

    package func read(_ proposal: StoreTransaction) throws {
        if let next = try next(FSMap.self, in: proposal) {
            try osdMaps.checkPools(of: next, before: map)
        }
        _ = try proposal.record(MDSMetadata.self, StorePrefix.mdsMetadata, Self.metadataKey)
    }

    private func encodeHealth(of servers: CephMap<UInt64, MDSInfo>, into transaction: inout StoreTransaction)
    {
        for (gid, metrics) in pendingHealth where servers.contains(gid) && health[gid] != metrics {
            transaction.put(StorePrefix.mdsHealth, String(gid), context.encoded(metrics))
        }
        for gid in health.keys where !servers.contains(gid) {
            transaction.erase(StorePrefix.mdsHealth, String(gid))
        }
        let checks = pending.healthChecks(
            withHealth: pendingHealth.filter { servers.contains($0.key) }, at: context.release)
        encodeHealth(checks, into: &transaction)
    }

    private func encodeMetadata(into transaction: inout StoreTransaction) {
        let count = pendingMetadata.servers.count
        pendingMetadata.servers.removeAll { pending.roles[$0.key] == nil }
        guard isMetadataChanged || pendingMetadata.servers.count < count else { return }
        transaction.put(StorePrefix.mdsMetadata, Self.metadataKey, context.encoded(pendingMetadata))
    }

    package var keptVersions: KeptVersions? { KeptVersions(.mon_max_mdsmap_epochs, in: context.options) }

    package func trimTarget() throws -> UInt64 {
        let forced = settings.forcedTrimTarget
        let floor = forced <= lastCommitted ? forced : 0
        return oldestKeptVersion > firstCommitted ? max(floor, oldestKeptVersion) : floor
    }

    /// Each version is a full map.
    package func shouldStashFull() -> Bool { false }

    // MARK: Messages

    package func handles(_ message: any CephMessage) -> Bool {
        message.is(MMDSBeacon.self) || message.is(MMDSLoadTargets.self)
    }

    package func preprocess(_ request: Request) throws -> Bool {
        switch request.message.body {
        case let beacon as MMDSBeacon: preprocess(beacon, request)
        case let targets as MMDSLoadTargets: preprocess(targets, request)
        default: false
        }
    }

    package func prepare(_ request: Request) throws -> RequestOutcome {
        switch request.message.body {
        case let beacon as MMDSBeacon: try prepare(beacon, request)
        case let targets as MMDSLoadTargets: prepare(targets)
        default: .replied
        }
    }

    // MARK: Time

    package func onActive() {
        tick()
        if context.quorum.isLeader { context.clusterLog(.debug, "fsmap \(map.summary)") }
    }

    package func forgetBeacons() { lastBeacons = [:] }

    package func census() throws -> DaemonCensus {
        let known = map.allInfo
        return DaemonCensus(
            daemons: try storedMetadata().servers.map { gid, metadata in
                (known[gid]?.name ?? "", metadata)
            })
    }

    /// Whether a file system has a pool, or will have it with the pending changes.
    func usesPool(_ pool: Int64) -> Bool { map.usesPool(pool) || (hasPending && pending.usesPool(pool)) }
}
