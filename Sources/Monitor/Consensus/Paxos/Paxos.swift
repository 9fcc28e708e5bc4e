import CephCommon
import CephEncoding
import CephMessages
import ConsensusTypes
import NIOCore
import StoreModel

/// Reaches consensus on a sequence of transactions (src/mon/Paxos.h).
///
/// A value is an encoded `StoreTransaction`, stored under its version in the prefix `paxos`. The leader
/// proposes one value at a time. The value is committed when every quorum member has it on disk, and is then
/// applied to the store. A member's persistent state is in `last_committed`, `last_pn`, `accepted_pn`,
/// `pending_v` and `pending_pn`.
///
/// This is Multi-Paxos, with Ceph's names:
///
/// | here | in the literature |
/// | --- | --- |
/// | peon | an acceptor and learner that is not the leader |
/// | version | instance, or slot |
/// | `pn` | proposal number, or ballot |
/// | `collect`, `last` | prepare and promise (phase 1), once per leader |
/// | `begin`, `accept` | accept and accepted (phase 2), once per version |
///
/// The quorum is not any majority, but the fixed set of monitors that voted in the last election. Both phases wait for
/// all of its members, and a silent member causes a new election (``QuorumMember/bootstrap()``).
///
/// Differences from Ceph, which peers cannot notice:
/// - With a quorum of one, a value, its commit and its changes are one durable write.
/// - The leader does not sync its own acceptance. It commits once all peons have accepted durably, and the
///   sync of that commit covers its acceptance. No peer or client learns of the commit before that sync, so
///   the leader's store alone holds every acknowledged change.
/// - A peon does not sync a commit. Its acceptance is durable, so recovery restores the commit after a power
///   loss.
package final class Paxos {
    unowned let member: QuorumMember
    let environment: any ConsensusEnvironment
    package internal(set) var state = PaxosState.recovering

    /// The oldest version that trimming has left in the log.
    package private(set) var firstCommitted: UInt64 = 0
    package private(set) var lastCommitted: UInt64 = 0
    /// The largest proposal number that this monitor has generated.
    package private(set) var lastPN: UInt64 = 0
    /// The largest proposal number that this monitor has promised to follow. Despite Ceph's name for it, no value need have
    /// been accepted under this number.
    package private(set) var acceptedPN: UInt64 = 0
    /// The election epoch in which a peon promised `acceptedPN`; 0 if an earlier process promised it.
    private(set) var promisedEpoch: UInt32 = 0
    /// Committed changes that the services have not seen yet.
    private var unreadChanges = CommittedChanges()

    var recovery = PaxosRecovery()
    var round = PaxosRound()
    var proposals = ProposalQueue()
    package var hasQueuedChanges: Bool { !proposals.isEmpty }
    /// Whether a trim of the log is proposed, and not yet committed.
    var isTrimming = false
    var pace = RoundPace()
    /// Whether a power loss could undo the newest commit in this store, as on a peon.
    var hasUnsyncedCommit = false
    /// On a peon: the leader's messages that arrived during a write, in order.
    var heldMessages: [MMonPaxos] = []
    /// On a peon: the version of the leader's newest `commit`, which may not be applied yet.
    package private(set) var announcedVersion: UInt64 = 0
    let writer: PaxosWriter
    package let reads: ReadBarrier
    let timers: Timers

    /// Nothing is committed before this time, because a lease of an earlier quorum may still hold.
    var noCommitBefore = Duration.zero
    /// How long other monitors may hold leases that depend on this one. `Paxos+Lease.swift` explains the leases.
    var leasePromise = LeasePromise()
    /// On the leader: the leases that it has sent, and how far each peon has acknowledged them.
    var leaderLeases = LeaderLeases()
    /// On a peon: its own lease.
    var peonLease = PeonLease()
    /// On the leader: the encoded features of each peon's clients, from its last lease acknowledgement.
    package var featureMaps: [Int: ByteBuffer] = [:]

    private var waitingForActive = Waiters()
    private var waitingForReadable = Waiters()

    package internal(set) var counters = PaxosCounters()

    struct Timers {
        /// On the leader: the timeout for the replies to `collect`.
        let collect: OneShotTimer
        /// On the leader: the timeout for the replies to `begin`.
        let accept: OneShotTimer
        /// On the leader: the timeout for the replies to `lease`.
        let leaseAck: OneShotTimer
        /// On the leader: delays a commit until `noCommitBefore`.
        let commit: OneShotTimer
        /// On the leader: delays the next round while a peer catches up.
        let pace: OneShotTimer
        /// On the leader: the next lease renewal.
        let renewal: OneShotTimer
        /// On a peon: the timeout for the leader's next message.
        let lease: OneShotTimer

        init(_ member: QuorumMember) {
            collect = OneShotTimer(member)
            accept = OneShotTimer(member)
            leaseAck = OneShotTimer(member)
            commit = OneShotTimer(member)
            pace = OneShotTimer(member)
            renewal = OneShotTimer(member)
            lease = OneShotTimer(member)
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

    /// Reads the value of a version, which may be committed or only accepted.
    func storedValue(of version: UInt64) throws -> ByteBuffer? {
        try store.value(of: StoreKey(StorePrefix.paxos, String(version)))
    }

    /// Reads the state from the store.
    func load() throws {
        unreadChanges = CommittedChanges()
        leasePromise.storeLoaded(at: environment.monotonicTime)
        lastPN = try store.version(.lastPN) ?? 0
        acceptedPN = try store.version(.acceptedPN) ?? 0
        lastCommitted = try store.version(.lastCommitted(StorePrefix.paxos)) ?? 0
        firstCommitted = try store.version(.firstCommitted(StorePrefix.paxos)) ?? 0
        try checkLog()
    }

    /// Throws if the bounds of the log, or its newest value, are corrupt.
    private func checkLog() throws {
        guard firstCommitted <= lastCommitted else {
            throw MonitorStartError(
                "paxos/first_committed is \(firstCommitted), above paxos/last_committed, \(lastCommitted)")
        }
        try MonitorStartError.checkVersion(lastCommitted, StorePrefix.paxos)
        guard lastCommitted > 0 else { return }
        guard let value = try storedValue(of: lastCommitted) else {
            throw MonitorStartError("paxos/\(lastCommitted), the last committed value, is not in the store")
        }
        // Returning peers are sent this value, so it must be decodable.
        _ = try CephDecoder.decode(StoreTransaction.self, from: value, named: "paxos/\(lastCommitted)")
    }

    // MARK: State

    package var isActive: Bool { state == .active }
    package var isUpdating: Bool { state.isUpdating }
    package var isWriting: Bool { state.isWriting }

    /// Whether this monitor has every value that an earlier quorum may have committed. On a peon, the last of those values
    /// may be only accepted so far. A leader that is still committing such a value, as in `updatingPrevious`, has not recovered.
    var hasRecovered: Bool {
        guard member.isInQuorum else { return false }
        // A new cluster has no state to serve before its first commit.
        guard lastCommitted > 0 else { return false }
        // `refresh` does not count, because the services have not finished reading the newest commit.
        return state == .active || state == .updating || state == .writing
    }

    /// Whether the committed state includes `version`, and is the newest in this quorum. A reply to a client also needs the
    /// ``ReadBarrier``, because a newer quorum may exist.
    package func isReadable(_ version: UInt64 = 0) -> Bool {
        version <= lastCommitted && hasRecovered && isLeaseValid
    }

    /// Whether the quorum works, as far as this monitor can tell: no member is silent, or holds up a round.
    var isMakingProgress: Bool {
        guard isReadable(), member.areMembersResponsive else { return false }
        if isActive { return true }
        // A round is overdue once it has lasted twice as long as the previous one, and longer than a silent member is given.
        let twicePreviousRound = pace.roundTime * 2
        let roundTimeout = max(member.tunables.silenceTimeout, twicePreviousRound)
        let timeSoFar = environment.monotonicTime - round.started
        return timeSoFar < roundTimeout
    }

    // MARK: Waiting

    package func waitForActive(_ action: @escaping Waiters.Action) { waitingForActive.add(action) }

    package func waitForReadable(_ action: @escaping Waiters.Action) { waitingForReadable.add(action) }

    func wakeActiveWaiters() { for action in waitingForActive.takeAll() { action(.ready) } }

    func wakeReadableWaiters() { for action in waitingForReadable.takeAll() { action(.ready) } }

    // MARK: Proposal numbers

    /// Generates and promises a proposal number above `floor` and above all that this monitor has seen. The last
    /// two digits are the rank, so no other monitor generates the same number (`get_new_proposal_number`).
    /// The promise is only in memory, so the caller must store it before it sends the number.
    func promiseNewNumber(above floor: UInt64) -> UInt64 {
        let highest = max(lastPN, acceptedPN, floor)
        // The arithmetic wraps, so that a corrupt number from the store or from a peer cannot cause a trap.
        let hundreds = highest / 100
        let nextHundred = (hundreds &+ 1) &* 100
        let ownDigits = UInt64(max(member.rank, 0))
        lastPN = nextHundred &+ ownDigits
        acceptedPN = lastPN
        return lastPN
    }

    /// Promises to follow a leader's proposal number. Returns false if the monitor has shut down instead.
    func promise(toFollow number: UInt64) -> Bool {
        // With its promise, this monitor reports everything that it has accepted. Accepting an earlier
        // leader's value afterwards would make that report false.
        guard member.require(.promiseGrows(from: acceptedPN, to: number)) else { return false }
        acceptedPN = number
        promisedEpoch = member.electionEpoch
        return true
    }

    // MARK: Commits

    /// Records that the values up to `version`, and their changes, are in the store.
    func noteCommitted(_ version: UInt64, _ changes: CommittedChanges) {
        environment.log(10, .paxos, "\(version) is committed")
        lastCommitted = version
        // The log is trimmed by an ordinary value, so a commit may also move the start of the log.
        if let newFirst = changes.counter(.firstCommitted(StorePrefix.paxos)) {
            firstCommitted = newFirst
        }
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
        // A scrub compares the stores at one version, and may have waited for this commit.
        if result != .failed { member.versionCommitted() }
        return result
    }

    /// Refreshes the services, and leaves the quorum if a new monmap requires it. Returns whether the quorum continues.
    func refreshOrLeaveQuorum() -> Bool {
        let result = refreshServices()
        if result == .mustBootstrap { member.bootstrap() }
        return result == .done
    }

    // MARK: Messages

    /// Handles a Paxos message from another monitor.
    func receive(_ message: MMonPaxos, from rank: Int) {
        guard member.isInQuorum else { return }
        // A later epoch means that this monitor has missed an election.
        if message.epoch > member.electionEpoch {
            environment.log(5, .mon, "a peer is in a later election epoch, bootstrapping")
            return member.bootstrap()
        }
        // A message of an earlier epoch belongs to a quorum that no longer exists.
        if message.epoch < member.electionEpoch { return }
        guard !member.isLeavingQuorum else { return }
        member.heard(from: rank)
        // The version is noted before a write can hold the message back, because forwarded replies that arrive in the
        // meantime must wait for this commit.
        if message.op == .commit { announcedVersion = message.lastCommitted }
        handle(message, from: rank)
    }

    /// Handles a message of the current election epoch (`Paxos::dispatch`).
    func handle(_ message: MMonPaxos, from rank: Int) {
        let isLeader = member.isLeader
        let isPeon = member.isPeon
        let isFromLeader = rank == member.leader
        guard isLeader || (isPeon && isFromLeader) else { return }
        let isAboutLease = message.op == .lease || message.op == .leaseAck
        environment.log(isAboutLease ? 20 : 10, .paxos, "\(message) from rank \(rank)")
        // A message must see the changes of the write in progress, so it is held until that write completes.
        if isPeon, writer.isBusy {
            heldMessages.append(message)
            return
        }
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
        // The leader's lease runs from the start of the term, so leases depend on this monitor before its first reply.
        leasePromise.join(member.quorumNames)
        extendLeasePromise()
        round = PaxosRound()
        state = .recovering
        for finisher in proposals.abandon() { finisher(.again) }
    }

    /// Returns to the recovering state, for an election or when the monitor leaves the quorum
    /// (`Paxos::restart`). The caller must have waited for writes in progress (``PaxosWriter/whenIdle(_:)``).
    func restart() {
        state = .recovering
        heldMessages = []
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
        // All waiters are taken before the first one runs, because a waiter may begin to wait again.
        var waiters = proposals.abandon()
        waiters += reads.abandon()
        waiters += waitingForActive.takeAll()
        waiters += waitingForReadable.takeAll()
        for waiter in waiters { waiter(reason) }
    }
}
