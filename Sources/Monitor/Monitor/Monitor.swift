import CephEncoding
import CephMessages
import CephTypes
import DequeModule
import MonitorStore
import NIOCore

/// One monitor as a state machine (src/mon/Monitor.h). It does no I/O: everything comes in as a message, a
/// timer or the completion of a write, and goes out through its ``Environment``. Each such input is one turn:
/// first the requests that it woke are carried out, then services encode their changes, then Paxos proposes
/// all of them together.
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

    public let environment: any Environment
    public let name: String
    public internal(set) var state = State.initializing {
        didSet {
            let wasInQuorum = oldValue == .leader || oldValue == .peon
            if isInQuorum { leftQuorum = nil } else if wasInQuorum { leftQuorum = environment.monotonicTime }
        }
    }
    /// When this monitor was last in a quorum; nil while it is in one, and before the first.
    private(set) var leftQuorum: Duration?
    public internal(set) var monmap: MonMap {
        didSet {
            addressesByRank = monmap.addressesByRank
            mapChanged(from: oldValue)
        }
    }
    /// The monitors' addresses, cached from the monmap because they are read for every peer message.
    private(set) var addressesByRank: [EntityAddressVector]
    /// The rank in the monmap; -1 if this monitor is not in it.
    public internal(set) var rank: Int
    public internal(set) var tunables: MonitorTunables
    /// The addresses at which this monitor listens, set before it starts. If the monmap differs, the monitor
    /// asks the leader to update it. An empty vector disables that comparison.
    public var listeningAddresses = EntityAddressVector()
    /// The addresses that this monitor had before it moved, and the clients that still use them.
    public var formerAddresses = FormerAddresses()
    /// The CRUSH location given at startup for stretch mode, which is copied into the monmap. May be empty.
    var ownPlace = OwnPlace()
    public internal(set) var options: MonitorOptions

    // The quorum, as the last election left it.
    public internal(set) var quorum: Set<Int> = []
    public internal(set) var leader = -1
    public internal(set) var electionEpoch: UInt32 {
        get { elector.epoch }
        set { elector.epoch = newValue }
    }
    /// The monotonic time at which this monitor was created.
    let began: Duration
    /// When the quorum was formed.
    public internal(set) var quorumSince = Duration.zero
    public internal(set) var leaderSince = UTime.zero
    /// Feature bits that every member's connection has.
    public internal(set) var quorumConnectionFeatures = CephFeatures.all
    public internal(set) var quorumMonFeatures = MonFeatures.supported
    public internal(set) var quorumMinRelease = CephRelease.pacific
    /// On the leader: the newest release that every member supports. The cluster may run an older release.
    public internal(set) var quorumReach = CephRelease.newest
    /// On the leader: the members' metadata from their votes, by rank.
    public internal(set) var quorumMetadata: [Int: DaemonMetadata] = [:]
    /// The on-disk features of this store.
    public internal(set) var features = CompatSet.monitorInitial
    /// Connection features that a peer needs to join.
    public internal(set) var requiredFeatures: CephFeatures = []
    /// Whether this monitor has ever been in a quorum.
    public internal(set) var hasEverJoined = false

    /// Names of the monmap's members that were seen while there was no quorum.
    public internal(set) var outsideQuorum: Set<String> = []
    /// Monitors that have probed this one and are not in the monmap.
    var extraProbePeers: Set<EntityAddressVector> = []
    /// The results of probes since this monitor was last in a quorum.
    var probeAnswers: [EntityAddressVector: ProbeAnswer] = [:]
    var probeTimer: TimerID?
    /// When the log last said that there is no quorum.
    var saidNoQuorum: Duration?
    var isBootstrapDue = false
    var isElectionDue = false
    /// Ranks whose connections broke since the quorum was formed.
    var suspects: Set<Int> = []
    var shortLease = ShortLease()
    /// The monmap in use, encoded.
    var encodedMonMap: ByteBuffer
    var commandDescriptionBytes: ByteBuffer?

    private(set) var elector: Elector!
    private(set) var sync: StoreSync!
    /// Set while this monitor only copies a peer's store, to replace its corrupt one.
    var rebuild: StoreRebuild?
    private(set) var timeCheck: TimeCheck!
    private(set) var scrub: StoreScrub!
    /// The session with the active manager.
    public private(set) var manager: ManagerClient!
    public private(set) var paxos: Paxos!
    public private(set) var services: [any PaxosService] = []
    /// The types of `services`, in the same order.
    private var serviceKinds: [ObjectIdentifier] = []
    /// The store prefixes that have version counters: one for each service, and one for Paxos.
    private(set) lazy var prefixesWithCounters = Set(services.map(\.name)).union([Paxos.prefix])
    /// The commands of the cluster's release.
    public internal(set) var commands: CommandRegistry
    public internal(set) var sessions: [ConnectionID: Session] = [:] {
        didSet { sortedSessions = nil }
    }
    private var sortedSessions: [Session]?
    /// Set by a service that finds in `updateFromPaxos` that the monmap has changed.
    public var mustBootstrap = false

    // The turn under way, see `Monitor+Turns.swift`.
    var isInTurn = false
    var turnTimes = LongestTurn()
    var redispatches = Deque<Request>()
    /// The request being handled, to which the services attribute their changes.
    var handledRequest: Request?
    /// The actions to run at the end of the turn, by phase.
    var endOfTurn = [[() -> Void]](repeating: [], count: TurnPhase.allCases.count)
    /// Set while more messages are queued. Proposals wait until the flag is cleared, so that they share a
    /// round.
    public var isGathering = false {
        didSet { if !isGathering { proposeGathered() } }
    }
    /// Whether a proposal is waiting for `isGathering` to be cleared.
    var hasGathered = false
    private var tickTimer: TimerID?
    /// Commands that wait for a quorum.
    var waitingForQuorum = Waiters()
    var isRefreshing = false
    var logSequence: UInt64 = 0

    // Requests of this monitor's clients that were forwarded to the leader.
    var routed: [UInt64: RoutedRequest] = [:]
    var lastRequestNumber: UInt64 = 0
    /// The outcome of requests up to this number is unknown, because a full sync skipped their marks.
    var lastUnknownMark: UInt64 = 0
    /// On the leader: the requests that peons forwarded in this election epoch.
    var forwardsSeen = ForwardsSeen()

    /// The Ceph version that this monitor reports.
    public internal(set) var version = ProgramVersion.typical(of: .pacific)
    public internal(set) var counters = MonitorCounters()
    /// The cache of large command replies.
    let documents = Documents()
    /// Requests under way.
    public let operations: OperationTracker
    /// Handles `ceph tell` commands for this process (``receiveTell(_:_:)``).
    public var onTell: TellHandler?
    /// Called when options have changed, by the cluster's configuration or by a command to this monitor
    /// alone.
    public var onOptionsChanged: (() -> Void)?
    /// The program that this monitor presents itself as to its peers.
    package var program = MonitorProgram.own
    /// Faults injected by tests; empty in production.
    package var faults: Set<PlantedFault> = []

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
        paxos = Paxos(monitor: self)
        elector = Elector(monitor: self)
        sync = StoreSync(monitor: self)
        timeCheck = TimeCheck(monitor: self)
        scrub = StoreScrub(monitor: self)
        manager = ManagerClient(monitor: self)
        let more = moreServices(self)
        services = makeServices() + more
        serviceKinds = services.map { ObjectIdentifier(type(of: $0)) }
        for service in more { commands.add(type(of: service).commands) }
    }

    public var isLeader: Bool { state == .leader }
    public var isPeon: Bool { state == .peon }
    public var isInQuorum: Bool { isLeader || isPeon }
    public var quorumNames: [String] { quorum.sorted().compactMap { monmap.name(ofRank: $0) } }

    // MARK: Lifecycle

    /// Reads Paxos and every service from the store (`preinit`).
    /// - Throws: ``MonitorStartError`` if the store is corrupt.
    public func load() throws {
        try MonitorStartError.naming { try loadStore() }
    }

    private func loadStore() throws {
        hasEverJoined = try environment.store.value(of: StoreKey(MonitorKeys.prefix, "joined")) != nil
        try loadFeatures()
        try elector.load()
        calculateRequiredFeatures()
        _ = try storedMonitorMetadata()
        chooseVersion()
        guard try !sync.hasRemains() || hasFault(.resumeHalfSync) else { return }
        try loadMaps()
    }

    private func loadMaps() throws {
        try paxos.load()
        for service in services {
            try MonitorStartError.naming("service \(service.name): ") {
                try service.reread()
                try service.checkStored()
            }
        }
        for service in services { service.afterRefresh() }
        rank = monmap.rank(of: name) ?? -1
    }

    /// Starts the monitor with its first turn (`init`).
    public func start() {
        turn {
            scheduleTick()
            do {
                restrictNewMembers()
                let isHalf = try sync.hasRemains()
                try sync.recover { [self] in
                    if isHalf { reload() }
                    manager.mapChanged()
                    bootstrap()
                }
            } catch {
                fail("\(error)")
            }
        }
    }

    /// Reads everything again after the store was replaced.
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
        if let tickTimer { environment.cancel(tickTimer) }
        cancelProbeTimer()
        elector.stop()
        elector.stopPinging()
        sync.resetRequester()
        sync.provided.removeAll()
        timeCheck.stop()
        scrub.stop()
        manager.shutDown()
        paxos.shutDown()
        for service in services { service.shutDown() }
        for waiter in waitingForQuorum.takeAll() { waiter(.cancelled) }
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
        tickTimer = environment.schedule(after: tunables.tickInterval) { [self] in
            guard state != .shutdown else { return }
            turn {
                tick()
                scheduleTick()
            }
        }
    }

    private func tick() {
        sync.trim(at: environment.monotonicTime)
        tickSessions()
        guard isInQuorum else { return }
        for service in services {
            if isLeader { service.tick() }
            service.tickAsMember()
            service.trimIfDueOnTick()
        }
        proposeFingerprintIfMissing()
    }

    // MARK: Refresh

    /// All sessions, the oldest first: an order that is the same in every run.
    var sessionsInOrder: [Session] {
        if let sortedSessions { return sortedSessions }
        let sorted = sessions.values.sorted { $0.connection.rawValue < $1.connection.rawValue }
        sortedSessions = sorted
        return sorted
    }

    /// Lets the services whose prefixes have changed read the committed changes.
    /// - Parameter changes: nil if the changes are not known, which refreshes every service.
    /// - Returns: whether the monitor must bootstrap; nil if it has failed because a value cannot be read.
    func refreshServices(_ changes: CommittedChanges? = nil) -> Bool? {
        mustBootstrap = false
        isRefreshing = true
        defer { isRefreshing = false }
        service(HealthService.self).take(changes)
        let changed = services.filter { changes?.prefixes.contains($0.name) ?? true }
        for service in changed {
            do {
                documents.forget(service)
                try service.refresh(changes)
            } catch {
                fail("service \(service.name) cannot read what was committed: \(error)")
                return nil
            }
        }
        for service in services { service.afterRefresh() }
        atEndOfTurn(.publish) { for service in changed { service.checkSubscriptions() } }
        return mustBootstrap
    }

    /// Returns the service of the given type. There is one instance of each type.
    public func service<S: PaxosService>(_ type: S.Type = S.self) -> S {
        guard let found: ServiceState = service(ofKind: ObjectIdentifier(type)) else {
            preconditionFailure("makeServices() makes one \(type)")
        }
        return unsafeDowncast(found, to: type)
    }

    func service(ofKind kind: ObjectIdentifier) -> (any PaxosService)? {
        serviceKinds.firstIndex(of: kind).map { services[$0] }
    }
}

extension MonMap {
    fileprivate var addressesByRank: [EntityAddressVector] {
        ranks.map { monitors[$0]?.publicAddresses ?? EntityAddressVector() }
    }
}
