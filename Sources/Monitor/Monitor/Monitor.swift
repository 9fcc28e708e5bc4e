import CephEncoding
import CephMessages
import CephTypes
import MonitorStore
import NIOCore

/// One monitor as a state machine (src/mon/Monitor.h). It does no I/O: everything comes in as a message, a
/// timer or the completion of a write, and goes out through its ``Environment``. Each such input is one turn:
/// first the requests that it woke are executed, then services encode their changes, then Paxos proposes
/// all of them together.
///
/// This class holds the monitor's identity and monmap, and connects the components that do the work.
///
/// Not thread-safe: one thread or one event loop owns it.
public final class Monitor {
    /// The states of a monitor (`Monitor::STATE_*`).
    public enum State: String, Sendable {
        case initializing = "init"
        case probing
        case synchronizing
        case electing
        case leader
        case peon
        case shutdown
    }

    // MARK: Identity and state

    public let environment: any Environment
    public let name: String
    /// The monotonic time at which this monitor was created.
    let began: Duration
    public internal(set) var state = State.initializing {
        didSet { sessionTable.quorumChanged(wasInQuorum: oldValue == .leader || oldValue == .peon) }
    }
    public internal(set) var monmap: MonMap {
        didSet {
            addressesByRank = monmap.addressesByRank
            if addressesByRank != oldValue.addressesByRank { elector.membersChanged(from: oldValue) }
            mapChanged(from: oldValue)
        }
    }
    /// The monmap in use, encoded.
    private(set) var encodedMonMap: ByteBuffer
    /// The monitors' addresses, cached from the monmap because they are read for every peer message.
    private(set) var addressesByRank: [EntityAddressVector]
    /// The rank in the monmap; -1 if this monitor is not in it.
    public internal(set) var rank: Int
    /// Whether this monitor has ever been in a quorum.
    public private(set) var hasEverJoined = false
    /// The CRUSH location given at startup for stretch mode, which is copied into the monmap. May be empty.
    var requestedLocation = RequestedLocation()
    var quorumState = QuorumState()
    var shortLease = ShortLease()
    private(set) var featureRequirements = FeatureRequirements()
    public internal(set) var counters = MonitorCounters()

    // MARK: Configuration

    public internal(set) var options: MonitorOptions
    public package(set) var tunables: MonitorTunables
    /// The Ceph version that this monitor reports.
    public internal(set) var version = ProgramVersion.typical(of: .pacific)
    /// The version of the Ceph programs on this host; nil if there are none. Set before the monitor loads.
    package var installedVersion: ProgramVersion?
    /// The program that this monitor presents itself as to its peers.
    package var program = MonitorProgram.own
    /// Handles `ceph tell` commands for this process.
    public var onTell: TellHandler?
    /// Called when options have changed, by the cluster's configuration or by a command to this monitor
    /// alone.
    public var onOptionsChanged: (() -> Void)?
    #if FAULT_INJECTION
        /// The bugs that the simulator has injected.
        package var faults: Set<InjectedFault> = []
    #endif

    // MARK: Components

    // Consensus, which sees the monitor only through the protocols in `Monitor+ConsensusHost.swift`.
    public private(set) lazy var paxos = Paxos(host: self)
    private(set) lazy var elector = Elector(host: self, paxos: paxos)
    private(set) lazy var sync = StoreSync(host: self, paxos: paxos)

    // Forming and watching the quorum.
    private(set) lazy var prober = Prober(monitor: self)
    private(set) lazy var ownEntry = OwnMonMapEntry(monitor: self)
    private(set) lazy var elections = ElectionCoordinator(monitor: self)
    private(set) lazy var failureDetector = PeerFailureDetector(monitor: self)
    private(set) lazy var slowDisk = SlowDiskFailover(monitor: self)
    private(set) lazy var slowPeers = SlowPeers(monitor: self)
    private(set) lazy var timeCheck = TimeCheck(monitor: self)
    private(set) lazy var scrub = StoreScrub(monitor: self)
    /// Set while this monitor only copies a peer's store, to replace its corrupt one.
    var rebuild: StoreRebuild?

    // Clients and their requests.
    private(set) lazy var turns = TurnRunner(monitor: self)
    private(set) lazy var sessionTable = SessionTable(monitor: self)
    private(set) lazy var formerAddressKeeper = FormerAddressKeeper(monitor: self)
    private(set) lazy var gate = RequestGate(monitor: self)
    private(set) lazy var forwarder = RequestForwarder(monitor: self)
    /// The requests in progress.
    public let operations: OperationTracker
    /// The commands of the cluster's release.
    public internal(set) var commands: CommandRegistry {
        didSet { cachedCommandDescriptions = nil }
    }
    private var cachedCommandDescriptions: ByteBuffer?
    /// The cache of large command replies.
    let documents = Documents()

    // Services.
    private(set) lazy var serviceSet = ServiceSet(monitor: self)
    private(set) lazy var proposer = ServiceProposer(monitor: self)
    private(set) lazy var clusterLogWriter = ClusterLogWriter(monitor: self)
    /// The session with the active manager.
    public private(set) lazy var manager = ManagerClient(monitor: self)
    private lazy var tickTimer = OneShotTimer(self)

    /// - Parameters:
    ///   - name: `a` for `mon.a`.
    ///   - monmap: from the store or, for its first start, from `mkfs`.
    ///   - moreServices: services besides Ceph's own, for tests.
    public init(
        name: String, monmap: MonMap, environment: any Environment,
        options: MonitorOptions = MonitorOptions(),
        moreServices: (Monitor) -> [any PaxosService] = { _ in [] }
    ) {
        self.name = name
        self.monmap = monmap
        addressesByRank = monmap.addressesByRank
        self.environment = environment
        began = environment.monotonicTime
        self.options = options
        self.options.level = monmap.level
        tunables = MonitorTunables(self.options)
        encodedMonMap = CephEncoder.encode(monmap, level: monmap.level)
        self.options.identity.name = AuthEntityName(.mon, name)
        rank = monmap.rank(of: name) ?? -1
        commands = CommandRegistry.ofMonitor[self.options.level]
        operations = OperationTracker(environment: environment, limits: .init(self.options))
        let more = moreServices(self)
        serviceSet.create(adding: more)
        for service in more { commands.add(type(of: service).commands) }
    }

    // MARK: Lifecycle

    /// Reads Paxos and every service from the store (`preinit`).
    /// - Throws: ``MonitorStartError`` if the store is corrupt.
    public func load() throws {
        try MonitorStartError.naming { try loadStore() }
    }

    private func loadStore() throws {
        hasEverJoined = try environment.store.value(of: StoreKey(MonitorKeys.prefix, "joined")) != nil
        commands = commands.matching(monmap)
        try featureRequirements.load(from: environment.store, monmap: monmap, program: program)
        try elector.load()
        _ = try storedMonitorMetadata()
        chooseVersion()
        var isComplete = try !sync.needsFullSync()
        if hasFault(.resumeHalfSync) { isComplete = true }
        if isComplete { try loadMaps() }
    }

    private func loadMaps() throws {
        try paxos.load()
        try serviceSet.load()
        chooseVersion()
        rank = monmap.rank(of: name) ?? -1
    }

    /// Starts the monitor with its first turn (`init`).
    public func start() {
        turn {
            scheduleTick()
            slowDisk.start()
            do {
                InitialMembers(monitor: self).restrictToConfigured()
                let wasIncomplete = try sync.needsFullSync()
                try sync.recover { [self] in
                    if wasIncomplete { reload() }
                    manager.mapChanged()
                    bootstrap()
                }
            } catch {
                fail("\(error)")
            }
        }
    }

    /// Reads Paxos and all services again after the store was replaced.
    func reload() {
        do {
            try loadMaps()
            manager.mapChanged()
        } catch {
            fail("\(error)")
        }
    }

    /// Cancels all timers and waiting requests. The environment is not called afterwards.
    public func shutDown() {
        guard state != .shutdown else { return }
        state = .shutdown
        operations.stop()
        tickTimer.cancel()
        prober.cancelTimer()
        elector.stop()
        elector.stopPinging()
        sync.resetRequester()
        sync.serving.removeAll()
        slowDisk.stop()
        timeCheck.stop()
        scrub.stop()
        manager.shutDown()
        paxos.shutDown()
        for service in services { service.shutDown() }
        gate.wakeQuorumWaiters(.cancelled)
    }

    /// Shuts the monitor down after an error that may leave memory and store inconsistent.
    public func fail(_ reason: String) {
        guard state != .shutdown else { return }
        environment.log(-1, .mon, reason)
        shutDown()
        environment.shutDown(reason)
    }

    /// Shuts the monitor down because the cluster has removed it.
    func end(asRemoved reason: String) {
        guard state != .shutdown else { return }
        environment.log(0, .mon, reason)
        shutDown()
        environment.shutDownAsRemoved(reason)
    }

    private func scheduleTick() {
        tickTimer.start(after: tunables.tickInterval) { [self] in
            guard state != .shutdown else { return }
            tick()
            scheduleTick()
        }
    }

    private func tick() {
        sync.serving.trim(at: environment.monotonicTime)
        sessionTable.tick()
        guard isInQuorum else { return }
        serviceSet.tick()
        MonitorMetadataStore(monitor: self).proposeFingerprintIfMissing()
        chooseVersion()
        MonitorMetadataStore(monitor: self).proposeVersionsIfOutdated()
    }

    // MARK: The monmap

    /// Switches to a committed monmap that is newer than the current one.
    func adopt(_ map: MonMap) {
        let old = monmap
        replaceMap(map)
        if isInQuorum { applyFeatures() }
        // The members of a new cluster are already in a quorum when they commit its first monmap.
        if isInQuorum, rank >= 0, !hasEverJoined { markJoined() }
        if state == .initializing {
            rank = ownEntry.rankInMonMap
        } else if map.requiresElection(after: old) || ownEntry.rankInMonMap != rank {
            serviceSet.requestBootstrap()
        }
    }

    func replaceMap(_ map: MonMap) {
        ownEntry.noteMove(to: map)
        monmap = map
        encodedMonMap = encoded(map)
        featureRequirements.monmapChanged(to: map)
    }

    /// Records that this monitor has been in a quorum (`monitor/joined`). It now has a committed monmap, so
    /// the monmap from `mkfs` is erased.
    func markJoined() {
        hasEverJoined = true
        var transaction = StoreTransaction()
        transaction.put(MonitorKeys.prefix, "joined", version: 1)
        transaction.erase(MonitorKeys.mkfs, "monmap")
        writeOutsidePaxos(transaction)
    }

    /// Records in the store the features that the quorum and the monmap require.
    func applyFeatures() {
        if let change = featureRequirements.raise(for: monmap, quorumFeatures: quorumConnectionFeatures) {
            writeOutsidePaxos(change)
        }
    }

    private func writeOutsidePaxos(_ transaction: StoreTransaction) {
        environment.submit(transaction, sync: true) { [self] error in
            if let error { fail("cannot write to the store: \(error)") }
        }
    }

    /// The leader's command descriptions, encoded for its peons.
    var encodedCommandDescriptions: ByteBuffer {
        if let cachedCommandDescriptions { return cachedCommandDescriptions }
        let bytes = encoded(LeaderCommands(commands.commands.map(\.description)))
        cachedCommandDescriptions = bytes
        return bytes
    }
}

extension MonMap {
    fileprivate var addressesByRank: [EntityAddressVector] {
        ranks.map { monitors[$0]?.publicAddresses ?? EntityAddressVector() }
    }

    /// Whether replacing `old` with this map requires a new election. Majorities of two monmaps that differ by
    /// one monitor overlap, but after two such changes they need not. Each change therefore ends the quorum.
    fileprivate func requiresElection(after old: MonMap) -> Bool {
        ranks != old.ranks || monitors != old.monitors || strategy != old.strategy
            || disallowedLeaders != old.disallowedLeaders || stretchModeEnabled != old.stretchModeEnabled
            || tiebreakerMonitor != old.tiebreakerMonitor
            // The quorum's common features are negotiated in an election.
            || level != old.level
    }
}
