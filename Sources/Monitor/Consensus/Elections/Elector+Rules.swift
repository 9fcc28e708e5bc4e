import CephCluster
import CephEncoding
import CephMessages
import NIOCore

/// How a monitor responds to a proposal under each election strategy (`ElectionLogic::propose_*_handler`).
extension Elector {
    func receivePropose(from sender: Int, epoch peerEpoch: UInt32, _ peerScores: ConnectionTracker?) {
        if strategy == .connectivity {
            return compareConnectivity(from: sender, epoch: peerEpoch, peerScores)
        }
        if peerEpoch < epoch { return answerOldProposal(of: sender) }
        if peerEpoch > epoch { advance(to: peerEpoch) }
        compareRanks(from: sender, disallowed: strategy == .disallow ? disallowed : [])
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
        let beatsSender = mayLead && (rank < sender || !maySenderLead)
        if beatsSender { return contest(sender) }
        guard maySenderLead else { return }
        if let favorite, favorite < sender { return }
        deferTo(sender)
    }

    /// Responds to a proposal from a candidate that this monitor would beat.
    private func contest(_ sender: Int) {
        // A favorite beats this monitor, and therefore the sender too.
        guard favorite == nil else { return }
        guard isCandidate else { return member.startElection() }
        rivalProposals[sender, default: 0] += 1
        // With `connectivity`, two candidates can each consider themselves the better one. If both kept
        // repeating their proposals, they would flood the network and elect no leader. So after two repeats
        // this monitor stops, and defers if the sender has the lower rank.
        if rivalProposals[sender, default: 0] <= 2 {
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
        let map = member.monmap
        let isTiebreaker = map.name(ofRank: rank) == map.tiebreakerMonitor
        if isTiebreaker, let name = map.name(ofRank: sender), map.stretchMarkedDownMonitors.contains(name) {
            return environment.log(5, .mon, "ignoring proposal from mon.\(name), whose site is marked down")
        }
        // A monitor that cannot reach the leader would otherwise end the quorum again and again through its peons.
        let wasLeader = lastWinner == rank
        if isOutsideStableQuorum(sender), !wasLeader, !wouldVoteOtherwise() {
            return environment.log(
                5, .mon, "ignoring proposal from rank \(sender), which would not change this monitor's vote")
        }
        if peerEpoch < epoch { return answerOldProposal(of: sender) }
        if peerEpoch > epoch {
            advance(to: peerEpoch)
            stableTracker = tracker
        }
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

    private func considerSwitching(from favorite: Int, to sender: Int, _ peerScores: ConnectionTracker?) {
        guard outscores(sender, favorite, in: stableTracker) else { return }
        // The favorite's own scores must also favor the sender. Otherwise votes could form a cycle.
        if outscores(sender, favorite, in: favoriteTracker ?? stableTracker) {
            deferTo(sender, whoseScoresAre: peerScores)
        } else if outscores(sender, favorite, in: tracker) {
            environment.log(5, .mon, "scores disagree between \(favorite) and \(sender), new election")
            member.startElection()
        }
    }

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
        var best = (rank: 0, score: 0.0)
        for peer in member.monmap.ranks.indices {
            let score = score(of: peer, in: scores)
            if score > best.score { best = (peer, score) }
        }
        let advantage = best.score - score(of: lastVotedFor, in: scores)
        return best.rank != lastVotedFor && advantage >= member.tunables.electorIgnoreProposeMargin
    }

    /// Whether `sender` can have won, as far as this monitor knows (`victory_makes_sense`).
    func isPlausible(victoryOf sender: Int) -> Bool {
        switch strategy {
        case .disallow: !disallowed.contains(sender) && (sender < rank || disallowed.contains(rank))
        case .connectivity: !disallowed.contains(sender)
        default: sender < rank
        }
    }
}
