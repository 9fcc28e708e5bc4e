import CephCluster
import CephEncoding
import CephMessages
import ConsensusTypes
import NIOCore

/// Elects the leader (src/mon/Elector.h, src/mon/ElectionLogic.h).
///
/// The epoch counts elections: it is odd during an election and even afterwards. A candidate proposes itself
/// to all other monitors. A monitor that knows no better candidate defers to it, and votes for it with an ack. The candidate
/// wins when all monitors have voted, or when a majority has and `mon_election_timeout` expires. Among
/// swift-ceph-mon daemons it usually waits less (`Elector+Waiting.swift`). The voters become the quorum.
///
/// Unlike in Raft, the winner need not have the newest values: it learns them in the recovery of ``Paxos``.
///
/// Differences from Ceph, which peers cannot notice:
/// - A message of an odd epoch is sent only once that epoch is on disk, and a monitor votes at most once per
///   epoch, so an epoch has at most one leader. Because a vote cannot be changed without a new epoch, a
///   monitor delays it briefly while a better candidate may still propose.
/// - A candidate does not wait for monitors whose addresses refuse connections. A firewall may refuse
///   them too, so the new leader still waits for their leases to expire before it commits.
package final class Elector {
    unowned let member: QuorumMember
    /// Provides the lease state that votes report.
    let paxos: Paxos
    /// Knows which monitors are worth waiting for.
    let peers: PeerWatch

    /// The election epoch.
    var epoch: UInt32 = 0
    private(set) lazy var durableEpoch = DurableEpoch(member: member)
    /// Whether this monitor takes part in elections (`quorum enter`, `quorum exit`).
    package internal(set) var isParticipating = true
    /// Whether this monitor is a candidate in the current epoch.
    private(set) var isCandidate = false
    /// How many proposals of each other candidate this monitor has answered with its own.
    var rivalProposalCounts: [Int: Int] = [:]
    /// The best candidate so far. This monitor defers to it, and votes for it unless a better one proposes first.
    private(set) var favorite: Int?
    /// The candidate that has this monitor's vote in this epoch.
    private(set) var votedFor: Int?
    /// The winner of the last election that has ended.
    private(set) var lastWinner: Int?
    /// The candidate that had this monitor's vote in that election.
    private(set) var lastVotedFor: Int?

    /// On a candidate: the votes so far, including its own, by rank.
    private(set) var voters: [Int: Voter] = [:]
    /// When this monitor sent its proposal, or was ready to vote for its favorite.
    private(set) var waitingSince = Duration.zero

    /// The current connectivity scores, merged from the reports of all monitors.
    package var tracker = ConnectionTracker()
    /// ``tracker`` as it was when this election began.
    var stableTracker = ConnectionTracker()
    /// The scores as seen by ``favorite``.
    var favoriteTracker: ConnectionTracker?
    var pinger = PeerPinger()
    /// Whether a write of the scores is in progress. Further writes would pile up while the disk hangs.
    var isStoringTracker = false

    /// Ends the election after `mon_election_timeout`.
    private lazy var timeoutTimer = OneShotTimer(member)
    /// Ends the shorter wait for better candidates, or for further votes.
    private(set) lazy var waitTimer = OneShotTimer(member)
    private(set) lazy var pingTimer = OneShotTimer(member)
    /// The messages that wait for their epoch to be on disk: the newest one of each kind to each peer.
    var outbox: [(message: MMonElection, rank: Int)] = []

    init(member: QuorumMember, paxos: Paxos, peers: PeerWatch) {
        self.member = member
        self.paxos = paxos
        self.peers = peers
    }

    var environment: any ConsensusEnvironment { member.environment }
    var rank: Int { member.rank }
    var strategy: MonMap.ElectionStrategy { member.monmap.strategy }
    /// The ranks that may not lead.
    var disallowed: Set<Int> { member.monmap.ranksThatMayNotLead }
    var hasMajority: Bool { voters.count >= member.monmap.majority }
    var isEpochDurable: Bool { durableEpoch.value >= epoch }
    /// Whether this monitor has proposed itself, or defers to another candidate.
    private var hasCandidate: Bool { isCandidate || favorite != nil }

    // MARK: Epochs

    /// Reads the epoch and the scores from the store.
    func load() throws {
        try durableEpoch.load()
        epoch = durableEpoch.value
        try loadTracker()
    }

    /// Moves past an unfinished election, in which this monitor may have voted. The very first epoch is 1.
    private func leaveUnfinishedEpoch() {
        if epoch == 0 {
            epoch = 1
        } else if epoch.isElectingEpoch {
            epoch &+= 1
        }
    }

    /// Enters a later epoch, and forgets the votes of the previous epoch (`bump_epoch`).
    func advance(to newEpoch: UInt32) {
        // Only the epoch distinguishes one election's votes from another's. If an epoch were reused, an old
        // vote could count again and elect a second leader.
        guard member.require(.epochGrows(from: epoch, to: newEpoch)) else { return }
        environment.log(10, .mon, "election: epoch \(newEpoch) follows \(epoch)")
        epoch = newEpoch
        // An even epoch is written at once. An odd one is written only when this monitor proposes or votes in it.
        if epoch.isQuorumEpoch { persistEpoch() }
        tracker.advance(toEpoch: newEpoch)
        isCandidate = false
        favorite = nil
        votedFor = nil
        rivalProposalCounts = [:]
        voters = [:]
        waitTimer.cancel()
        // Only unsent proposals stay useful: if the later election is over already, they show its quorum that this monitor
        // wants to join.
        outbox.removeAll { $0.message.op != .propose }
        // Every new epoch ends the previous quorum. After a victory, the monitor enters the new quorum from `electing`.
        member.joinElection()
        // Even a monitor that neither proposes nor votes in this epoch must not wait forever for its end.
        if epoch.isElectingEpoch, !timeoutTimer.isRunning { startTimeout() }
    }

    /// Writes the epoch, and then sends the messages that have waited for it.
    func persistEpoch() {
        let writtenEpoch = epoch
        durableEpoch.write(writtenEpoch) { [self] in
            flushOutbox()
            // The election's timers start once its epoch is durable. If a later epoch has begun during the write, they
            // wait for the write of that epoch.
            if epoch == writtenEpoch, hasCandidate { startWaiting() }
        }
    }

    /// Enters a new epoch as the only monitor. As in Ceph, that epoch is odd (`declare_standalone_victory`).
    func advanceEpochAlone() {
        leaveUnfinishedEpoch()
        // The new epoch is the next odd number.
        let step: UInt32 = epoch.isQuorumEpoch ? 1 : 2
        epoch &+= step
        persistEpoch()
    }

    // MARK: Proposing

    /// Proposes this monitor as leader (`ElectionLogic::start`). The member must be in the `electing` state.
    func start() {
        guard isParticipating else {
            return environment.log(0, .mon, "not starting new election -- not participating")
        }
        leaveUnfinishedEpoch()
        // Only the very first epoch is odd at this point.
        let electingEpoch = epoch.isElectingEpoch ? epoch : epoch + 1
        advance(to: electingEpoch)
        // A violated invariant in that step shuts the monitor down.
        guard member.state != .shutdown else { return }
        persistEpoch()
        voters = [rank: ownVote]
        favoriteTracker = nil
        stableTracker = tracker
        isCandidate = true
        startWaiting()
        for peer in member.monmap.ranks.indices where peer != rank {
            send(message(.propose), to: peer)
        }
        // With a single monitor in the monmap, no other vote will arrive.
        if voters.count == member.monmap.count { declareVictory() }
    }

    /// Resends this monitor's proposal to a rival that may have ignored it while still probing.
    func repeatProposal(to peer: Int) {
        guard isCandidate else { return }
        let hasPeerVoted = voters[peer] != nil
        if !hasPeerVoted { send(message(.propose), to: peer) }
    }

    /// Makes a better candidate the favorite (`defer`). The vote follows once ``voteOrWinWhenDue()`` has waited for still
    /// better ones.
    func deferTo(_ candidate: Int) {
        // A vote cannot be changed, so another candidate needs a new epoch.
        if let votedFor, votedFor != candidate { return member.startElection() }
        let isNewFavorite = favorite != candidate
        isCandidate = false
        voters = [:]
        favorite = candidate
        // The vote may be sent only once its epoch is on disk, so the write begins now.
        persistEpoch()
        if votedFor == candidate {
            // The candidate has repeated its proposal, so it may have missed the vote.
            vote()
            startWaiting()
        } else if isNewFavorite {
            startWaiting()
        }
    }

    /// Sends this monitor's vote to its favorite.
    func vote() {
        guard let candidate = favorite, member.state == .electing else { return }
        // Any two majorities share a monitor, so with one vote each an epoch cannot have two leaders.
        guard member.require(.singleVote(for: candidate, after: votedFor, in: epoch)) else { return }
        votedFor = candidate
        environment.log(10, .mon, "election: voting for rank \(candidate) in epoch \(epoch)")
        var reply = message(.ack)
        let voter = ownVote
        reply.metadata = voter.metadata
        reply.monRelease = voter.release
        reply.monFeatures = voter.monFeatures
        PeerCodec.add(voter.terms, toVote: &reply)
        send(reply, to: candidate)
    }

    /// Withdraws from the current election. A vote that was cast stays cast.
    func stop() {
        cancelTimers()
        isCandidate = false
        favorite = nil
        outbox = []
    }

    private func cancelTimers() {
        for timer in [timeoutTimer, waitTimer] { timer.cancel() }
    }

    /// Restarts the election's timers. As in Ceph, they run from the moment at which the epoch is on disk, so
    /// ``persistEpoch()`` calls this again.
    private func startWaiting() {
        cancelTimers()
        guard isEpochDurable else { return }
        waitingSince = environment.monotonicTime
        startTimeout()
        voteOrWinWhenDue()
    }

    private func startTimeout() {
        // A voter waits one second longer, so that the candidate's timer fires first.
        let margin: Duration = isCandidate ? .zero : .seconds(1)
        timeoutTimer.start(after: member.tunables.electionTimeout + margin) { [self] in electionTimedOut() }
    }

    /// Whether the election ends even if no further message arrives. The simulator checks this after every input.
    package var willTimeOut: Bool {
        let startsTimerAfterWrite = hasCandidate && !isEpochDurable
        return timeoutTimer.isRunning || startsTimerAfterWrite
    }

    private func electionTimedOut() {
        guard member.state == .electing else { return }
        environment.log(5, .mon, "election period ended")
        if isCandidate, hasMajority {
            declareVictory()
        } else {
            // The others may have a newer monmap without this monitor; probing finds out.
            member.probeAfterFailedElection()
        }
    }

    // MARK: Messages

    /// Handles an election message (`Elector::dispatch`).
    /// - Parameter features: the features of the sender's connection.
    func handle(_ message: MMonElection, from sender: Int, features: CephFeatures) {
        guard isParticipating else { return }
        guard message.fsid == member.monmap.fsid else { return }
        // A monitor that is not in the monmap has no rank, and therefore no vote.
        guard rank >= 0 else { return }
        guard sender != rank else { return }
        guard member.origin.admits(message) else { return member.prober.probe(sender) }
        environment.log(10, .mon, "election: \(message.op) from rank \(sender) in epoch \(message.epoch)")
        peers.heard(from: sender)
        if let map = newerMonMap(in: message) {
            return adoptMapAndBootstrap(map)
        }
        let isProposal = message.op == .propose
        noteContact(with: sender, scores: message.scoring, isProposal: isProposal)
        if message.op == .ack, isLate(message, from: sender) {
            return member.startElection()
        }
        // Of the other messages from old epochs, only a proposal matters: its sender may want to join the quorum.
        if message.epoch < epoch, !isProposal {
            return environment.log(5, .mon, "old epoch, dropping")
        }
        switch message.op {
        case .propose: handlePropose(message, from: sender, features)
        case .ack: handleAck(message, from: sender, features)
        case .victory: handleVictory(message, from: sender)
        case .nak: handleNak(message)
        }
    }

    /// Whether a vote missed an election that ended before Ceph's timeout. Without a new election, the voter would stay out of
    /// the quorum for seconds. After the full timeout it must wait as in Ceph, or slow voters would leave no time for commits.
    private func isLate(_ vote: MMonElection, from sender: Int) -> Bool {
        guard member.isLeader, member.mode == .heartbeats else { return false }
        let isForLastElection = vote.epoch == epoch &- 1
        // This monitor has won, so it began to wait when it sent its proposal.
        let proposedAt = waitingSince
        let electionTime = member.quorumState.since - proposedAt
        let hasEndedEarly = electionTime < member.tunables.electionTimeout
        return isForLastElection && hasEndedEarly && !member.quorum.contains(sender)
    }

    private func newerMonMap(in message: MMonElection) -> MonMap? {
        guard let map = try? CephDecoder.decode(MonMap.self, from: message.monMap, named: "monmap") else {
            return nil
        }
        return map.epoch > member.monmap.epoch ? map : nil
    }

    /// Replaces the monmap and probes again, because ranks and majorities may have changed. Ignores another cluster's map.
    private func adoptMapAndBootstrap(_ map: MonMap) {
        guard map.fsid == member.monmap.fsid else { return }
        environment.log(0, .mon, "a peer has newer monmap epoch \(map.epoch), bootstrapping with it")
        cancelTimers()
        member.replaceMap(map)
        member.bootstrap()
    }

    /// Whether the sender has the features and the release that the cluster requires.
    private func meetsRequirements(_ message: MMonElection, _ features: CephFeatures) -> Bool {
        // The release needs its own check: a new cluster's monmap has its release before it has that release's features.
        let hasRelease = message.monRelease >= member.monmap.minMonRelease
        let hasConnectionFeatures = member.featureRequirements.connections.isSubset(of: features)
        let hasMonFeatures = member.monmap.requiredFeatures.isSubset(of: message.monFeatures)
        return hasRelease && hasConnectionFeatures && hasMonFeatures
    }

    private func handlePropose(_ message: MMonElection, from sender: Int, _ features: CephFeatures) {
        // Monitors propose and vote only in odd epochs, so any other proposal or vote is malformed.
        guard message.epoch.isElectingEpoch else { return }
        guard meetsRequirements(message, features) else {
            environment.log(5, .mon, "rank \(sender) lacks required features, nak")
            return sendNak(to: sender)
        }
        let senderScores = decodedTracker(message.sharing)
        weighCandidate(sender, epoch: message.epoch, scores: senderScores)
    }

    private func handleAck(_ message: MMonElection, from sender: Int, _ features: CephFeatures) {
        guard message.epoch.isElectingEpoch else { return }
        if message.epoch > epoch {
            environment.log(
                5, .mon,
                "received a vote for a newer epoch, probably from before a restart; calling an election")
            advance(to: message.epoch)
            return member.startElection()
        }
        guard isCandidate else { return }
        guard meetsRequirements(message, features) else {
            return environment.log(
                5, .mon, "ignoring vote from rank \(sender), which lacks required features")
        }
        voters[sender] = voter(of: message, features)
        voteOrWinWhenDue()
    }

    private func handleVictory(_ message: MMonElection, from sender: Int) {
        // A winner enters the even epoch of its quorum before it announces its victory.
        guard message.epoch.isQuorumEpoch else { return }
        lastWinner = sender
        lastVotedFor = votedFor
        // This monitor follows no winner that it should have beaten, or that may not lead.
        guard isPlausible(victoryOf: sender) else { return member.startElection() }
        // A monitor that was left out of the quorum needs another election to join it.
        let isMember = message.quorum.contains(Int32(clamping: rank))
        guard isMember else { return member.startElection() }
        // A voter is still in the election's epoch, one below that of the victory. The next step overwrites that epoch.
        let hasMissedElection = message.epoch != epoch &+ 1
        advance(to: message.epoch)
        // A monitor that missed the election must not join the resulting quorum, so it calls a new one.
        if hasMissedElection { return member.startElection() }
        cancelTimers()
        var terms = QuorumTerms(
            features: CephFeatures(rawValue: message.quorumFeatures), monFeatures: message.monFeatures,
            release: message.monRelease, newestRelease: message.monRelease)
        terms.mode = PeerCodec.mode(ofVictory: message)
        let quorum = Set(message.quorum.map(Int.init))
        member.finishElection(ElectionOutcome(leader: sender, quorum: quorum, terms: terms))
    }

    // MARK: Winning

    /// Forms a quorum of the monitors that have voted for this candidate (`declare_victory`).
    func declareVictory() {
        guard isCandidate else { return }
        // Any two majorities of one monmap share a monitor, which carries the commits of the earlier quorum
        // into the later one. Smaller quorums could be disjoint and commit conflicting values.
        guard member.require(.majority(of: member.monmap, votes: voters.count)) else { return }
        environment.log(5, .mon, "I win! acked_me=\(voters.keys.sorted())")
        lastWinner = rank
        lastVotedFor = rank
        favorite = nil
        favoriteTracker = nil
        stableTracker = tracker
        // Entering the next epoch clears `voters`, from which `leasesEnd` is computed too. Both are therefore read first.
        let votes = voters
        let noCommitBefore = leasesEnd
        cancelTimers()
        let quorumEpoch = epoch &+ 1
        advance(to: quorumEpoch)
        let terms = QuorumTerms(
            of: votes.values, at: member.release, required: member.monmap.requiredFeatures)
        let metadata = votes.mapValues { DaemonMetadata($0.metadata) }
        let outcome = ElectionOutcome(
            leader: rank, quorum: Set(votes.keys), terms: terms, metadata: metadata,
            noCommitBefore: noCommitBefore)
        announceVictory(outcome)
        member.finishElection(outcome)
    }

    private func announceVictory(_ outcome: ElectionOutcome) {
        for peer in outcome.quorum.sorted() where peer != rank {
            var victory = message(.victory)
            victory.quorum = CephSet(outcome.quorum.map(Int32.init(clamping:)))
            victory.quorumFeatures = outcome.terms.features.rawValue
            victory.monFeatures = outcome.terms.monFeatures
            victory.monRelease = outcome.terms.release
            PeerCodec.add(min(outcome.terms.mode, member.program.bestMode), toVictory: &victory)
            // Ceph uses this field for a different payload in each kind of message. A victory carries the leader's commands.
            victory.sharing = member.delegate.encodedCommandDescriptions
            send(victory, to: peer)
        }
    }
}

extension MonMap {
    /// The ranks that may not lead. In stretch mode they include the tiebreaker, and the monitors of a failed
    /// site, which may still lack data (`set_elector_disallowed_leaders`).
    var ranksThatMayNotLead: Set<Int> {
        let names = Array(disallowedLeaders) + stretchMarkedDownMonitors + [tiebreakerMonitor]
        return Set(names.compactMap { rank(of: $0) })
    }
}
