import CephCommon
import CephEncoding
import CephMessages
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
package final class Paxos {
    /// The states of Paxos (`Paxos::STATE_*`).
    package enum State: String, Sendable {
        case recovering
        case active
        case updating
        /// Proposing again a value that an earlier leader left uncommitted.
        case updatingPrevious = "updating-previous"
        case writing
        case writingPrevious = "writing-previous"
        case refresh
        case shutdown

        package var isUpdating: Bool { self == .updating || self == .updatingPrevious }
        package var isWriting: Bool { self == .writing || self == .writingPrevious }
    }

    unowned let member: QuorumMember
    let environment: any ConsensusEnvironment
    package internal(set) var state = State.recovering

    package private(set) var firstCommitted: UInt64 = 0
    package private(set) var lastCommitted: UInt64 = 0
    /// The largest proposal number that this monitor has generated.
    package private(set) var lastPN: UInt64 = 0
    /// The largest proposal number that this monitor has promised to follow.
    package private(set) var acceptedPN: UInt64 = 0
    /// The election epoch in which a peon promised `acceptedPN`; 0 if an earlier process promised it.
    private(set) var promisedEpoch: UInt32 = 0
    /// Committed changes that the services have not seen yet.
    private var unreadChanges = CommittedChanges()

    var recovery = PaxosRecovery()
    var round = PaxosRound()
    var proposals = ProposalQueue()
    package var hasQueuedChanges: Bool { !proposals.isEmpty }
    var isTrimming = false
    var pace = RoundPace()
    /// Whether a power loss could undo the newest commit in this store, as on a peon.
    var hasUnsyncedCommit = false
    /// On a peon: the leader's messages that arrived during a write, in order.
    var held: [MMonPaxos] = []
    /// On a peon: the version of the leader's newest `commit`, which may not be applied yet.
    package private(set) var announcedVersion: UInt64 = 0
    let writer: PaxosWriter
    package let reads: ReadBarrier
    let timers: Timers

    // Leases, see `Paxos+Lease.swift`.
    /// Nothing is committed before this time, because a lease of an earlier quorum may still hold.
    var noCommitBefore = Duration.zero
    var leasePromise = LeasePromise()
    var leaderLeases = LeaderLeases()
    var peonLease = PeonLease()
    /// On the leader: the encoded features of each peon's clients, from its last lease acknowledgement.
    package var featureMaps: [Int: ByteBuffer] = [:]

    private var waitingForActive = Waiters()
    private var waitingForReadable = Waiters()

    package internal(set) var counters = PaxosCounters()

    struct Timers {
        /// On the leader: the timeouts for the replies to `collect`, `begin` and `lease`.
        let collect, accept, leaseAck: OneShotTimer
        /// On the leader: delays a commit until `noCommitBefore`.
        let commit: OneShotTimer
        /// On the leader: delays the next round while a peer catches up.
        let pace: OneShotTimer
        /// On the leader: the next lease renewal.
        let renewal: OneShotTimer
        /// On a peon: the timeout for the leader's next message.
        let lease: OneShotTimer

        init(_ member: QuorumMember) {
            (collect, accept, leaseAck) = (OneShotTimer(member), OneShotTimer(member), OneShotTimer(member))
            pace = OneShotTimer(member)
            (commit, renewal, lease) = (OneShotTimer(member), OneShotTimer(member), OneShotTimer(member))
        }

        func cancelAll() {
            for timer in [collect, accept, leaseAck, commit, pace, renewal, lease] { timer.cancel() }
        }
    }

    init(member: QuorumMember) {
        self.member = member
        environment = member.environment
        writer = PaxosWriter(member: member)
        reads = ReadBarrier(member: member)
        timers = Timers(member)
    }

    var store: any KeyValueReader { environment.store }

    /// Reads the state from the store.
    func load() throws {
        unreadChanges = CommittedChanges()
        leasePromise.storeLoaded(at: environment.monotonicTime)
        lastPN = try store.version(.lastPN) ?? 0
        acceptedPN = try store.version(.acceptedPN) ?? 0
        if member.hasFault(.reuseProposalNumber) { (lastPN, acceptedPN) = (0, 0) }
        lastCommitted = try store.version(.lastCommitted(StorePrefix.paxos)) ?? 0
        firstCommitted = try store.version(.firstCommitted(StorePrefix.paxos)) ?? 0
        guard firstCommitted <= lastCommitted else {
            throw MonitorStartError(
                "paxos/first_committed is \(firstCommitted), above paxos/last_committed, \(lastCommitted)")
        }
        try Self.checkVersion(lastCommitted, StorePrefix.paxos)
        guard lastCommitted > 0 else { return }
        guard let value = try store.value(of: StoreKey(StorePrefix.paxos, String(lastCommitted))) else {
            throw MonitorStartError("paxos/\(lastCommitted), the last committed value, is not in the store")
        }
        // Returning peers are sent this value, so it must be decodable.
        _ = try CephDecoder.decode(StoreTransaction.self, from: value, named: "paxos/\(lastCommitted)")
    }

    /// Rejects a version that is close to overflowing. Versions grow by one, so such a number means
    /// corruption.
    package static func checkVersion(_ version: UInt64, _ prefix: String) throws {
        guard version < 1 << 62 else {
            throw MonitorStartError("\(prefix)/last_committed is \(version), which is impossibly high")
        }
    }

    // MARK: State

    package var isActive: Bool { state == .active }
    package var isUpdating: Bool { state.isUpdating }
    package var isWriting: Bool { state.isWriting }

    /// Whether this monitor has every value that an earlier quorum may have committed, or has accepted the last of them.
    var hasRecovered: Bool {
        lastCommitted > 0 && member.isInQuorum
            && (state == .active || state == .updating || state == .writing)
    }

    /// Whether the committed state includes `version`, and is the newest in this quorum. A reply to a client also needs the
    /// ``ReadBarrier``, because a newer quorum may exist.
    package func isReadable(_ version: UInt64 = 0) -> Bool {
        version <= lastCommitted && hasRecovered && isLeaseValid
    }

    /// Whether the quorum works, as far as this monitor can tell: no member is silent, or holds up a round.
    var isMakingProgress: Bool {
        guard isReadable(), member.peers.areMembersResponsive else { return false }
        return isActive
            || environment.monotonicTime - round.started
                < max(member.tunables.silenceTimeout, pace.roundTime * 2)
    }

    // MARK: Waiting

    package func waitForActive(_ action: @escaping Waiters.Action) { waitingForActive.add(action) }

    package func waitForReadable(_ action: @escaping Waiters.Action) { waitingForReadable.add(action) }

    func wakeActiveWaiters() { for action in waitingForActive.takeAll() { action(.ready) } }

    func wakeReadableWaiters() { for action in waitingForReadable.takeAll() { action(.ready) } }

    // MARK: Proposal numbers

    /// Generates and promises a proposal number above `floor` and above all that this monitor has seen. The last
    /// two digits are the rank, so no other monitor generates the same number (`get_new_proposal_number`).
    func promiseNewNumber(above floor: UInt64) -> UInt64 {
        lastPN = (max(lastPN, acceptedPN, floor) / 100 &+ 1) &* 100 &+ UInt64(max(member.rank, 0))
        acceptedPN = lastPN
        return lastPN
    }

    /// Promises to follow a leader's proposal number. Returns false if the monitor has shut down instead.
    func promise(toFollow number: UInt64) -> Bool {
        // With its promise, this monitor reports everything that it has accepted. Accepting an earlier
        // leader's value afterwards would make that report false.
        guard
            member.require(
                number >= acceptedPN, "a promise is only replaced by one for a higher number",
                "\(number) comes after \(acceptedPN)")
        else { return false }
        (acceptedPN, promisedEpoch) = (number, member.electionEpoch)
        return true
    }

    // MARK: Commits

    /// Records that the values up to `version`, and their changes, are in the store.
    func noteCommitted(_ version: UInt64, _ changes: CommittedChanges) {
        environment.log(10, .paxos, "\(version) is committed")
        lastCommitted = version
        firstCommitted = changes.counter(.firstCommitted(StorePrefix.paxos)) ?? firstCommitted
        unreadChanges.merge(changes)
    }

    /// Passes the committed changes to the services.
    func refreshServices() -> RefreshResult {
        counters.refreshes += 1
        let changes = unreadChanges
        unreadChanges = CommittedChanges()
        let began = environment.monotonicTime
        defer { counters.refreshLatency.add(environment.monotonicTime - began) }
        let result = member.delegate.didCommit(changes)
        if result != .failed { member.scrub.versionCommitted() }
        return result
    }

    /// Refreshes the services, and bootstraps if they require it. Returns whether the quorum continues.
    func refresh() -> Bool {
        let result = refreshServices()
        if result == .mustBootstrap { member.bootstrap() }
        return result == .done
    }

    // MARK: Messages

    /// Handles a Paxos message from another monitor.
    func receive(_ message: MMonPaxos, from rank: Int) {
        if member.hasFault(.acceptLowerNumber), message.op == .begin { return handle(message, from: rank) }
        guard member.isInQuorum else { return }
        guard message.epoch <= member.electionEpoch else {
            environment.log(5, .mon, "a peer is in a later election epoch, bootstrapping")
            return member.bootstrap()
        }
        guard message.epoch == member.electionEpoch, !member.isLeavingQuorum else { return }
        member.peers.heard(from: rank)
        if message.op == .commit { announcedVersion = message.lastCommitted }
        handle(message, from: rank)
    }

    /// Handles a message of the current election epoch (`Paxos::dispatch`).
    func handle(_ message: MMonPaxos, from rank: Int) {
        let (isLeader, isPeon) = (member.isLeader, member.isPeon)
        var isFromLeader = rank == member.leader
        if member.hasFault(.acceptLowerNumber) { isFromLeader = true }
        guard isLeader || (isPeon && isFromLeader) else { return }
        let isAboutLease = message.op == .lease || message.op == .leaseAck
        environment.log(isAboutLease ? 20 : 10, .paxos, "\(message) from rank \(rank)")
        // A message must see the changes of the write in progress, so it is held until that write completes.
        if isPeon, writer.isBusy { return held.append(message) }
        switch message.op {
        case .collect: if isPeon { handleCollect(message, from: rank) }
        case .last: if isLeader { handleLast(message, from: rank) }
        case .begin: if isPeon { handleBegin(message, from: rank) }
        case .accept: if isLeader { handleAccept(message, from: rank) }
        case .commit: if isPeon { handleCommit(message) }
        case .lease: if isPeon { handleLease(message, from: rank) }
        case .leaseAck: if isLeader { handleLeaseAck(message, from: rank) }
        }
    }

    /// Creates a message with the fields that all Paxos messages share.
    func message(_ operation: MMonPaxos.Op) -> MMonPaxos {
        var message = MMonPaxos(op: operation)
        message.epoch = member.electionEpoch
        message.lastCommitted = lastCommitted
        message.firstCommitted = firstCommitted
        message.sentTimestamp = environment.now
        return message
    }

    // MARK: Lifecycle

    /// Resets the state that belongs to one quorum, when this monitor becomes a leader or a peon.
    func startTerm() {
        timers.cancelAll()
        resetLeases()
        leasePromise.join(member.quorumNames)
        promiseLease()
        round = PaxosRound()
        state = .recovering
        for finisher in proposals.abandon() { finisher(.again) }
    }

    /// Returns to the recovering state, for an election or when the monitor leaves the quorum
    /// (`Paxos::restart`). The caller must have waited for writes in progress (``PaxosWriter/whenIdle(_:)``).
    func restart() {
        state = .recovering
        held = []
        resetLeases()
        counters.restarts += 1
        isTrimming = false
        abandonWork(.again)
    }

    func shutDown() {
        state = .shutdown
        writer.shutDown()
        abandonWork(.cancelled)
    }

    private func abandonWork(_ reason: WakeReason) {
        timers.cancelAll()
        round = PaxosRound()
        writer.dropCompletions()
        let waiters =
            proposals.abandon() + reads.abandon() + waitingForActive.takeAll() + waitingForReadable.takeAll()
        for waiter in waiters { waiter(reason) }
    }
}
