import CephEncoding
import CephMessages
import CephTypes
import MonitorStore

/// A family of maps that is changed through Paxos (src/mon/PaxosService.h).
///
/// A service keeps its newest state in memory, read from the store by ``updateFromPaxos()`` after every commit
/// that touched its prefix. The leader also keeps a pending state: changes gathered since the last commit,
/// encoded by ``encodePending(into:)`` when they are proposed.
///
/// A service is a class that inherits ``ServiceState``, and an extension for each of its subjects; each hook is
/// written, under its name, where its subject is. A hook does no I/O, and reads time and randomness from
/// `environment` only.
///
/// Unlike Ceph's, a proposal is begun at the end of a turn, when every request that was waiting for the
/// service has been carried out: so what waits while one round is in flight goes into the next one together.
public protocol PaxosService: ServiceState {
    // MARK: State

    /// Reads what has been committed since the last call: at the start, and after every commit that changes a
    /// key of the service's own prefix. What else it reads from the store must have come with such a change.
    /// May ask for a new bootstrap (`monitor.mustBootstrap`).
    func updateFromPaxos() throws
    /// Drops whatever was read from the store, so that the next ``updateFromPaxos()`` reads it again even if the version
    /// is the same. A sync replaces keys without commits.
    func forgetState()
    /// Whether each commit leaves a value under its number. Otherwise only the number tells of it.
    var keepsVersions: Bool { get }
    /// When the monitor starts: that what it will need later, and has not read yet, can be read.
    func checkNewest() throws
    /// After every service has been updated.
    func postPaxosUpdate()

    // MARK: Changes

    /// A new cluster begins with a state of this service; false where it comes to be only when it is used.
    var hasInitialState: Bool { get }
    /// Fills the pending state with a new cluster's beginning (`create_initial`).
    func createInitial() throws
    /// Makes the pending state equal to the committed one.
    func createPending() throws
    /// Writes the pending state: versions, counters and all (`encode_pending`).
    func encodePending(into transaction: inout StoreTransaction) throws
    /// Reads what is to be proposed as a member of the quorum will, and throws where that fails.
    func read(_ proposal: StoreTransaction) throws
    /// Writes the whole state beside the increments, where the service does so (`encode_full`).
    func encodeFull(into transaction: inout StoreTransaction) throws
    /// Whether a whole state is due beside the increments (`should_stash_full`).
    func shouldStashFull() -> Bool
    /// How long to gather changes before they are proposed; nil to go on gathering (`should_propose`).
    func proposalDelay() -> Duration?
    /// Whether somebody waits for its changes: then they gather no longer than a version costs.
    var isAwaited: Bool { get }
    /// What the newest version costs those who have to hear of it, spread over all of them.
    var costOfNews: Duration { get }
    /// Whether its answers are long enough to be written beside the monitor's thread, and kept (``Documents``).
    var isLarge: Bool { get }
    /// Whether changes that come before the pending state is proposed go with it.
    var gathersChanges: Bool { get }
    /// Up to which version (excluded) it may be trimmed; 0 for nothing (`get_trim_to`).
    func trimTarget() throws -> UInt64
    /// What a trim erases besides versions and full maps.
    func encodeTrimExtra(into transaction: inout StoreTransaction, first: UInt64) throws

    // MARK: Life

    /// The monitor became leader or peon and Paxos is active (`on_active`).
    func onActive()
    /// The monitor leaves the quorum (`on_restart`).
    func onRestart()
    func onShutdown()
    /// Every `mon_tick_interval` on the leader.
    func tick()
    /// The same on every member of the quorum, the leader too.
    func tickAsMember()

    // MARK: Requests

    /// The commands that read and change this service.
    static var commands: [Command] { get }
    /// Whether messages of this kind are for it.
    func handles(_ message: any CephMessage) -> Bool
    /// A message for this service. True if it was dealt with here, without changing anything.
    func preprocess(_ request: Request) throws -> Bool
    /// What the sender of a request has seen is newer than what is committed here.
    func isBehind(_ request: Request, _ version: UInt64) -> RequestOutcome?
    /// On the leader: whether a request may change the pending state now. Where not, it waits, or is refused.
    func mayChange(_ request: Request) throws -> Bool
    /// The same on the leader, which may change the pending state.
    func prepare(_ request: Request) throws -> RequestOutcome

    // MARK: News

    /// The health checks of what is committed: those that the service stored with ``encodeHealth(_:into:)``.
    func healthChecks() -> HealthCheckMap
    /// What `ceph report` shows of it, in the object that is open.
    func dumpReport(to formatter: inout CephFormatter)
    /// The same in parts, if some are large.
    func reportParts() -> [DocumentPart]
    /// Sends a session news of what it subscribed to (`check_sub`).
    func checkSubscriptions(of session: Session)
    /// What else is due when there is news for everybody.
    func newsWasSent()
}

extension PaxosService {
    public func updateFromPaxos() throws {}
    public func forgetState() {}
    public var keepsVersions: Bool { true }
    public func checkNewest() throws {}
    public func postPaxosUpdate() {}
    public var hasInitialState: Bool { true }
    public func createInitial() throws {}
    public func createPending() throws {}
    public func encodePending(into transaction: inout StoreTransaction) throws {}
    public func read(_ proposal: StoreTransaction) throws {}
    public func encodeFull(into transaction: inout StoreTransaction) throws {}
    public func shouldStashFull() -> Bool {
        guard let latest = try? number("full_latest") else { return true }
        return latest == 0 || lastCommitted &- latest > monitor.tunables.stashFullInterval
    }
    public func proposalDelay() -> Duration? { gatheringDelay }
    public var isAwaited: Bool { true }
    public var costOfNews: Duration { .zero }
    public var isLarge: Bool { false }
    public var gathersChanges: Bool { true }
    public func trimTarget() throws -> UInt64 { 0 }
    public func encodeTrimExtra(into transaction: inout StoreTransaction, first: UInt64) throws {}
    public func onActive() {}
    public func onRestart() {}
    public func onShutdown() {}
    public func tick() {}
    public func tickAsMember() {}
    public static var commands: [Command] { [] }
    public func handles(_ message: any CephMessage) -> Bool { false }
    public func preprocess(_ request: Request) throws -> Bool { false }
    public func isBehind(_ request: Request, _ version: UInt64) -> RequestOutcome? { nil }
    public func mayChange(_ request: Request) throws -> Bool { true }
    public func prepare(_ request: Request) throws -> RequestOutcome { .answered }
    public func healthChecks() -> HealthCheckMap { storedHealth }
    public func dumpReport(to formatter: inout CephFormatter) {}
    public func reportParts() -> [DocumentPart] { [.small { self.dumpReport(to: &$0) }] }
    public func checkSubscriptions(of session: Session) {}
    public func newsWasSent() {}
}

extension PaxosService {
    /// The service's state may be read as of `version` or later. One that has no initial state may sleep: there is
    /// nothing to read then.
    public func isReadable(_ version: UInt64 = 0) -> Bool {
        if lastCommitted == 0 { return !hasInitialState && paxos.isReadable() }
        return version <= lastCommitted && paxos.isReadable()
    }

    /// Called after each commit that touched the prefix, and at the start.
    /// - Parameter changes: nil where nobody knows what is new.
    func refresh(_ changes: CommittedChanges? = nil) throws {
        if let changes {
            firstCommitted = changes.counter(name, "first_committed") ?? firstCommitted
            lastCommitted = changes.counter(name, "last_committed") ?? lastCommitted
            formatVersion = changes.counter(name, "format_version") ?? formatVersion
        } else {
            firstCommitted = try number("first_committed")
            lastCommitted = try number("last_committed")
            formatVersion = try number("format_version")
        }
        try Paxos.checkVersion(lastCommitted, name)
        if firstCommitted > lastCommitted {
            // A counter of what may be trimmed: nobody loses anything if it waits, and the newest version is there.
            environment.log(
                -1, .mon,
                "\(name)/first_committed is \(firstCommitted), above \(name)/last_committed, \(lastCommitted); "
                    + "taken for \(lastCommitted) (`monstore-tool PATH repair` finds the right one)")
            firstCommitted = lastCommitted
        }
        try updateFromPaxos()
    }

    /// Reads the service from the store as a starting monitor does, without trusting any cache.
    func reread() throws {
        monitor.documents.forget(self)
        forgetState()
        try refresh()
        // Sessions outlive a short sync, and no commit will announce what it has brought.
        guard monitor.state != .initializing, lastCommitted > 0 else { return }
        monitor.atEndOfTurn(.publish) { [self] in checkSubscriptions() }
    }

    /// At the start of the monitor: that the newest version is there, and what the service needs of it.
    func checkStored() throws {
        if keepsVersions, lastCommitted > 0, try value(lastCommitted) == nil {
            throw MonitorStartError(
                "\(name)/\(lastCommitted), the last committed version, is not in the store")
        }
        try checkNewest()
    }

    func afterRefresh() {
        postPaxosUpdate()
        guard monitor.isPeon else { return }
        for action in waitingForFinishedProposal.takeAll() { action(.again) }
    }

    /// Sends news to all sessions that subscribed to it (`check_subs`).
    func checkSubscriptions() {
        for session in monitor.sessionsInOrder { checkSubscriptions(of: session) }
        newsWasSent()
        pace.told(at: environment.monotonicTime, cost: costOfNews)
    }
}
