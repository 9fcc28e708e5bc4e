import CephCluster
import CephEncoding
import CephMessages
import NIOCore

/// Elects the leader (src/mon/Elector.h, src/mon/ElectionLogic.h).
///
/// The epoch counts elections: it is odd during an election and even afterwards. A candidate proposes itself
/// to all other monitors. A monitor that knows no better candidate votes for it with an ack. The candidate
/// wins when all monitors have voted, or when a majority has and `mon_election_timeout` expires. Among
/// swift-ceph-mon daemons it usually waits less (`Elector+Waiting.swift`).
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

    /// The election epoch.
    var epoch: UInt32 = 0
    private(set) lazy var durableEpoch = DurableEpoch(member: member)
    /// Whether this monitor takes part in elections (`quorum enter`, `quorum exit`).
    package internal(set) var isParticipating = true
    /// Whether this monitor is a candidate in the current epoch.
    private(set) var isCandidate = false
    /// How many proposals of each other candidate this monitor has answered with its own.
    var rivalProposals: [Int: Int] = [:]
    /// The candidate that this monitor defers to.
    private(set) var favorite: Int?
    /// The candidate that has this monitor's vote in this epoch.
    private(set) var votedFor: Int?
    private(set) var lastWinner: Int?
    private(set) var lastVotedFor: Int?

    private(set) var voters: [Int: Voter] = [:]
    /// When this monitor sent its proposal, or was ready to vote for its favorite.
    private(set) var proposed = Duration.zero

    /// The current connectivity scores, merged from the reports of all monitors.
    package var tracker = ConnectionTracker()
    /// ``tracker`` as it was when this election began.
    var stableTracker = ConnectionTracker()
    /// The scores as seen by the candidate that this monitor defers to.
    var leaderTracker: ConnectionTracker?
    var pinger = PeerPinger()
    /// Limits the writes of the scores to one, while the disk hangs.
    var isStoringTracker = false

    private lazy var expireTimer = OneShotTimer(member)
    private(set) lazy var waitTimer = OneShotTimer(member)
    private(set) lazy var pingTimer = OneShotTimer(member)
    /// The messages that wait for their epoch to be on disk: the newest one of each kind to each peer.
    var outbox: [(message: MMonElection, rank: Int)] = []

    init(member: QuorumMember, paxos: Paxos) { (self.member, self.paxos) = (member, paxos) }

    var environment: any ConsensusEnvironment { member.environment }
    var rank: Int { member.rank }
    var strategy: MonMap.ElectionStrategy { member.monmap.strategy }
    /// The ranks that may not lead. In stretch mode they include the tiebreaker, and the monitors of a failed
    /// site, which may still lack data (`set_elector_disallowed_leaders`).
    var disallowed: Set<Int> {
        let map = member.monmap
        let names = Array(map.disallowedLeaders) + map.stretchMarkedDownMonitors + [map.tiebreakerMonitor]
        return Set(names.compactMap { map.rank(of: $0) })
    }

    // MARK: Epochs

    /// Reads the epoch and the scores from the store.
    func load() throws {
        try durableEpoch.load()
        epoch = durableEpoch.value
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

    /// Enters a later epoch, and forgets the votes of the previous epoch (`bump_epoch`).
    func advance(to newEpoch: UInt32) {
        // Only the epoch distinguishes one election's votes from another's. If an epoch were reused, an old
        // vote could count again and elect a second leader.
        guard
            member.require(
                newEpoch >= epoch, "election epochs only grow", "\(newEpoch) would follow \(epoch)")
        else { return }
        environment.log(10, .mon, "election: epoch \(newEpoch) follows \(epoch)")
        epoch = newEpoch
        // An odd epoch is written when this monitor proposes or votes in it.
        if epoch % 2 == 0 { persist() }
        tracker.advance(toEpoch: newEpoch)
        isCandidate = false
        (favorite, votedFor) = (nil, nil)
        rivalProposals = [:]
        voters = [:]
        waitTimer.cancel()
        // A proposal also tells a quorum that this monitor is outside. The later election may be over already.
        outbox.removeAll { $0.message.op != .propose }
        member.joinElection()
        // Even a monitor that neither proposes nor votes in this epoch must not wait forever for its end.
        if epoch % 2 == 1, !expireTimer.isRunning { startTimeout() }
    }

    func persist() {
        durableEpoch.write(epoch) { [self, written = epoch] in
            flush()
            if epoch == written, isCandidate || favorite != nil { startWaiting() }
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

    /// Proposes this monitor as leader (`ElectionLogic::start`). The member must be in the `electing` state.
    func start() {
        guard isParticipating else {
            return environment.log(0, .mon, "not starting new election -- not participating")
        }
        settleEpoch()
        var oddEpoch = epoch | 1
        if member.hasFault(.electOnEvenEpoch) { oddEpoch = max(epoch, 2) - 1 }
        advance(to: oddEpoch)
        guard member.state != .shutdown else { return }
        persist()
        voters = [rank: ownVote]
        leaderTracker = nil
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
        if isCandidate, voters[peer] == nil { send(message(.propose), to: peer) }
    }

    /// Votes for a better candidate (`defer`).
    func deferTo(_ other: Int) {
        var mayVote = votedFor == nil || votedFor == other
        if member.hasFault(.voteTwice) { mayVote = true }
        guard mayVote else { return member.startElection() }
        let isRepeated = favorite == other
        isCandidate = false
        voters = [:]
        favorite = other
        persist()
        if votedFor == other { vote() }
        if !isRepeated || votedFor == other { startWaiting() }
    }

    func vote() {
        guard let candidate = favorite, member.state == .electing else { return }
        // Any two majorities share a monitor, so with one vote each an epoch cannot have two leaders.
        guard
            member.require(
                votedFor == nil || votedFor == candidate, "a monitor votes once in an epoch",
                "in epoch \(epoch) it voted for rank \(votedFor ?? -1), and would for \(candidate)")
        else { return }
        votedFor = candidate
        environment.log(10, .mon, "election: voting for rank \(candidate) in epoch \(epoch)")
        var reply = message(.ack)
        let vote = ownVote
        reply.metadata = vote.metadata
        reply.monRelease = vote.release
        reply.monFeatures = vote.monFeatures
        PeerCodec.add(vote.terms, toVote: &reply)
        send(reply, to: candidate)
    }

    func stop() {
        cancelTimers()
        isCandidate = false
        favorite = nil
        outbox = []
    }

    private func cancelTimers() {
        for timer in [expireTimer, waitTimer] { timer.cancel() }
    }

    /// As in Ceph, timeouts run from the moment at which the epoch is on disk.
    private func startWaiting() {
        cancelTimers()
        guard durableEpoch.value >= epoch else { return }
        proposed = environment.monotonicTime
        startTimeout()
        decide()
    }

    private func startTimeout() {
        // A voter waits one second longer, so that the candidate's timer fires first.
        expireTimer.start(after: member.tunables.electionTimeout + .seconds(isCandidate ? 0 : 1)) { [self] in
            electionTimedOut()
        }
    }

    /// Whether the election ends even if no further message arrives. The simulator checks this after every input.
    package var willTimeOut: Bool {
        expireTimer.isRunning || durableEpoch.value < epoch && (isCandidate || favorite != nil)
    }

    private func electionTimedOut() {
        guard member.state == .electing else { return }
        environment.log(5, .mon, "election period ended")
        var hasMajority = voters.count >= member.monmap.majority
        if member.hasFault(.winWithMinority) { hasMajority = true }
        if isCandidate, hasMajority {
            declareVictory()
        } else {
            // The others may have a newer monmap without this monitor; probing finds out.
            member.prober.electionTimedOut()
        }
    }

    // MARK: Messages

    /// Handles an election message (`Elector::dispatch`).
    /// - Parameter features: the features of the sender's connection.
    func handle(_ message: MMonElection, from sender: Int, features: CephFeatures) {
        guard isParticipating, message.fsid == member.monmap.fsid, sender != rank, rank >= 0 else { return }
        environment.log(10, .mon, "election: \(message.op) from rank \(sender) in epoch \(message.epoch)")
        member.peers.heard(from: sender)
        guard adoptsNoNewerMap(message) else { return }
        noteContact(with: sender, scores: message.scoring, isCandidate: message.op == .propose)
        switch message.op {
        case .propose: handlePropose(message, from: sender, features)
        case .ack where isLate(message, from: sender): member.startElection()
        case _ where message.epoch < epoch: environment.log(5, .mon, "old epoch, dropping")
        case .ack: handleAck(message, from: sender, features)
        case .victory: handleVictory(message, from: sender)
        case .nak: handleNak(message)
        }
    }

    /// Whether a vote missed an election that ended before Ceph's timeout. Without a new election, the voter would stay out of
    /// the quorum for seconds. After the full timeout it must wait as in Ceph, or slow voters would leave no time for commits.
    private func isLate(_ vote: MMonElection, from sender: Int) -> Bool {
        vote.epoch == epoch &- 1 && member.isLeader && member.mode == .heartbeats
            && !member.quorum.contains(sender)
            && member.quorumState.since - proposed < member.tunables.electionTimeout
    }

    /// Returns false if the message carries a newer monmap, with which this monitor then bootstraps.
    private func adoptsNoNewerMap(_ message: MMonElection) -> Bool {
        guard let map = try? CephDecoder.decode(MonMap.self, from: message.monMap, named: "monmap"),
            map.epoch > member.monmap.epoch
        else { return true }
        guard map.fsid == member.monmap.fsid else { return false }
        environment.log(0, .mon, "a peer has newer monmap epoch \(map.epoch), bootstrapping with it")
        cancelTimers()
        member.replaceMap(map)
        member.bootstrap()
        return false
    }

    private func handlePropose(_ message: MMonElection, from sender: Int, _ features: CephFeatures) {
        guard message.epoch % 2 == 1 else { return }
        let missing = member.featureRequirements.connections.subtracting(features)
        let missingMon = member.monmap.requiredFeatures.subtracting(message.monFeatures)
        guard missing.isEmpty, missingMon.isEmpty, message.monRelease >= member.monmap.minMonRelease else {
            environment.log(5, .mon, "rank \(sender) lacks required features, nak")
            return sendNak(to: sender)
        }
        receivePropose(from: sender, epoch: message.epoch, decodedTracker(message.sharing))
    }

    private func handleAck(_ message: MMonElection, from sender: Int, _ features: CephFeatures) {
        guard message.epoch % 2 == 1 else { return }
        if message.epoch > epoch {
            environment.log(
                5, .mon,
                "received a vote for a newer epoch, probably from before a restart; calling an election")
            advance(to: message.epoch)
            return member.startElection()
        }
        guard isCandidate else { return }
        // A new cluster's monmap has its release before it has that release's features.
        guard message.monRelease >= member.monmap.minMonRelease,
            member.featureRequirements.connections.isSubset(of: features),
            member.monmap.requiredFeatures.isSubset(of: message.monFeatures)
        else {
            return environment.log(
                5, .mon, "ignoring vote from rank \(sender), which lacks required features")
        }
        voters[sender] = voter(of: message, features)
        decide()
    }

    private func handleVictory(_ message: MMonElection, from sender: Int) {
        guard message.epoch % 2 == 0 else { return }
        lastWinner = sender
        let wins = isPlausible(victoryOf: sender)
        lastVotedFor = votedFor
        let isMember = message.quorum.contains(Int32(clamping: rank))
        guard wins, isMember else { return member.startElection() }
        // A monitor that missed the election must not join the resulting quorum, so it calls a new one.
        guard message.epoch == epoch &+ 1 else {
            advance(to: message.epoch)
            return member.startElection()
        }
        advance(to: message.epoch)
        cancelTimers()
        var terms = QuorumTerms(
            features: CephFeatures(rawValue: message.quorumFeatures), monFeatures: message.monFeatures,
            release: message.monRelease, newestRelease: message.monRelease)
        terms.mode = PeerCodec.mode(ofVictory: message)
        member.elections.finish(
            ElectionOutcome(leader: sender, quorum: Set(message.quorum.map(Int.init)), terms: terms))
    }

    // MARK: Winning

    func declareVictory() {
        guard isCandidate else { return }
        // Any two majorities of one monmap share a monitor, which carries the commits of the earlier quorum
        // into the later one. Smaller quorums could be disjoint and commit conflicting values.
        guard
            member.require(
                voters.count >= member.monmap.majority, "a leader has the votes of a majority",
                "\(voters.count) of \(member.monmap.count) voted")
        else { return }
        environment.log(5, .mon, "I win! acked_me=\(voters.keys.sorted())")
        let quorum = voters
        (lastWinner, lastVotedFor, favorite) = (rank, rank, nil)
        leaderTracker = nil
        stableTracker = tracker
        let leasesEnd = leasesEnd
        cancelTimers()
        advance(to: epoch &+ 1)
        let ranks = Set(quorum.keys)
        let terms = QuorumTerms(
            of: quorum.values, at: member.monmap.level, required: member.monmap.requiredFeatures)
        for peer in ranks.sorted() where peer != rank {
            var message = message(.victory)
            message.quorum = CephSet(ranks.map(Int32.init(clamping:)))
            message.quorumFeatures = terms.features.rawValue
            message.monFeatures = terms.monFeatures
            message.monRelease = terms.release
            if !member.program.isCephMon { PeerCodec.add(terms.mode, toVictory: &message) }
            message.sharing = member.delegate.encodedCommandDescriptions
            send(message, to: peer)
        }
        member.elections.finish(
            ElectionOutcome(
                leader: rank, quorum: ranks, terms: terms,
                metadata: quorum.mapValues { DaemonMetadata($0.metadata) },
                noCommitBefore: leasesEnd))
    }
}
