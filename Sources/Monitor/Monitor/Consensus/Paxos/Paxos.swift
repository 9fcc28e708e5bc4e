import CephEncoding
import CephMessages
import CephTypes
import DequeModule
import MonitorStore
import NIOCore

/// Reaches consensus on a sequence of transactions (src/mon/Paxos.h).
///
/// A value is an encoded `StoreTransaction`, stored under its version in the prefix `paxos`. The leader
/// proposes one value at a time. The value is committed when every quorum member has it on disk, and is then
/// applied to the store. A member's persistent state is in `last_committed`, `last_pn`, `accepted_pn`,
/// `pending_v` and `pending_pn`.
///
/// Differences from Ceph, which peers cannot notice:
/// - With a quorum of one, a value, its commit and its changes are one durable write.
/// - The leader does not sync its own acceptance. It commits once all peons have accepted durably, and the
///   sync of that commit covers its acceptance. No peer or client learns of the commit before that sync, so
///   the leader's store alone holds every acknowledged change.
/// - A peon does not sync a commit. Its acceptance is durable, so recovery restores the commit after a power
///   loss.
public final class Paxos {
    /// The states of Paxos (`Paxos::STATE_*`).
    public enum State: String, Sendable {
        case recovering
        case active
        case updating
        /// Proposing again a value that an earlier leader left uncommitted.
        case updatingPrevious = "updating-previous"
        case writing
        case writingPrevious = "writing-previous"
        case refresh
        case shutdown
    }

    static let prefix = "paxos"

    unowned let monitor: Monitor
    public internal(set) var state = State.recovering

    public internal(set) var firstCommitted: UInt64 = 0
    public internal(set) var lastCommitted: UInt64 = 0
    /// The largest proposal number that this monitor has made.
    public internal(set) var lastPN: UInt64 = 0
    /// The largest proposal number that this monitor has promised to follow.
    public internal(set) var acceptedPN: UInt64 = 0
    /// The election epoch in which `acceptedPN` was promised; 0 if an earlier process promised it.
    var promisedEpoch: UInt32 = 0

    // Leases, see `Paxos+Lease.swift`.
    /// The lease duration that the leader states; nil for `mon_lease`. During an election, this is the
    /// previous quorum's value.
    var lease: Duration?
    /// The monotonic time by which all leases that depend on this monitor's messages have expired.
    var promisedUntil = Duration.zero
    var longestLease = Duration.zero
    /// The monotonic time at which this process first read the store.
    var loaded: Duration?
    /// When the lease expires by the leader's wall clock. ceph-mon relies on this time.
    public internal(set) var leaseExpires = UTime.zero
    var ackedLease: Set<Int> = []
    /// On a peon: when its lease expires, and the oldest valid token (see `Paxos+Lease.swift`).
    var peonLeaseEnd = Duration.zero
    var leaseFloor: UInt64 = 0
    var leaderIsCeph = false
    var lastAckedLease = UTime.zero
    /// On the leader, by rank: when the last acknowledged round expires, when the unacknowledged rounds
    /// expire, and each peon's latest token with its arrival time.
    var acknowledged: [Int: Duration] = [:]
    var sentLeases: [Int: [Duration]] = [:]
    var collectedTokens: [Int: (token: UInt64, came: Duration)] = [:]
    /// The tokens that may be returned to their peons, with their lease durations, and the tokens already
    /// returned.
    var tokens: [Int: (token: UInt64, length: Duration)] = [:]
    var shownTokens: [Int: UInt64] = [:]
    /// On the leader: when the lease of the latest round expires.
    var leaseRoundEnd = Duration.zero
    /// The ranks heard from since the last heartbeat, and how many heartbeats the other ranks have missed
    /// (`Paxos+Silence.swift`).
    var heard: Set<Int> = []
    var silentBeats: [Int: Int] = [:]
    /// Nothing is committed before this time, because a lease of an earlier quorum may still hold.
    var noCommitBefore = Duration.zero
    var acceptedBy: Set<Int> = []

    // Recovery: the versions that the others have reported.
    var peerFirstCommitted: [Int: UInt64] = [:]
    var peerLastCommitted: [Int: UInt64] = [:]
    /// The members that have promised to follow this leader's proposal number.
    var promisedBy: Set<Int> = []
    var uncommittedPN: UInt64 = 0
    var uncommittedVersion: UInt64 = 0
    var uncommittedValue = ByteBuffer()

    /// The value of the current round.
    var newValue = ByteBuffer()
    /// The decoded form of `newValue`, on the leader that built it.
    var newChanges: StoreTransaction?
    /// Committed changes that the services have not seen yet.
    var changes = CommittedChanges()
    /// Changes for the next round.
    public internal(set) var pendingProposal = StoreTransaction()
    var pendingFinishers = Waiters()
    var committingFinishers = Waiters()
    public internal(set) var isPlugged = false
    var isTrimming = false
    /// When the current round began, and when the lease that it grants expires.
    var roundStarted = Duration.zero
    var roundEnd = Duration.zero
    /// Counts restarts, so that the completion of a write from before one is recognized.
    var incarnation: UInt64 = 0
    /// Messages that came while a peon's write was under way, in order.
    var heldMessages: [(MMonPaxos, Int)] = []
    /// Messages that build on a commit which has not arrived yet.
    var earlyMessages: [(MMonPaxos, Int)] = []
    /// The number of writes in progress, from Paxos or from a store sync.
    private var storing = 0
    var isStoring: Bool { storing > 0 }
    /// Actions that wait until no write is under way, so that a change of state never interrupts one.
    private var storeQuiet = Deque<() -> Void>()

    /// On the leader: the encoded feature map that each peon has reported, by rank.
    var peerFeatureMaps: [Int: ByteBuffer] = [:]
    /// On a peon: the feature map that it last reported, and when it was computed.
    var ownFeatureMap: (bytes: ByteBuffer, at: Duration)?

    var waitingForActive = Waiters()
    var waitingForReadable = Waiters()

    public internal(set) var counters = PaxosCounters()

    var collectTimer: TimerID?
    var leaseRenewTimer: TimerID?
    var leaseAckTimer: TimerID?
    var leaseTimer: TimerID?
    var acceptTimer: TimerID?
    var commitTimer: TimerID?

    init(monitor: Monitor) {
        self.monitor = monitor
    }

    var environment: any Environment { monitor.environment }
    var store: any KeyValueReader { monitor.environment.store }

    /// Reads the state from the store.
    func load() throws {
        changes = CommittedChanges()
        loaded = loaded ?? environment.monotonicTime
        lastPN = try store.version(Self.prefix, "last_pn") ?? 0
        acceptedPN = try store.version(Self.prefix, "accepted_pn") ?? 0
        if monitor.hasFault(.reuseProposalNumber) { (lastPN, acceptedPN) = (0, 0) }
        lastCommitted = try store.version(Self.prefix, "last_committed") ?? 0
        firstCommitted = try store.version(Self.prefix, "first_committed") ?? 0
        guard firstCommitted <= lastCommitted else {
            throw MonitorStartError(
                "paxos/first_committed is \(firstCommitted), above paxos/last_committed, \(lastCommitted)")
        }
        try Self.checkVersion(lastCommitted, Self.prefix)
        guard lastCommitted > 0 else { return }
        guard let value = try store.value(of: StoreKey(Self.prefix, String(lastCommitted))) else {
            throw MonitorStartError("paxos/\(lastCommitted), the last committed value, is not in the store")
        }
        // Returning peers are sent this value, so it must be decodable.
        _ = try CephDecoder.decode(StoreTransaction.self, from: value, named: "paxos/\(lastCommitted)")
    }

    /// Rejects a version that is close to overflowing. Versions grow by one, so such a number means
    /// corruption.
    static func checkVersion(_ version: UInt64, _ prefix: String) throws {
        guard version < 1 << 62 else {
            throw MonitorStartError("\(prefix)/last_committed is \(version), more than any cluster reaches")
        }
    }

    // MARK: State

    public var isActive: Bool { state == .active }
    public var isUpdating: Bool { state == .updating || state == .updatingPrevious }
    public var isWriting: Bool { state == .writing || state == .writingPrevious }

    /// Whether reads of the state up to `version` may be answered.
    public func isReadable(_ version: UInt64 = 0) -> Bool {
        guard version <= lastCommitted, lastCommitted > 0, monitor.isInQuorum else { return false }
        guard state == .active || state == .updating || state == .writing else { return false }
        return isLeaseValid
    }

    /// Whether the leader may begin a round.
    public var isWriteable: Bool { monitor.isLeader && isActive && isLeaseValid }

    // MARK: Waiting

    func waitForActive(_ action: @escaping Waiters.Action) { waitingForActive.add(action) }

    func waitForReadable(_ action: @escaping Waiters.Action) { waitingForReadable.add(action) }

    /// Calls back at once, or when no write of Paxos is under way any more (`wait_for_paxos_write`).
    func whenQuiet(_ action: @escaping () -> Void) {
        guard isStoring else { return action() }
        storeQuiet.append(action)
    }

    // MARK: Lifecycle

    /// Returns to the recovering state, for an election or when the monitor leaves the quorum
    /// (`Paxos::restart`). The caller must have waited for writes in progress (`whenQuiet`).
    func restart() {
        cancelTimers()
        (newValue, newChanges) = (ByteBuffer(), nil)
        state = .recovering
        incarnation += 1
        heldMessages = []
        earlyMessages = []
        resetLease()
        counters.restarts += 1
        pendingProposal = StoreTransaction()
        isTrimming = false
        let finishers =
            committingFinishers.takeAll() + pendingFinishers.takeAll() + waitingForActive.takeAll()
            + waitingForReadable.takeAll()
        for finisher in finishers { finisher(.again) }
    }

    func shutDown() {
        cancelTimers()
        (newValue, newChanges) = (ByteBuffer(), nil)
        state = .shutdown
        incarnation += 1
        let all =
            committingFinishers.takeAll() + pendingFinishers.takeAll() + waitingForActive.takeAll()
            + waitingForReadable.takeAll()
        storeQuiet = []
        for finisher in all { finisher(.cancelled) }
    }

    func cancelTimers() {
        let timers = [collectTimer, leaseRenewTimer, leaseAckTimer, leaseTimer, acceptTimer, commitTimer]
        for timer in timers { if let timer { environment.cancel(timer) } }
        (collectTimer, leaseRenewTimer, leaseAckTimer) = (nil, nil, nil)
        (leaseTimer, acceptTimer, commitTimer) = (nil, nil, nil)
    }

    /// Submits a transaction to the store. If Paxos restarts meanwhile, `done` is not called, but the actions
    /// of ``whenQuiet(_:)`` still run.
    func write(_ transaction: StoreTransaction, sync: Bool, _ done: @escaping () -> Void) {
        guard state != .shutdown else { return }
        storing += 1
        let mine = incarnation
        environment.submit(transaction, sync: sync) { [self, monitor] error in
            guard state != .shutdown else { return }
            monitor.turn {
                if let error {
                    monitor.fail("the store cannot be written: \(error)")
                    return
                }
                storing -= 1
                if mine == incarnation { done() }
                while !isStoring, let action = storeQuiet.popFirst() { action() }
            }
        }
    }
}
