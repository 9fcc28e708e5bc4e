import CephEncoding
import CephMessages
import CephTypes
import DequeModule
import MonitorStore
import NIOCore

/// Consensus on one transaction after the other (src/mon/Paxos.h).
///
/// A value is an encoded `StoreTransaction` under its version in the prefix `paxos`. The leader proposes one
/// at a time. It is committed when every member of the quorum has it on disk, and is then applied to the
/// store. A member's state survives in `last_committed`, `last_pn`, `accepted_pn`, `pending_v` and
/// `pending_pn`.
///
/// Differences from Ceph, which peers cannot notice:
/// - With a quorum of one, a value, its commit and its changes are one durable write.
/// - The leader does not sync its own acceptance. It commits once all peons have accepted durably, and the sync of
///   that commit covers its acceptance. Nobody learns of the commit before that sync, so the leader's store alone
///   holds every acknowledged change.
/// - A peon does not sync a commit. Its acceptance is durable, so recovery restores the commit after a power loss.
public final class Paxos {
    /// `Paxos::STATE_*`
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
    /// The election epoch of that promise; 0 if an earlier process made it.
    var promisedEpoch: UInt32 = 0

    // Leases, see `Paxos+Lease.swift`.
    /// How long leases are, as the leader names it; nil where they are `mon_lease`. Elections look at the last quorum's.
    var lease: Duration?
    /// The monotonic time by which all leases have ended that rest on what this monitor has said.
    var promisedUntil = Duration.zero
    var longestLease = Duration.zero
    /// When this process read the store first.
    var loaded: Duration?
    /// When the lease ends by the leader's wall clock. Ceph's monitors go by this.
    public internal(set) var leaseExpires = UTime.zero
    var ackedLease: Set<Int> = []
    /// On a peon: when its lease ends, and the oldest token that counts (see `Paxos+Lease.swift`).
    var peonLeaseEnd = Duration.zero
    var leaseFloor: UInt64 = 0
    var leaderIsCeph = false
    var lastAckedLease = UTime.zero
    /// On the leader, by rank: the end of the last round that was acknowledged, the ends of those still without an
    /// answer, and the token of each peon's last answer with the time when it came.
    var acknowledged: [Int: Duration] = [:]
    var sentLeases: [Int: [Duration]] = [:]
    var collectedTokens: [Int: (token: UInt64, came: Duration)] = [:]
    /// Those tokens that may be returned to their peons, with the length of the lease, and those that have been.
    var tokens: [Int: (token: UInt64, length: Duration)] = [:]
    var shownTokens: [Int: UInt64] = [:]
    /// When the lease that was last given to all ends on the leader.
    var leaseRoundEnd = Duration.zero
    /// Who has been heard since the last beat, and for how many beats others have not (`Paxos+Silence.swift`).
    var heard: Set<Int> = []
    var silentBeats: [Int: Int] = [:]
    /// Nothing is committed before this time, because a lease of an earlier quorum may still hold.
    var noCommitBefore = Duration.zero
    var acceptedBy: Set<Int> = []

    // Recovery: the versions that the others have reported.
    var peerFirstCommitted: [Int: UInt64] = [:]
    var peerLastCommitted: [Int: UInt64] = [:]
    /// The members that have promised to follow our proposal number.
    var promisedBy: Set<Int> = []
    var uncommittedPN: UInt64 = 0
    var uncommittedVersion: UInt64 = 0
    var uncommittedValue = ByteBuffer()

    /// The value of the round under way.
    var newValue = ByteBuffer()
    /// What it says, on the leader that made it.
    var newChanges: StoreTransaction?
    /// Committed changes that the services have not seen yet.
    var changes = CommittedChanges()
    /// Changes for the next round.
    public internal(set) var pendingProposal = StoreTransaction()
    var pendingFinishers = Waiters()
    var committingFinishers = Waiters()
    public internal(set) var isPlugged = false
    var isTrimming = false
    /// When the round under way began, and when the lease ends that comes with it.
    var roundStarted = Duration.zero
    var roundEnd = Duration.zero
    /// Counts restarts, so that the completion of a write from before one is recognized.
    var incarnation: UInt64 = 0
    /// Messages that came while a peon's write was under way, in order.
    var heldMessages: [(MMonPaxos, Int)] = []
    /// Messages that build on a commit which has not arrived yet.
    var earlyMessages: [(MMonPaxos, Int)] = []
    /// The number of writes under way, of Paxos or of a copy.
    private var storing = 0
    var isStoring: Bool { storing > 0 }
    /// Actions that wait until no write is under way, so that a change of state never interrupts one.
    private var storeQuiet = Deque<() -> Void>()

    /// What the peons of this leader have said of their peers' features, encoded.
    var peerFeatureMaps: [Int: ByteBuffer] = [:]
    /// What this peon said last, and when it found that out.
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
        // Peers that come back are sent this value, so it must be readable.
        _ = try CephDecoder.decode(StoreTransaction.self, from: value, named: "paxos/\(lastCommitted)")
    }

    /// Versions are counted up one by one. One that is about to overflow is not a version but damage.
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

    // MARK: Life

    /// Returns to the first state, because an election is called or the monitor leaves (`Paxos::restart`).
    /// The caller has waited for writes under way (`whenQuiet`).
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

    /// Hands a transaction to the store. After a restart its completion counts only for ``whenQuiet(_:)``.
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
