import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import ConsensusTypes
import NIOCore
import StoreModel

/// The active manager and its standbys (src/mon/MgrMonitor.h).
///
/// | prefix | key | holds |
/// | --- | --- | --- |
/// | `mgr` | version | the map |
/// | `mgr` | `ever_had_active_mgr` | 1 once there was one |
/// | `mgr_metadata` | name | the metadata of a manager and its host |
/// | `mgr_command_descs` | (empty) | the commands that the active manager answers |
package final class MgrService: ServiceState, PaxosService {

    /// The committed map.
    package private(set) var map = MgrMap()
    /// The commands of the active manager.
    package var commandDescriptions: [CommandDescription] {
        storedCommands ?? CommandTable.ofManagers[context.release]
    }
    private var storedCommands: [CommandDescription]?

    var pending = MgrMap()
    var pendingMetadata: CephMap<String, DaemonMetadata> = [:]
    var pendingMetadataRemovals: CephSet<String> = []
    var pendingCommands: [CommandDescription] = []

    // Known to the leader only.
    /// When each manager last sent a beacon, by global id. Each tick drops the managers that have left the map.
    var lastBeacons: [UInt64: Duration] = [:]
    /// Since when no manager has been available.
    private(set) var inactiveSince: UTime?
    private(set) var hasEverHadManager = false
    var digestTimer: TimerID?
    /// The health checks that were last sent to managers.
    var sentHealth: HealthCheckMap?

    struct Dependencies {
        let blocklist: any OSDBlocklist
        let osdCount: () -> Int
        /// The sessions, of which some subscribe to digests.
        let sessions: () -> [Session]
        let health: () -> HealthReport
        /// Writes the output of `mon_status`.
        let dumpStatus: (inout CephFormatter) -> Void
    }

    let dependencies: Dependencies

    init(context: ServiceContext, _ dependencies: Dependencies) {
        self.dependencies = dependencies
        super.init(context: context, name: StorePrefix.mgr)
    }

    package static var commands: [Command<MgrService>] { mgrCommands }

    // MARK: State

    package func forgetState() { (map, storedCommands) = (MgrMap(), nil) }

    package func updateFromPaxos() throws {
        guard lastCommitted > 0, lastCommitted != UInt64(map.epoch) else { return }
        guard let value = try value(lastCommitted) else {
            throw MonitorStartError("mgr/\(lastCommitted), the last committed map, is not in the store")
        }
        let old = map
        map = try CephDecoder.decode(MgrMap.self, from: value, named: "mgr/\(lastCommitted)")
        hasEverHadManager = try number("ever_had_active_mgr") != 0
        inactiveSince = map.isAvailable ? nil : environment.now
        let isNewManager = map.isAvailable && (!old.isAvailable || old.activeGID != map.activeGID)
        if old.epoch == 0 || isNewManager { try loadCommands() }
    }

    private func loadCommands() throws {
        guard let value = try store.value(of: StoreKey(StorePrefix.mgrCommands, "")) else { return }
        let stored = try CephDecoder.decode(
            CommandDescriptions.self, from: value, named: "\(StorePrefix.mgrCommands)/"
        ).commands
        if !stored.isEmpty { storedCommands = stored }
    }

    /// Modules that are a fixed part of the manager, by the manager's release, as monitors of this release list them.
    private var alwaysOnModules: CephMap<UInt32, CephSet<String>> {
        let common = ["balancer", "crash", "devicehealth", "progress", "rbd_support", "status", "volumes"]
        let later = CephSet(common + ["orchestrator", "pg_autoscaler", "telemetry"])
        var modules: CephMap<UInt32, CephSet<String>> = [:]
        if context.release < .quincy {
            modules[UInt32(CephRelease.nautilus.rawValue)] = CephSet(common + ["orchestrator_cli"])
        }
        for release in CephRelease.octopus.rawValue...context.release.rawValue {
            modules[UInt32(release)] = later
        }
        return modules
    }

    package func createInitial() throws {
        let modules = context.options.string(.mgr_initial_modules)
        for module in modules.split(whereSeparator: { !$0.isLetter && !$0.isNumber && $0 != "_" }) {
            pending.modules.insert(String(module))
        }
        pending.alwaysOnModules = alwaysOnModules
        pendingCommands = CommandTable.ofManagers[context.release]
    }

    package func createPending() throws {
        pending = map
        pending.epoch &+= 1
        pendingMetadata = [:]
        pendingMetadataRemovals = []
        pendingCommands = []
    }

    package func encodePending(into transaction: inout StoreTransaction) throws {
        let version = UInt64(pending.epoch)
        let features = context.quorum.terms.features
        put(version, context.encoded(pending, features: features), into: &transaction)
        putLastCommitted(version, into: &transaction)
        for (name, metadata) in pendingMetadata {
            transaction.put(StorePrefix.mgrMetadata, name, context.encoded(metadata))
        }
        for name in pendingMetadataRemovals { transaction.erase(StorePrefix.mgrMetadata, name) }
        if pending.activeGID != 0 { transaction.put(name, "ever_had_active_mgr", version: 1) }
        encodeHealth(pendingHealth, into: &transaction)
        if !pendingCommands.isEmpty {
            let marked = pendingCommands.map { command in
                var command = command
                command.flags.insert(.manager)
                return command
            }
            let value = context.encoded(CommandDescriptions(marked))
            transaction.put(StorePrefix.mgrCommands, "", value)
        }
    }

    package func read(_ proposal: StoreTransaction) throws { _ = try next(MgrMap.self, in: proposal) }

    private var pendingHealth: HealthCheckMap {
        var checks = HealthCheckMap()
        if pending.activeGID == 0, downStatus != .ok {
            checks.add("MGR_DOWN", downStatus, "no active mgr", count: 0)
        }
        return checks
    }

    /// The severity of having no manager: none in a new cluster, or in one without OSDs
    /// (`should_warn_about_mgr_down`).
    var downStatus: HealthStatus {
        let (now, options) = (environment.now, context.options)
        let grace = options.duration(.mon_mgr_mkfs_grace)
        guard dependencies.osdCount() > 0, now > context.monmap.created.advanced(by: grace) else {
            return .ok
        }
        let inactiveGrace = options.duration(.mon_mgr_inactive_grace)
        return inactiveSince.map { now.since($0) > inactiveGrace } ?? false ? .error : .warning
    }

    /// As many maps as `mon_max_mgrmap_epochs` are kept.
    package var keptVersions: KeptVersions? { KeptVersions(.mon_max_mgrmap_epochs, in: context.options) }

    package func trimTarget() throws -> UInt64 { keptVersions?.oldest(upTo: UInt64(map.epoch)) ?? 0 }

    package func shouldStashFull() -> Bool { false }

    // MARK: Lifecycle

    package func onActive() {
        guard context.quorum.isLeader else { return }
        context.clusterLog(.debug, "mgrmap e\(map.epoch): \(map.statusText(now: environment.now))")
        guard pending.alwaysOnModules != alwaysOnModules else { return }
        pending.alwaysOnModules = alwaysOnModules
        proposeWhenDue()
    }

    package func forgetBeacons() { lastBeacons = [:] }

    package func onShutdown() { cancelDigests() }

    package func didPublish() { context.emit(.mgrMapPublished) }

    // MARK: Metadata

    /// The metadata of a manager; nil if none is stored.
    package func metadata(of name: String) throws -> DaemonMetadata? {
        guard let value = try store.value(of: StoreKey(StorePrefix.mgrMetadata, name)) else { return nil }
        return try DaemonMetadata.decode(from: value)
    }

    package func census() throws -> DaemonCensus {
        DaemonCensus(
            daemons: try map.allNames.map { ($0, try metadata(of: $0)) })
    }
}
