import CephCluster
import CephEncoding
import ConsensusTypes

/// Moves the monitor into an election, and out of it as leader or peon. The ``Elector`` runs the election itself.
package final class ElectionCoordinator: MemberComponent {
    /// How many elections this monitor has called, and how many it has ended as the leader or as a peon.
    package struct Counts {
        package var called: UInt64 = 0
        package var won: UInt64 = 0
        package var lost: UInt64 = 0
    }

    unowned let member: QuorumMember
    /// Whether a call for an election is waiting for a Paxos write.
    private(set) var isElectionDue = false
    package private(set) var counts = Counts()

    private let elector: Elector

    init(member: QuorumMember, elector: Elector) {
        self.member = member
        self.elector = elector
    }

    // MARK: Leaving a quorum

    /// Proposes this monitor as leader (`start_election`).
    func start() {
        guard !isElectionDue, !member.isRebuilding else { return }
        isElectionDue = true
        paxos.writer.whenIdle { [self] in
            isElectionDue = false
            guard member.state != .shutdown else { return }
            // A monitor that is not in the monmap, or that has left the quorum to spare it a slow disk, is no candidate.
            guard member.rank >= 0, !member.isAwayForSlowDisk else { return }
            environment.log(10, .mon, "start_election")
            member.joinElection()
            counts.called += 1
            if elector.isParticipating {
                member.clusterLog(.info, "mon.\(member.name) calling monitor election")
            }
            elector.start()
        }
    }

    // MARK: Entering a quorum

    /// Becomes the leader (`win_election`) or a peon (`lose_election`).
    func finish(_ outcome: ElectionOutcome) {
        member.joinQuorum(outcome)
        if member.isLeader {
            lead(outcome)
        } else {
            follow(outcome)
        }
    }

    /// Becomes the leader without an election, as the only monitor (`win_standalone_election`).
    func winAlone() {
        elector.advanceEpochAlone()
        let rank = member.rank
        let terms = QuorumTerms(of: [elector.ownVote], at: member.release, required: monmap.requiredFeatures)
        let metadata = [rank: member.delegate.ownMetadata]
        finish(ElectionOutcome(leader: rank, quorum: [rank], terms: terms, metadata: metadata))
    }

    private func lead(_ outcome: ElectionOutcome) {
        counts.won += 1
        raiseReleaseOfNewCluster(to: outcome.terms.release)
        let names = member.quorumNames.joined(separator: ",")
        let ranks = outcome.quorum.sorted().commaSeparated
        member.clusterLog(
            .info, "mon.\(member.name) is new leader, mons \(names) in quorum (ranks \(ranks))")
        paxos.startAsLeader(noCommitBefore: outcome.noCommitBefore)
        activate(outcome)
        member.startLeaderChecks()
    }

    private func follow(_ outcome: ElectionOutcome) {
        counts.lost += 1
        let leader = monmap.name(ofRank: outcome.leader) ?? "?"
        let names = member.quorumNames.joined(separator: ",")
        environment.log(
            0, .mon, "mon.\(leader) is the leader, mons \(names) in quorum, election epoch \(elector.epoch)")
        member.notify(.otherLeaderSeen)
        paxos.startAsPeon()
        activate(outcome)
    }

    /// Raises a new cluster's release to that of its first quorum, unless `mkfs` already set a newer one.
    private func raiseReleaseOfNewCluster(to release: CephRelease) {
        let isNewCluster = monmap.epoch == 0
        guard isNewCluster, release > member.release else { return }
        var map = monmap
        map.minMonRelease = release
        member.replaceMap(map)
    }

    /// Starts the work of a leader or peon in its new quorum (`finish_election`).
    private func activate(_ outcome: ElectionOutcome) {
        member.applyFeatures()
        member.notify(.quorumFormed(metadata: outcome.metadata))
        elector.startPinging()
        member.ownEntry.requestUpdateIfOutdated()
    }

    // MARK: quorum enter, quorum exit

    /// Takes part in elections again.
    package func enterQuorum() {
        elector.isParticipating = true
        start()
    }

    /// Stops taking part in elections, so that the other monitors form a quorum without this one.
    package func exitQuorum() {
        let peers = member.quorumPeers
        // The call for an election takes this monitor out of its quorum. Its proposal waits in the outbox for the write of the
        // new epoch, and `stop()` discards it there.
        start()
        paxos.writer.whenIdle { [self] in
            elector.isParticipating = false
            elector.stop()
            guard member.state == .electing else { return }
            // The peers must leave the old quorum too. A proposal would make them do so, but would also win votes that
            // are never counted.
            let oldEpoch = elector.epoch &- 1
            for peer in peers { member.send(PeerCodec.departure(after: oldEpoch), toRank: peer) }
        }
    }
}

extension [Int] {
    /// The numbers as a comma-separated list, such as `0,1,2`.
    var commaSeparated: String { map(String.init).joined(separator: ",") }
}
