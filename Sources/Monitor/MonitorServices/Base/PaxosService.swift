import CephCommon
import CephEncoding
import CephMessages
import ConsensusTypes
import StoreModel
import ToolAdvice

/// A family of maps that is changed through Paxos (src/mon/PaxosService.h).
///
/// A service keeps its newest state in memory. ``updateFromPaxos()`` reads that state from the store after
/// every commit that touches the service's prefix. The leader also keeps a pending state, the changes
/// collected since the last commit, which ``encodePending(into:)`` encodes when they are proposed.
///
/// A service is a subclass of ``ServiceState``. A large service delegates to components (``ServiceComponent``)
/// and command families (``CommandFamily``). A hook does no I/O, and takes time and randomness only from
/// `environment`.
///
/// Unlike in Ceph, a proposal starts at the end of a turn, after every request that was waiting for the
/// service has been handled. All requests that queue up during one round therefore share the next round.
package protocol PaxosService: ServiceState, WriteableService {
    // MARK: State

    /// Reads the changes committed since the last call. Called at startup and after every commit that changes
    /// a key under the service's own prefix, so any other key that the service reads must change in the same
    /// commit.
    func updateFromPaxos() throws
    /// Drops the state read from the store, so that the next ``updateFromPaxos()`` reads it again even if the
    /// version is the same. A store sync replaces keys without commits.
    func forgetState()
    /// Whether each commit stores a value under its version number. Otherwise only the counter changes.
    var keepsVersions: Bool { get }
    /// Verifies at startup that the records that the service will need later, and has not read yet, are
    /// readable.
    func checkNewest() throws
    /// Called after every service has been updated.
    func postPaxosUpdate()

    // MARK: Changes

    /// Whether a new cluster starts with a version of this service; false if the first version is created on
    /// first use.
    var hasInitialState: Bool { get }
    /// Fills the pending state with a new cluster's initial state (`create_initial`).
    func createInitial() throws
    /// Makes the pending state equal to the committed one.
    func createPending() throws
    /// Encodes the pending state, including its version and counters (`encode_pending`).
    func encodePending(into transaction: inout StoreTransaction) throws
    /// Starts any work on another thread that ``encodePending(into:)`` needs. Returns false while that work runs; the service
    /// then asks for a proposal again.
    func prepareToEncode() -> Bool
    /// Decodes a proposal as the quorum members will, and throws if that fails.
    func read(_ proposal: StoreTransaction) throws
    /// Encodes the full state in addition to the incrementals, if the service stores one (`encode_full`).
    func encodeFull(into transaction: inout StoreTransaction) throws
    /// Whether a full state is due in addition to the incrementals (`should_stash_full`).
    func shouldStashFull() throws -> Bool
    /// How long to gather changes before they are proposed; nil to go on gathering (`should_propose`).
    func proposalDelay() -> Duration?
    /// Whether clients wait for this service's changes. If so, the proposal interval adapts to the cost of a
    /// version.
    var isAwaited: Bool { get }
    /// The estimated total cost of the newest version to the subscribers that must process it.
    var publishingCost: Duration { get }
    /// Whether each version is also stored in full.
    var storesFullVersions: Bool { get }
    /// Whether further changes may join a pending state that is already due to be proposed.
    var gathersChanges: Bool { get }
    /// The number of newest versions that a trim leaves; nil if the service is never trimmed.
    var keptVersions: KeptVersions? { get }
    /// The oldest version to keep; 0 to trim nothing (`get_trim_to`). By default, ``keptVersions`` alone decides.
    func trimTarget() throws -> UInt64
    /// Adds the changes that a trim needs besides erasing versions and full maps.
    func encodeTrimExtra(into transaction: inout StoreTransaction, first: UInt64) throws

    // MARK: Lifecycle

    /// Called when the monitor is leader or peon and Paxos is active (`on_active`).
    func onActive()
    /// Called when the monitor leaves the quorum (`on_restart`).
    func onRestart()
    /// Called when the leader has discarded a pending state that could not be proposed.
    func didDiscardChanges()
    /// Drops the times of beacons, because another leader may have received newer ones.
    func forgetBeacons()
    func onShutdown()
    /// Called every `mon_tick_interval` on the leader.
    func tick()
    /// Called every `mon_tick_interval` on every quorum member, including the leader.
    func tickAsMember()

    // MARK: Requests

    /// The commands that read and change this service.
    static var commands: [Command<Self>] { get }
    /// Whether this service handles messages of this type.
    func handles(_ message: any CephMessage) -> Bool
    /// Handles a message without changing any state. Returns false if the message must go on to
    /// ``prepare(_:)``.
    func preprocess(_ request: Request) throws -> Bool
    /// Called when a request cannot be read at `version`, typically because its sender has seen a newer
    /// version. Returns an outcome for the request, or nil to let it wait until the service is readable.
    func isBehind(_ request: Request, _ version: UInt64) -> RequestOutcome?
    /// On the leader: whether a request may change the pending state now. The service either queues the
    /// request and returns false, or throws to refuse it.
    func mayChange(_ request: Request) throws -> Bool
    /// Runs the handler of a command or message that may change the pending state.
    func change(_ request: Request, _ handler: () throws -> RequestOutcome) throws -> RequestOutcome
    /// Handles a message on the leader, where it may change the pending state.
    func prepare(_ request: Request) throws -> RequestOutcome

    // MARK: Reports and subscriptions

    /// The health checks of the committed state, as the service stored them with ``encodeHealth(_:into:)``.
    func healthChecks() -> HealthCheckMap
    /// Writes the service's section of `ceph report` into the formatter's open object.
    func dumpReport(to formatter: inout CephFormatter)
    /// The service's section of `ceph report`, split into parts if some of them are large.
    func reportParts() -> [DocumentPart]
    /// Sends a session the updates that it has subscribed to (`check_sub`).
    func checkSubscriptions(of session: Session)
    /// Called after a version has been sent to all subscribers.
    func didPublish()
}

// Defaults of the optional hooks. The hooks that load, change and encode the state have no default, and neither
// has `commands`, so that a service that misspells one does not compile.
extension PaxosService {
    package var keepsVersions: Bool { true }
    package func checkNewest() throws {}
    package func postPaxosUpdate() {}
    package var hasInitialState: Bool { true }
    package func prepareToEncode() -> Bool { true }
    package func encodeFull(into transaction: inout StoreTransaction) throws {}
    package func shouldStashFull() throws -> Bool {
        let latest = try number(StoreKeyName.fullLatest)
        return latest == 0 || lastCommitted &- latest > context.tunables.stashFullInterval
    }
    package func proposalDelay() -> Duration? { gatheringDelay }
    package var isAwaited: Bool { true }
    package var publishingCost: Duration { .zero }
    package var storesFullVersions: Bool { false }
    package var gathersChanges: Bool { true }
    package var keptVersions: KeptVersions? { nil }
    package func trimTarget() throws -> UInt64 { oldestKeptVersion }
    package func encodeTrimExtra(into transaction: inout StoreTransaction, first: UInt64) throws {}
    package func onActive() {}
    package func onRestart() {}
    package func didDiscardChanges() {}
    package func forgetBeacons() {}
    package func onShutdown() {}
    package func tick() {}
    package func tickAsMember() {}
    package func handles(_ message: any CephMessage) -> Bool { false }
    package func preprocess(_ request: Request) throws -> Bool { false }
    package func isBehind(_ request: Request, _ version: UInt64) -> RequestOutcome? { nil }
    package func mayChange(_ request: Request) throws -> Bool { true }
    package func change(_ request: Request, _ handler: () throws -> RequestOutcome) throws -> RequestOutcome {
        try handler()
    }
    package func prepare(_ request: Request) throws -> RequestOutcome { .replied }
    package func healthChecks() -> HealthCheckMap { storedHealth }
    package func dumpReport(to formatter: inout CephFormatter) {}
    package func reportParts() -> [DocumentPart] { [.small { self.dumpReport(to: &$0) }] }
    package func checkSubscriptions(of session: Session) {}
    package func didPublish() {}
}

extension PaxosService {
    /// Whether the service's state may be read at `version` or later.
    package func isReadable(_ version: UInt64 = 0) -> Bool { hasCommitted(version) && paxos.isReadable(0) }

    /// A service without an initial state is complete, and empty, before its first version.
    package func hasCommitted(_ version: UInt64) -> Bool {
        lastCommitted == 0 ? !hasInitialState : version <= lastCommitted
    }

    /// Updates the service at startup and after each commit that touched its prefix.
    /// - Parameter changes: nil if the changes are not known.
    package func refresh(_ changes: CommittedChanges? = nil) throws {
        if let changes {
            firstCommitted = changes.counter(.firstCommitted(name)) ?? firstCommitted
            lastCommitted = changes.counter(.lastCommitted(name)) ?? lastCommitted
            formatVersion = changes.counter(.formatVersion(name)) ?? formatVersion
        } else {
            firstCommitted = try number(StoreKeyName.firstCommitted)
            lastCommitted = try number(StoreKeyName.lastCommitted)
            formatVersion = try number(StoreKeyName.formatVersion)
        }
        try MonitorStartError.checkVersion(lastCommitted, name)
        // Ceph's `rebuild` omits the counter of other services, which then begin at their next version.
        let isLost = name == StorePrefix.osdMap && firstCommitted == 0 && lastCommitted > 0
        if isLost || firstCommitted > lastCommitted { try useOldestStoredVersion() }
        try updateFromPaxos()
    }

    /// Replaces an invalid `first_committed`. With any higher value, an OSD would skip maps that the store has.
    private func useOldestStoredVersion() throws {
        let oldest = try store.keys(of: name).compactMap { UInt64($0) }.reduce(lastCommitted, min)
        environment.log(
            -1, .mon,
            "\(name)/first_committed is \(firstCommitted), but \(name)/last_committed is \(lastCommitted); "
                + "using \(oldest) instead; run `\(ToolCommand.repair)` to correct it")
        firstCommitted = oldest
    }

    /// Verifies at startup that the newest version, and the records that the service needs with it, are in
    /// the store.
    package func checkStored() throws {
        if keepsVersions, lastCommitted > 0, try value(lastCommitted) == nil {
            throw MonitorStartError(
                "\(name)/\(lastCommitted), the last committed version, is not in the store")
        }
        try checkNewest()
    }

    package func afterRefresh() {
        postPaxosUpdate()
        guard context.quorum.isPeon else { return }
        for action in waitingForFinishedProposal.takeAll() { action(.again) }
    }

    /// Sends updates to all subscribed sessions (`check_subs`).
    package func publish(to sessions: [Session]) {
        context.scheduler.begin(.step("publishing", of: name))
        for start in stride(from: 0, to: sessions.count, by: 64) {
            context.scheduler.runOrPostpone { [self] in
                // The end of a store sync publishes again.
                guard context.quorum.state != .synchronizing else { return }
                for session in sessions[start...].prefix(64) where !session.isClosed {
                    checkSubscriptions(of: session)
                }
            }
        }
        didPublish()
        pace.published(at: environment.monotonicTime, cost: publishingCost)
    }
}
