import CephCluster
import CephEncoding
import CephMessages
import ConsensusTypes
import NIOCore

/// How a monitor responds to a proposal under each election strategy (`ElectionLogic::propose_*_handler`).
extension Elector {
    /// How often a candidate repeats its proposal to one rival in an epoch.
    private static let mostRepeatedProposals = 2

    /// Decides whether this monitor defers to the sender of a proposal, competes with it, or ignores it.
    func weighCandidate(_ sender: Int, epoch peerEpoch: UInt32, scores peerScores: ConnectionTracker?) {
        if strategy == .connectivity {
            return compareConnectivity(from: sender, epoch: peerEpoch, peerScores)
        }
        if peerEpoch < epoch { return answerOldProposal(of: sender) }
        if peerEpoch > epoch { advance(to: peerEpoch) }
        // The classic strategy ignores the monmap's list of disallowed leaders.
        let excluded = strategy == .disallow ? disallowed : []
        compareRanks(from: sender, disallowed: excluded)
    }

    /// Handles a proposal from an old epoch. A sender outside a stable quorum has probably just started, and
    /// needs a new election to join.
    private func answerOldProposal(of sender: Int) {
        guard isOutsideStableQuorum(sender) else {
            environment.log(5, .mon, "ignoring old proposal from rank \(sender)")
            return repeatProposal(to: sender)
        }
        environment.log(
            5, .mon,
            "rank \(sender) proposed in an old epoch and has probably just started; calling an election")
        member.startElection()
    }

    /// Whether no election is running, and the peer is not in this monitor's quorum.
    private func isOutsideStableQuorum(_ peer: Int) -> Bool {
        epoch.isQuorumEpoch && !member.quorum.contains(peer)
    }

    /// Compares the sender with this monitor by rank: the lowest rank that may lead wins.
    private func compareRanks(from sender: Int, disallowed: Set<Int>) {
        let mayLead = !disallowed.contains(rank)
        let maySenderLead = !disallowed.contains(sender)
        if mayLead {
            let beatsSender = rank < sender || !maySenderLead
            if beatsSender { return contest(sender) }
        }
        guard maySenderLead else { return }
        // This monitor stays with a favorite that beats the sender.
        if let favorite, favorite < sender { return }
        deferTo(sender)
    }

    /// Responds to a proposal from a candidate that this monitor would beat.
    private func contest(_ sender: Int) {
        // A favorite beats this monitor, and therefore the sender too.
        guard favorite == nil else { return }
        if !isCandidate {
            // The sender learns of the better candidate from this monitor's own proposal.
            return member.startElection()
        }
        let proposalCount = rivalProposalCounts[sender, default: 0] + 1
        rivalProposalCounts[sender] = proposalCount
        // With `connectivity`, two candidates can each consider themselves the better one. If both kept
        // repeating their proposals, they would flood the network and elect no leader. So this monitor soon
        // stops repeating, and then defers if the sender has the lower rank.
        if proposalCount <= Self.mostRepeatedProposals {
            repeatProposal(to: sender)
        } else if sender < rank, !disallowed.contains(sender) {
            deferTo(sender)
        }
    }

    /// Whether this monitor would rather vote for `rival`.
    func isBetter(_ rival: Int, than candidate: Int) -> Bool {
        guard rival != candidate, !disallowed.contains(rival) else { return false }
        if strategy == .connectivity { return outscores(rival, candidate, in: stableTracker) }
        return rival < candidate
    }

    // MARK: Connectivity

    /// A monitor's total connectivity score as reported by its peers; negative if it may not lead.
    private func score(of peer: Int, in scores: ConnectionTracker) -> Double {
        disallowed.contains(peer) ? -1 : scores.totalScore(of: Int32(clamping: peer)).score
    }

    /// Whether `first` has the better score, or the same score and the lower rank.
    private func outscores(_ first: Int, _ second: Int, in scores: ConnectionTracker) -> Bool {
        let firstScore = score(of: first, in: scores)
        let secondScore = score(of: second, in: scores)
        if firstScore == secondScore { return first < second }
        return firstScore > secondScore
    }

    /// Compares the sender with this monitor and its favorite by their scores: the best-connected monitor that may lead wins.
    private func compareConnectivity(
        from sender: Int, epoch peerEpoch: UInt32, _ peerScores: ConnectionTracker?
    ) {
        // A failed site returns through the leader. While the sites are split, its proposals would only take the
        // tiebreaker away from the surviving site.
        if isTiebreaker, let name = nameIfSiteIsMarkedDown(sender) {
            return environment.log(5, .mon, "ignoring proposal from mon.\(name), whose site is marked down")
        }
        if isFutileProposal(from: sender) {
            return environment.log(
                5, .mon, "ignoring proposal from rank \(sender), which would not change this monitor's vote")
        }
        if peerEpoch < epoch { return answerOldProposal(of: sender) }
        if peerEpoch > epoch {
            advance(to: peerEpoch)
            stableTracker = tracker
        }
        // A negative score marks a monitor that may not lead.
        let mayLead = score(of: rank, in: stableTracker) >= 0
        if mayLead, outscores(rank, sender, in: stableTracker) { return contest(sender) }
        let maySenderLead = score(of: sender, in: stableTracker) >= 0
        guard maySenderLead else { return }
        if let favorite, favorite != sender {
            considerSwitching(from: favorite, to: sender, peerScores)
        } else {
            deferTo(sender, whoseScoresAre: peerScores)
        }
    }

    private var isTiebreaker: Bool { member.monmap.name(ofRank: rank) == member.monmap.tiebreakerMonitor }

    private func nameIfSiteIsMarkedDown(_ peer: Int) -> String? {
        guard let name = member.monmap.name(ofRank: peer) else { return nil }
        return member.monmap.stretchMarkedDownMonitors.contains(name) ? name : nil
    }

    /// Whether a proposal from outside a stable quorum would only lead this peon to the same vote again. Unless peons ignore
    /// such proposals, a monitor that cannot reach the leader ends the quorum again and again.
    private func isFutileProposal(from sender: Int) -> Bool {
        guard isOutsideStableQuorum(sender) else { return false }
        // A sender that reaches the leader can join its quorum.
        let wasLeader = lastWinner == rank
        if wasLeader { return false }
        return !wouldVoteOtherwise()
    }

    private func considerSwitching(from favorite: Int, to sender: Int, _ peerScores: ConnectionTracker?) {
        // This monitor judges by the scores that it had when the election began.
        guard outscores(sender, favorite, in: stableTracker) else { return }
        // The favorite's own scores must also favor the sender. Otherwise votes could form a cycle.
        let scoresOfFavorite = favoriteTracker ?? stableTracker
        if outscores(sender, favorite, in: scoresOfFavorite) {
            deferTo(sender, whoseScoresAre: peerScores)
        } else if outscores(sender, favorite, in: tracker) {
            // The current scores side with the sender too, so the favorite's are outdated. A new election replaces them.
            environment.log(5, .mon, "scores disagree between \(favorite) and \(sender), new election")
            member.startElection()
        }
    }

    /// Defers to the sender, and keeps its scores, by which ``considerSwitching(from:to:_:)`` judges later candidates.
    private func deferTo(_ sender: Int, whoseScoresAre peerScores: ConnectionTracker?) {
        deferTo(sender)
        favoriteTracker = peerScores ?? tracker
    }

    /// Whether the scores now favor another leader than this monitor last voted for. A peon ignores proposals
    /// from outside a stable quorum unless they do.
    private func wouldVoteOtherwise() -> Bool {
        guard let lastVotedFor else { return true }
        // A missed heartbeat starts an election before the pings have noticed the fault. That election may therefore have
        // chosen a leader that cannot reach everybody, and only the current scores can correct it.
        let scores = member.mode == .heartbeats ? tracker : stableTracker
        var bestRank = 0
        var bestScore = 0.0
        for peer in member.monmap.ranks.indices {
            let peerScore = score(of: peer, in: scores)
            if peerScore > bestScore {
                bestRank = peer
                bestScore = peerScore
            }
        }
        guard bestRank != lastVotedFor else { return false }
        let advantage = bestScore - score(of: lastVotedFor, in: scores)
        return advantage >= member.tunables.electorIgnoreProposeMargin
    }

    /// Whether `sender` can have won, as far as this monitor knows (`victory_makes_sense`).
    func isPlausible(victoryOf sender: Int) -> Bool {
        switch strategy {
        case .disallow:
            guard !disallowed.contains(sender) else { return false }
            // A higher rank can beat this monitor only if this monitor may not lead.
            return sender < rank || disallowed.contains(rank)
        case .connectivity:
            // The voters' scores may differ from this monitor's, so any monitor that may lead can have won.
            return !disallowed.contains(sender)
        default:
            // Under the classic strategy, the lowest rank wins.
            return sender < rank
        }
    }
}
