import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import ConsensusTypes
import DequeModule
import StoreModel

/// Creates the services, connects each to its dependencies, and lets them read the store and each commit.
///
/// A service may change only services that are declared above it. A closure gives read access to any other.
package final class ServiceSet {
    package let context: ServiceContext
    private let sessions: any SessionsView
    private let observations: any MonitorObservations
    private let more: [any PaxosService]

    package private(set) lazy var monMaps = MonMapService(context: context)
    package private(set) lazy var keyValues = KeyValueService(context: context)
    package private(set) lazy var auth = AuthService(
        context: context, monMaps: monMaps, acceptsClients: { [sessions] in !sessions.isOutForTooLong })
    package private(set) lazy var osdMaps: OSDMapService = OSDMapService(
        context: context,
        .init(
            sessions: sessions, monMaps: monMaps, secretKeepers: [auth, keyValues],
            auth: { [auth] in auth.state.keys.secrets[$0] },
            isUsedByFileSystem: { [unowned self] in fileSystems.usesPool($0) },
            digest: { [unowned self] in digest },
            managerReport: { [unowned self] in (managerStats.lastCommitted, managerStats.digest) }))
    package private(set) lazy var fileSystems = MDSMapService(context: context, osdMaps: osdMaps)
    package private(set) lazy var gateways = NVMeofService(context: context, osdMaps: osdMaps)
    package private(set) lazy var managers: MgrService = MgrService(
        context: context,
        .init(
            blocklist: osdMaps, osdCount: { [osdMaps] in osdMaps.committed.osdCount },
            sessions: { [sessions] in sessions.inOrder },
            health: { [unowned self] in health.report }, dumpStatus: observations.dumpStatus))
    package private(set) lazy var managerStats = MgrStatService(
        context: context, osdMap: { [osdMaps] in osdMaps.committed },
        activeManager: { [managers] in managers.map.activeGID })
    package private(set) lazy var pgMaps = PGMapService(context: context) { [osdMaps] in osdMaps.committed }
    package private(set) lazy var log = LogService(context: context) { [osdMaps] in
        Int(osdMaps.committed.maxOSD)
    }
    package private(set) lazy var config = ConfigService(
        context: context, keys: keyValues, crush: { [osdMaps] in osdMaps.facts },
        managerModules: { [managers] in managers.map.availableModules })
    package private(set) lazy var health: HealthService = HealthService(
        context: context,
        .init(
            observations: observations,
            sources: { [unowned self] in all.map { ($0.name, $0.healthChecks) } },
            checkStaleStore: { [osdMaps] in osdMaps.storeGuard.addHealthCheck(&$0) },
            osdMap: { [osdMaps] in osdMaps.committed },
            daemonsByVersion: { [unowned self] in daemonsByVersion() }))
    private lazy var stretchCommands = StretchCommands(monMaps: monMaps, osdMaps: osdMaps)

    /// The order in which the services read a commit, tick, and enter a Paxos value. It is Ceph's (src/mon/mon_types.h).
    ///
    /// - `auth` follows `monMaps`, because it publishes its keys with the monmap's ciphers.
    /// - `config` follows `osdMaps`, `monMaps` and `managers`. It applies options by CRUSH location, release and module.
    /// - `keyValues` may follow `config`, because it reads its values from the store on demand.
    package private(set) lazy var all: [any PaxosService] =
        [
            fileSystems, osdMaps, log, monMaps, auth, managers, managerStats, health, config, keyValues,
            gateways, pgMaps,
        ] + more

    /// The commands of Ceph's services.
    package static var commands: [Command<ServiceSet>] {
        func commands<Service: PaxosService>(_ service: @escaping @Sendable (ServiceSet) -> Service)
            -> [Command<ServiceSet>]
        {
            Service.commands.map { $0.through(service) }
        }
        let lists: [[Command<ServiceSet>]] = [
            commands { $0.fileSystems }, commands { $0.osdMaps }, commands { $0.log },
            commands { $0.monMaps },
            StretchCommands.commands.map { $0.through { $0.stretchCommands } },
            commands { $0.auth }, commands { $0.managers }, commands { $0.managerStats },
            commands { $0.health },
            commands { $0.config }, commands { $0.keyValues }, commands { $0.gateways },
            commands { $0.pgMaps },
        ]
        return lists.flatMap(\.self)
    }

    /// The changed services of each commit whose updates have not been sent to all sessions yet.
    private var unpublished = Deque<[any PaxosService]>()

    /// - Parameter more: services besides Ceph's own, for tests.
    package init(
        context: ServiceContext, sessions: any SessionsView, observations: any MonitorObservations,
        more: [any PaxosService] = []
    ) {
        self.context = context
        self.sessions = sessions
        self.observations = observations
        self.more = more
    }

    /// The PG statistics: from the PG map if the monitors keep one, otherwise from the manager.
    package var digest: PGMapDigest { pgMaps.digest ?? managerStats.digest }

    /// Reads every service from the store without trusting any cache, and checks its newest version.
    package func load() throws {
        for service in all {
            try MonitorStartError.naming("service \(service.name): ") {
                service.forgetState()
                try service.refresh()
                try service.checkStored()
            }
        }
        // Sessions survive a short store sync, and no commit will announce the versions that the sync copied.
        if context.quorum.state != .initializing { publish(all.filter { $0.lastCommitted > 0 }) }
        for service in all { service.afterRefresh() }
    }

    /// Lets the services whose prefixes have changed read the committed changes.
    /// - Returns: false if a service could not, and has asked the monitor to shut down.
    package func refresh(_ changes: CommittedChanges) -> Bool {
        context.health.apply(changes)
        let changed = all.filter { changes.prefixes.contains($0.name) }
        for service in changed {
            context.scheduler.begin(.step("a commit", of: service.name))
            do { try refresh(service, changes) } catch {
                context.emit(.fail("service \(service.name) cannot read the committed changes: \(error)"))
                return false
            }
        }
        for service in all { service.afterRefresh() }
        publish(changed)
        return true
    }

    /// The monmap's release and the manager's modules decide which options exist, so the configuration is read again after them.
    private func refresh(_ service: any PaxosService, _ changes: CommittedChanges) throws {
        let modules = service === managers ? managers.map.availableModules : nil
        try service.refresh(changes)
        let hasNewModules = modules.map { $0 != managers.map.availableModules } ?? false
        if hasNewModules || service === monMaps { try config.reload() }
    }

    private func publish(_ services: [any PaxosService]) {
        unpublished.append(services)
        context.scheduler.atEndOfTurn(.publish) { [self] in
            for service in services { service.publish(to: sessions.inOrder) }
            context.scheduler.runOrPostpone { [self] in _ = unpublished.popFirst() }
        }
    }

    /// Sends one session its updates ahead of the other sessions, so that a reply can follow them.
    ///
    /// The monmap waits. A client leaves a monitor that the new map lacks, and would send its command again.
    package func publishNow(to session: Session) {
        guard !session.isClosed, !session.subscriptions.isEmpty, context.quorum.state != .synchronizing
        else { return }
        for service in unpublished.joined() where service !== monMaps {
            service.checkSubscriptions(of: session)
        }
    }

    /// Selects the sessions that a value may update. Few sessions follow config-keys, and none follows health checks.
    package func audience(of value: StoreTransaction) -> (Session) -> Bool {
        let unfollowed = [StorePrefix.configKeys, keyValues.name, health.name, RequestMark.prefix]
        let changesOnlyKeys = value.operations.allSatisfy { unfollowed.contains($0.prefix) }
        return changesOnlyKeys ? keyValues.isFollowed : { _ in true }
    }

    /// Starts the services in a new quorum. A new cluster's first Paxos value must be its monmap.
    package func activate() {
        monMaps.activate()
        for service in all where service !== monMaps { service.activate() }
    }

    package func tick() {
        for service in all {
            context.scheduler.begin(.step("the tick", of: service.name))
            if context.quorum.isLeader { service.tickAsLeader() }
            service.tickAsMember()
            service.trimIfDueOnTick()
        }
    }
}
