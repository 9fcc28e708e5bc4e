import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import MonitorServices
import NIOCore
import StoreModel

/// One monitor as a state machine (src/mon/Monitor.h). It does no I/O: everything comes in as a message, a
/// timer or the completion of a write, and goes out through its ``Environment``. Each such input is one turn:
/// first the requests that it woke are executed, then services encode their changes, then Paxos proposes
/// all of them together.
///
/// This class holds the monitor's identity and options, and connects the components that do the work.
///
/// Not thread-safe: one thread or one event loop owns it.
package final class Monitor {

    package typealias State = MemberState

    // MARK: Identity and state

    package let environment: any Environment
    package let name: String
    /// The monotonic time at which this monitor was created.
    let began: Duration
    private let initialMonMap: MonMap
    /// The number of peers at which the messenger refuses clients.
    package var sessionLimit = Int.max
    /// The version and commit of the program, for `monctl doctor`.
    package var build = ""
    /// The quorum that an offline monitor reports in place of its own.
    var recordedQuorum: RecordedQuorum?

    package internal(set) var counters = MonitorCounters()

    // MARK: Configuration

    package internal(set) var options: MonitorOptions
    package var tunables: MonitorTunables {
        didSet { member.tunables = tunables }
    }
    /// The Ceph version that this monitor reports.
    package internal(set) var version = ProgramVersion.typical(of: .pacific)
    /// The version that this host's ceph-mon has reported; nil if there is none, or if it was not worth asking.
    /// Set before the monitor loads, like the next two.
    package var installedVersion: ProgramVersion?
    /// The program that has reported ``installedVersion``.
    package var installedPath = "ceph-mon"
    /// The version of this host's `ceph` command. It may be shown, but never raises the release.
    package var clientVersion: ProgramVersion?
    /// The release that the operator declined when this monitor's store was created. Set before the monitor loads.
    package var declinedRelease: CephRelease?
    /// Handles `ceph tell` commands for this process.
    package var onTell: TellHandler?
    /// Called when options have changed, by the cluster's configuration or by a command to this monitor
    /// alone.
    package var onOptionsChanged: (() -> Void)?

    // MARK: Components

    /// This monitor's part in the quorum, which owns its state, monmap and rank.
    package private(set) lazy var member = QuorumMember(
        name: name, monmap: initialMonMap, environment: environment, tunables: tunables, delegate: self)

    // Clients and their requests.
    private(set) lazy var turns = TurnRunner(monitor: self)
    private(set) lazy var sessionTable = SessionTable(monitor: self)
    private(set) lazy var formerAddressKeeper = FormerAddressKeeper(monitor: self)
    private(set) lazy var keyKeeper = MonitorKeyKeeper(monitor: self)
    private(set) lazy var gate = RequestGate(monitor: self)
    private(set) lazy var writeQueues = WriteQueues(monitor: self)
    private(set) lazy var forwarder = RequestForwarder(monitor: self)
    /// The requests in progress.
    package let operations: OperationTracker
    /// The commands of the cluster's release.
    package internal(set) var commands: CommandRegistry {
        didSet { cachedCommandDescriptions = nil }
    }
    private var cachedCommandDescriptions: ByteBuffer?

    // Services.
    private(set) lazy var serviceHost = ServiceHost(monitor: self)
    package private(set) lazy var services = serviceHost.makeServices(adding: moreServices)
    private var moreServices: [any PaxosService] = []
    private(set) lazy var proposer = ServiceProposer(monitor: self)
    private(set) lazy var clusterLogWriter = ClusterLogWriter(monitor: self)
    /// The session with the active manager.
    package private(set) lazy var manager = ManagerClient(monitor: self)
    private lazy var releaseHolds = ReleaseHolds(monitor: self)
    private lazy var tickTimer = OneShotTimer(member)

    /// - Parameters:
    ///   - name: `a` for `mon.a`.
    ///   - monmap: the result of `MonMap.atStart`.
    ///   - moreServices: services besides Ceph's own, for tests.
    package init(
        name: String, monmap: MonMap, environment: any Environment,
        options: MonitorOptions = MonitorOptions(),
        moreServices: (ServiceContext) -> [any PaxosService] = { _ in [] }
    ) {
        self.name = name
        initialMonMap = monmap
        self.environment = environment
        began = environment.monotonicTime
        self.options = options
        self.options.release = monmap.release ?? options.release
        tunables = MonitorTunables(self.options)
        self.options.identity.name = AuthEntityName(.mon, name)
        commands = CommandRegistry.ofMonitor[self.options.release]
        operations = OperationTracker(environment: environment, limits: .init(self.options))
        self.moreServices = moreServices(serviceHost.context)
        member.servicePrefixes = services.all.map(\.name)
        for service in self.moreServices { commands.addCommands(of: service) }
    }

    deinit { member.detach() }

    // MARK: Lifecycle

    /// Reads Paxos and every service from the store (`preinit`).
    /// - Throws: ``MonitorStartError`` if the store is corrupt.
    package func load() throws {
        try MonitorStartError.naming { try loadStore() }
    }

    private func loadStore() throws {
        let isComplete = try member.load()
        _ = try storedMonitorMetadata()
        chooseVersion()
        if isComplete { try loadMaps() }
    }

    private func loadMaps() throws {
        try member.loadCommitted(services.load)
        chooseVersion()
    }

    /// Starts the monitor with its first turn (`init`).
    package func start() {
        turn {
            scheduleTick()
            member.start { [self] in manager.mapChanged() }
        }
    }

    /// Reads Paxos and all services again after the store was replaced.
    func reload() {
        do {
            if let first = try monmap.forRebuiltStore(environment.store, installed: installedVersion) {
                member.replaceMap(first)
            }
            try loadMaps()
            manager.mapChanged()
        } catch {
            fail("\(error)")
        }
    }

    /// Cancels all timers and waiting requests. The environment is not called afterwards.
    package func shutDown() { member.shutDown() }

    /// Shuts the monitor down after an error that may leave memory and store inconsistent.
    package func fail(_ reason: String) { member.fail(reason) }

    /// Stops the services after consensus has shut down.
    func stopWork() {
        operations.stop()
        tickTimer.cancel()
        manager.shutDown()
        for service in services.all { service.shutDown() }
        gate.wakeQuorumWaiters(.cancelled)
    }

    private func scheduleTick() {
        member.expectTick(after: tunables.tickInterval)
        tickTimer.start(after: tunables.tickInterval) { [self] in
            guard state != .shutdown else { return }
            tick()
            scheduleTick()
        }
    }

    private func tick() {
        member.tick()
        sessionTable.tick()
        keyKeeper.review()
        manager.dropAbandonedCommands()
        serviceHost.tickWhenActive()
        // A new attempt drops the requests whose clients have left, and lets the others wait again.
        guard isInQuorum else { return gate.wakeQuorumWaiters(.again) }
        turns.begin(.step("the tick", of: "the monitor"))
        MonitorMetadataStore(monitor: self).proposeFingerprintIfMissing()
        chooseVersion()
        MonitorMetadataStore(monitor: self).proposeVersionsIfOutdated()
        releaseHolds.report()
    }

    /// The leader's command descriptions, encoded for its peons.
    package var encodedCommandDescriptions: ByteBuffer {
        if let cachedCommandDescriptions { return cachedCommandDescriptions }
        let bytes = encoded(LeaderCommands(commands.commands.map(\.description)))
        cachedCommandDescriptions = bytes
        return bytes
    }
}
