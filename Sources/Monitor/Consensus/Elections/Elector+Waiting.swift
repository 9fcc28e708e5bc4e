import CephCluster
import ConsensusTypes

/// Decides how long a voter waits for better candidates, and a candidate for further votes.
///
/// Neither waits for a monitor that ``PeerWatch`` has given up. A running monitor that is left out causes another election, in
/// which the others wait longer for it (``PeerBackoff``).
extension Elector {
    /// Votes or declares victory, now or when the wait is over. Called whenever an input of that decision changes.
    func voteOrWinWhenDue() {
        guard member.state == .electing, isEpochDurable else { return }
        if isCandidate {
            declareVictoryWhenDue()
        } else if let favorite, votedFor != favorite {
            voteWhenDue(for: favorite)
        }
    }

    /// With a majority, waits a little for the remaining votes, so that every running monitor is in the quorum.
    private func declareVictoryWhenDue() {
        let now = environment.monotonicTime
        let missing = ranksWithoutVote.filter(isWorthWaitingFor)
        // The wait for each missing vote is timed from the start, even while there is no majority yet.
        let backoffEnd = startBackoffs(for: missing) ?? now
        guard hasMajority else { return }
        // With Ceph's timeouts, only the election timeout ends the wait for a missing vote.
        if !missing.isEmpty, !hasShortTimeouts { return }
        // The other disks and links may be as slow as those of the majority.
        let timeSoFar = now - waitingSince
        let delay = max(member.tunables.voteDelay, timeSoFar)
        let deadline = max(backoffEnd, now + delay)
        wait(for: missing, until: deadline, then: declareVictory)
    }

    /// Waits a little for the proposals of better candidates, because a vote cannot be changed within its epoch.
    private func voteWhenDue(for favorite: Int) {
        let now = environment.monotonicTime
        let otherRanks = member.monmap.ranks.indices.filter { $0 != rank }
        let betterRanks = otherRanks.filter { isBetter($0, than: favorite) }
        let rivals = betterRanks.filter(isWorthWaitingFor)
        let backoffEnd = startBackoffs(for: rivals) ?? now
        let wanted = max(backoffEnd, now + member.tunables.voteDelay)
        // The vote must arrive before the candidate's timeout. That timeout was already running while this monitor synced
        // the epoch. Its last quarter is left for the network.
        let syncDuration = environment.diskActivity.latestSync
        let timeoutBegan = waitingSince - syncDuration
        let usableTime = member.tunables.electionTimeout * 3 / 4
        let latest = timeoutBegan + usableTime
        wait(for: rivals, until: min(wanted, latest), then: vote)
    }

    private var ranksWithoutVote: [Int] { member.monmap.ranks.indices.filter { voters[$0] == nil } }

    /// Whether the previous quorum and all voters can do without Ceph's election timeout.
    private var hasShortTimeouts: Bool {
        member.mode == .heartbeats && voters.values.allSatisfy { $0.terms.mode == .heartbeats }
    }

    private func isWorthWaitingFor(_ rank: Int) -> Bool {
        switch peers.absence(of: rank) {
        case nil: true
        // The peer has missed only a short wait, which says nothing under Ceph's timeouts.
        case .late: !hasShortTimeouts
        case .silent, .refused, .resigned: false
        }
    }

    /// Begins to time the peers' delays, and returns when the longest of their backoffs ends; nil without peers.
    private func startBackoffs(for ranks: [Int]) -> Duration? {
        var backoffEnds: [Duration] = []
        for rank in ranks {
            let backoffEnd = peers.expect(rank)
            backoffEnds.append(backoffEnd)
        }
        return backoffEnds.max()
    }

    /// Runs `action` at the deadline, and gives up on `ranks`. Runs it at once if there is no rank to wait for.
    private func wait(for ranks: [Int], until deadline: Duration, then action: @escaping () -> Void) {
        waitTimer.cancel()
        guard !ranks.isEmpty else { return action() }
        let timeLeft = deadline - environment.monotonicTime
        waitTimer.start(after: max(timeLeft, .zero)) { [self] in
            for rank in ranks { peers.giveUp(on: rank, .late) }
            action()
        }
    }

    /// The monotonic time by which the leases of all monitors that have not voted have expired.
    var leasesEnd: Duration {
        let missing = ranksWithoutVote
        // A voter's lease promise matters only if a missing monitor may hold a lease that depends on that voter.
        let boundVoters = voters.values.filter { voter in
            let possibleHolders = Set(missing).subtracting(voter.terms.released)
            return !possibleHolders.isEmpty
        }
        let promiseEnds = boundVoters.map { $0.arrival + $0.terms.promise }
        return promiseEnds.max() ?? .zero
    }
}
