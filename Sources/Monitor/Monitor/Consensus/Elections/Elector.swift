import CephEncoding
import CephMessages
import CephTypes
import MonitorStore
import NIOCore

/// Elects the leader (src/mon/Elector.h, src/mon/ElectionLogic.h).
///
/// The epoch counts elections: it is odd during an election and even afterwards. A candidate proposes itself
/// to all other monitors. A monitor that knows no better candidate votes for it with an ack. The candidate
/// wins when all monitors have voted, or when a majority has and `mon_election_timeout` expires. If the
/// previous quorum used short leases, it waits only a fraction of a lease.
///
/// Differences from Ceph, which peers cannot notice:
/// - A message of an odd epoch is sent only once that epoch is on disk, and a monitor votes at most once per
///   epoch, so an epoch has at most one leader. Because a vote cannot be changed without a new epoch, a
///   monitor delays it briefly while a better candidate may still propose.
/// - A candidate does not wait for monitors whose addresses refuse connections: their processes are gone, and
///   so are their leases. The refusal counts only if it was seen after the latest vote arrived.
final class Elector {
    unowned let monitor: Monitor

    /// The election epoch.
    var epoch: UInt32 = 0
    /// The last value of ``epoch`` that is known to be durable.
    private(set) var durableEpoch: UInt32 = 0
    /// Whether this monitor takes part in elections (`quorum enter`, `quorum exit`).
    var isParticipating = true
    /// Whether this monitor is a candidate now.
    private(set) var isElectingMe = false
    /// How many proposals of each other candidate this monitor has answered with its own.
    var outbids: [Int: Int] = [:]
    /// The candidate that this monitor defers to.
    private(set) var leaderAcked: Int?
    /// The candidate that has this monitor's vote in this epoch.
    private var votedFor: Int?
    private(set) var lastWinner: Int?
    private(set) var lastVotedFor: Int?

    private(set) var voters: [Int: Voter] = [:]
    /// The monotonic time by which all leases of earlier quorums have expired, according to the votes.
    private var leasesEnd = Duration.zero

    /// The current connectivity scores, merged from the reports of all monitors.
    var tracker = ConnectionTracker()
    /// ``tracker`` as it was when this election began.
    var stableTracker = ConnectionTracker()
    /// The scores as seen by the candidate that this monitor defers to.
    var leaderTracker: ConnectionTracker?
    var pinger = PeerPinger()

    private var expireTimer: TimerID?
    var absenceTimer: TimerID?
    var lateTimer: TimerID?
    private var voteTimer: TimerID?
    /// The ranks whose addresses refused a connection, each with the number of votes received by then.
    var absentees: [Int: Int] = [:]
    var outbox: [(message: MMonElection, rank: Int)] = []

    init(monitor: Monitor) { self.monitor = monitor }

    var environment: any Environment { monitor.environment }
    var rank: Int { monitor.rank }
    var strategy: MonMap.ElectionStrategy { monitor.monmap.strategy }
    /// The ranks that may not lead. In stretch mode they include the tiebreaker, and the monitors of a failed
    /// site, which may still lack data (`set_elector_disallowed_leaders`).
    var disallowed: Set<Int> {
        let map = monitor.monmap
        var names = Array(map.disallowedLeaders)
        if map.stretchModeEnabled { names += Array(map.stretchMarkedDownMonitors) + [map.tiebreakerMonitor] }
        return Set(names.compactMap { map.rank(of: $0) })
    }

    // MARK: Epochs

    /// Reads the epoch and the scores from the store.
    func load() throws {
        let stored = try environment.store.version(MonitorKeys.prefix, "election_epoch") ?? 0
        epoch = UInt32(truncatingIfNeeded: stored)
        durableEpoch = epoch
        try loadTracker()
    }

    /// Ends an election that a restart has interrupted. The very first epoch is 1.
    private func settleEpoch() {
        if epoch == 0 {
            epoch = 1
        } else if epoch % 2 == 1 {
            epoch &+= 1
        }
    }

    /// Moves on to a later epoch, and forgets the votes of the one before (`bump_epoch`).
    func advance(to newEpoch: UInt32) {
        // Only the epoch distinguishes one election's votes from another's. If an epoch were reused, an old
        // vote could count again and elect a second leader.
        guard
            monitor.require(
                newEpoch >= epoch, "election epochs only grow", "\(newEpoch) would follow \(epoch)")
        else { return }
        environment.log(10, .mon, "election: epoch \(newEpoch) follows \(epoch)")
        epoch = newEpoch
        tracker.advance(toEpoch: newEpoch)
        persist()
        isElectingMe = false
        (leaderAcked, votedFor) = (nil, nil)
        outbids = [:]
        voters = [:]
        absentees = [:]
        outbox = []
        monitor.joinElection()
    }

    private func persist() {
        let written = epoch
        var transaction = StoreTransaction()
        transaction.put(MonitorKeys.prefix, "election_epoch", version: UInt64(written))
        environment.submit(transaction, sync: true) { [self, monitor] error in
            guard monitor.state != .shutdown else { return }
            monitor.turn {
                if let error { return monitor.fail("the store cannot be written: \(error)") }
                durableEpoch = max(durableEpoch, written)
                flush()
            }
        }
    }

    /// Wins as the only monitor (`declare_standalone_victory`).
    func winAlone() {
        settleEpoch()
        epoch &+= 1
        if epoch % 2 == 0 { epoch &+= 1 }
        persist()
    }

    // MARK: Proposing

    /// Proposes this monitor (`ElectionLogic::start`). Its state is `electing` already.
    func start() {
        guard isParticipating else {
            return environment.log(0, .mon, "not starting new election -- not participating")
        }
        settleEpoch()
        advance(to: monitor.hasFault(.electOnEvenEpoch) ? max(epoch, 2) - 1 : epoch | 1)
        guard monitor.state != .shutdown else { return }
        voters = [rank: monitor.ownVote]
        leasesEnd = environment.monotonicTime + monitor.paxos.promiseLeft
        leaderTracker = nil
        stableTracker = tracker
        isElectingMe = true
        resetTimer()
        for peer in monitor.monmap.ranks.indices where peer != rank {
            send(message(.propose), to: peer)
        }
        // With a single monitor in the monmap, no other vote will arrive.
        if voters.count == monitor.monmap.count { declareVictory() }
    }

    /// Resends this monitor's proposal to a rival that may have ignored it while still probing.
    func repeatProposal(to peer: Int) {
        if isElectingMe, voters[peer] == nil { send(message(.propose), to: peer) }
    }

    /// Votes for a better candidate (`defer`).
    func deferTo(_ other: Int) {
        if let votedFor, votedFor != other, !monitor.hasFault(.voteTwice) { return monitor.startElection() }
        isElectingMe = false
        voters = [:]
        leaderAcked = other
        // Wait one second longer than the candidate, so that its timer fires first.
        resetTimer(plus: .seconds(1))
        if votedFor == other || isBestCandidate(other) { return vote() }
        voteTimer = monitor.schedule(after: monitor.tunables.voteDelay) { [self] in
            voteTimer = nil
            vote()
        }
    }

    /// Whether every better candidate is known to be absent or may not lead.
    private func isBestCandidate(_ other: Int) -> Bool {
        guard strategy != .connectivity else { return false }
        return monitor.monmap.ranks.indices.allSatisfy {
            $0 >= other || disallowed.contains($0) || monitor.suspects.contains($0)
        }
    }

    private func vote() {
        guard let candidate = leaderAcked, monitor.state == .electing else { return }
        // Any two majorities share a monitor, so with one vote each an epoch cannot have two leaders.
        guard
            monitor.require(
                votedFor == nil || votedFor == candidate, "a monitor votes once in an epoch",
                "in epoch \(epoch) it voted for rank \(votedFor ?? -1), and would for \(candidate)")
        else { return }
        votedFor = candidate
        environment.log(10, .mon, "election: votes for rank \(candidate) in epoch \(epoch)")
        var reply = message(.ack)
        reply.metadata = monitor.ownMetadata.values
        reply.patience = monitor.shortLeaseWord
        reply.leaseLeft = UInt64(clamping: monitor.paxos.promiseLeft.nanosecondCount)
        send(reply, to: candidate)
    }

    func stop() {
        cancelTimers()
        isElectingMe = false
        leaderAcked = nil
        outbox = []
    }

    func cancelTimers() {
        let timers = [expireTimer, absenceTimer, lateTimer, voteTimer]
        for timer in timers { if let timer { environment.cancel(timer) } }
        (expireTimer, absenceTimer, lateTimer, voteTimer) = (nil, nil, nil, nil)
    }

    private func resetTimer(plus more: Duration = .zero) {
        cancelTimers()
        expireTimer = monitor.schedule(after: monitor.tunables.electionTimeout + more) { [self] in
            expireTimer = nil
            electionTimedOut()
        }
    }

    private func electionTimedOut() {
        guard monitor.state == .electing else { return }
        environment.log(5, .mon, "election period ended")
        if isElectingMe, voters.count >= monitor.monmap.majority || monitor.hasFault(.winWithMinority) {
            declareVictory()
        } else {
            // The others may have a newer monmap without this monitor; probing finds out.
            monitor.bootstrap()
        }
    }

    // MARK: Messages

    /// An election message (`Elector::dispatch`).
    func handle(_ message: MMonElection, _ request: Request) {
        guard isParticipating, message.fsid == monitor.monmap.fsid else { return }
        guard let sender = monitor.rank(of: request.session), sender != rank, rank >= 0 else { return }
        environment.log(10, .mon, "election: \(message.op) of rank \(sender) in epoch \(message.epoch)")
        monitor.shortLease.hears(
            sender, at: environment.monotonicTime, majority: monitor.monmap.majority)
        guard adoptsNoNewerMap(message) else { return }
        switch message.op {
        case .propose: handlePropose(message, from: sender, request.session)
        case .ack where isLate(message, from: sender): monitor.startElection()
        case _ where message.epoch < epoch: environment.log(5, .mon, "old epoch, dropping")
        case .ack: handleAck(message, from: sender, request.session)
        case .victory: handleVictory(message, from: sender)
        case .nak: handleNak(message)
        }
    }

    /// Whether a vote arrived just after the victory, perhaps because the voter's disk is slow. Without a new
    /// election, the voter would stay out of the quorum for seconds.
    private func isLate(_ vote: MMonElection, from sender: Int) -> Bool {
        vote.epoch == epoch &- 1 && monitor.isLeader && monitor.paxos.lease != nil
            && !monitor.quorum.contains(sender)
    }

    /// Returns false if the message carries a newer monmap, with which this monitor then bootstraps.
    private func adoptsNoNewerMap(_ message: MMonElection) -> Bool {
        guard let map = try? CephDecoder.decode(MonMap.self, from: message.monMap, named: "monmap"),
            map.epoch > monitor.monmap.epoch
        else { return true }
        environment.log(0, .mon, "a peer has newer monmap epoch \(map.epoch), bootstrapping with it")
        cancelTimers()
        monitor.takeOver(map, encoded: message.monMap)
        return false
    }

    private func handlePropose(_ message: MMonElection, from sender: Int, _ session: Session) {
        guard message.epoch % 2 == 1 else { return }
        let missing = monitor.requiredFeatures.subtracting(session.features)
        let missingMon = monitor.monmap.requiredFeatures.subtracting(message.monFeatures)
        guard missing.isEmpty, missingMon.isEmpty, message.monRelease >= monitor.monmap.minMonRelease else {
            environment.log(5, .mon, "rank \(sender) lacks required features, nak")
            return sendNak(to: sender)
        }
        let theirs = message.scoring.readableBytes > 0 ? decodedTracker(message.scoring) : nil
        if let theirs { tracker.receive(theirs) }
        receivePropose(from: sender, epoch: message.epoch, theirs)
    }

    private func handleAck(_ message: MMonElection, from sender: Int, _ session: Session) {
        guard message.epoch % 2 == 1 else { return }
        if message.epoch > epoch {
            environment.log(5, .mon, "acknowledged in a newer epoch, this must have restarted")
            advance(to: message.epoch)
            return monitor.startElection()
        }
        guard isElectingMe else { return }
        guard monitor.requiredFeatures.isSubset(of: session.features),
            monitor.monmap.requiredFeatures.isSubset(of: message.monFeatures)
        else {
            return environment.log(5, .mon, "ignoring ack of rank \(sender), which lacks required features")
        }
        let voter = Voter(
            features: session.features, monFeatures: message.monFeatures, release: message.monRelease,
            metadata: message.metadata, patience: message.patience)
        voters[sender] = voter
        let longest = max(monitor.paxos.longestLease, monitor.tunables.lease)
        let left = voter.knowsShortLeases ? .nanoseconds(Int64(clamping: message.leaseLeft)) : longest
        leasesEnd = max(leasesEnd, environment.monotonicTime + min(left, .seconds(600)))
        absentees[sender] = nil
        if voters.count == monitor.monmap.count {
            declareVictory()
        } else {
            considerAbsentees()
            waitForLateVotes()
        }
    }

    private func handleVictory(_ message: MMonElection, from sender: Int) {
        guard message.epoch % 2 == 0 else { return }
        lastWinner = sender
        let wins = makesSense(victoryOf: sender)
        lastVotedFor = votedFor
        let wasAsked = message.quorum.contains(Int32(clamping: rank))
        guard wins, wasAsked else { return monitor.startElection() }
        // A monitor that missed the election must not join the resulting quorum, so it calls a new one.
        guard message.epoch == epoch &+ 1 else {
            advance(to: message.epoch)
            return monitor.startElection()
        }
        advance(to: message.epoch)
        cancelTimers()
        var terms = QuorumTerms(
            features: CephFeatures(rawValue: message.quorumFeatures), monFeatures: message.monFeatures,
            release: message.monRelease, reach: message.monRelease)
        if message.patience > 0 { terms.leaseDoublings = Int(clamping: message.patience - 1) }
        monitor.loseElection(to: sender, quorum: Set(message.quorum.map(Int.init)), terms: terms)
    }

    /// Stops this monitor if the nak shows that it lacks features that the quorum requires.
    private func handleNak(_ message: MMonElection) {
        let missing = CephFeatures(rawValue: message.quorumFeatures).subtracting(monitor.program.features)
        let missingMon = message.monFeatures.subtracting(monitor.program.monFeatures)
        var needs: [String] = []
        if message.monRelease > monitor.program.newest { needs.append("release \(message.monRelease)") }
        if !missingMon.isEmpty { needs.append("\(missingMon)") }
        if !missing.isEmpty { needs.append("connection features \(missing.rawValue)") }
        guard !needs.isEmpty else { return }
        monitor.fail(
            "this monitor is too old for the quorum, which needs \(needs.joined(separator: ", ")): upgrade it"
        )
    }

    private func sendNak(to peer: Int) {
        var reply = message(.nak)
        reply.quorumFeatures = monitor.requiredFeatures.rawValue
        reply.monFeatures = monitor.monmap.requiredFeatures
        reply.monRelease = monitor.monmap.minMonRelease
        reply.sharing = CephEncoder.encode(monitor.features)
        send(reply, to: peer)
    }

    // MARK: Winning

    func declareVictory() {
        guard isElectingMe else { return }
        // Any two majorities of one monmap share a monitor, which carries the commits of the earlier quorum
        // into the later one. Smaller quorums could be disjoint and commit conflicting values.
        guard
            monitor.require(
                voters.count >= monitor.monmap.majority, "a leader has the votes of a majority",
                "\(voters.count) of \(monitor.monmap.count) voted")
        else { return }
        environment.log(5, .mon, "I win! acked_me=\(voters.keys.sorted())")
        let quorum = voters
        (lastWinner, lastVotedFor, leaderAcked) = (rank, rank, nil)
        leaderTracker = nil
        stableTracker = tracker
        let everyoneAccounted = isEveryoneAccountedFor
        let leasesEnd = leasesEnd
        cancelTimers()
        advance(to: epoch &+ 1)
        let ranks = Set(quorum.keys)
        let terms = QuorumTerms(
            of: quorum.values, at: monitor.level, required: monitor.monmap.requiredFeatures)
        for peer in ranks.sorted() where peer != rank {
            var message = message(.victory)
            message.quorum = CephSet(ranks.map(Int32.init(clamping:)))
            message.quorumFeatures = terms.features.rawValue
            message.monFeatures = terms.monFeatures
            message.monRelease = terms.release
            message.patience = terms.leaseDoublings.map { UInt64(clamping: $0) &+ 1 } ?? 0
            message.sharing = monitor.encodedCommandDescriptions
            send(message, to: peer)
        }
        monitor.winElection(
            quorum: ranks, terms: terms,
            metadata: quorum.mapValues { DaemonMetadata($0.metadata) },
            noCommitBefore: everyoneAccounted ? .zero : leasesEnd)
    }
}
