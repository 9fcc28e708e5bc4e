import CephTypes

/// Shortens elections in which some monitors do not reply, usually because they are not running.
extension Elector {
    /// Whether every monitor has either voted or refused a connection since the latest vote arrived.
    var isEveryoneAccountedFor: Bool {
        member.monmap.ranks.indices.allSatisfy { voters[$0] != nil || absentees[$0] == voters.count }
    }

    /// The monotonic time by which the leases of all monitors that have not voted have expired.
    var leasesEnd: Duration {
        if member.hasFault(.trustRefusal), isEveryoneAccountedFor { return .zero }
        let missing = member.monmap.ranks.indices.filter { voters[$0] == nil }
        return voters.values.filter { !$0.released.isSuperset(of: missing) }.map(\.leasesEnd).max() ?? .zero
    }

    /// Whether a majority has voted, and every other monitor abstains. An abstainer may still hold a lease.
    var hasAllExpectedVotes: Bool {
        voters.count >= member.monmap.majority
            && member.abstainingRanks.union(voters.keys).isSuperset(of: member.monmap.ranks.indices)
    }

    /// The extra time for votes while this monitor's disk is slow. The other disks may be just as slow, and a vote may wait for
    /// a write in progress and for two epochs to be synced. A monitor that is left out would call the next election.
    var diskAllowance: Duration { allowance(forSync: environment.diskActivity.latestSync) }

    private func allowance(forSync sync: Duration) -> Duration {
        sync < DiskComparison.slowSync ? .zero : min(sync * 3, member.tunables.electionTimeout * 2)
    }

    /// Tells a candidate at once that this monitor's reply will wait for a slow disk.
    func announceSlowVote() {
        guard diskAllowance > .zero, isParticipating, !member.slowDisk.isAway else { return }
        member.broadcast(PeerNotice(.slowVote, time: environment.diskActivity.latestSync, epoch: epoch))
    }

    func expectSlowVote(from peer: Int, syncTime: Duration) {
        slowVoters.expect(peer, within: allowance(forSync: syncTime), at: environment.monotonicTime)
    }

    /// Runs `action` after `time` and the allowances for slow disks.
    private func awaitLateVotes(for time: Duration, then action: @escaping () -> Void) {
        lateTimer.start(after: time + diskAllowance) { [self] in
            let due = slowVoters.votesDue { voters[$0] == nil && !member.abstainingRanks.contains($0) }
            guard due > environment.monotonicTime else { return action() }
            lateTimer.start(after: due - environment.monotonicTime, action)
        }
    }

    /// Checks whether the monitors that have not voted are running, once this candidate has a majority.
    func probeMissingVoters() {
        guard isCandidate, member.tunables.fastFailover else { return }
        guard voters.count >= member.monmap.majority else { return }
        let missing = member.monmap.ranks.indices.filter { voters[$0] == nil }
        if missing.allSatisfy({ member.suspectedRanks.contains($0) }) {
            probe(missing)
        } else if !absenceTimer.isRunning {
            absenceTimer.start(after: member.tunables.absenceProbeDelay) { [self] in
                guard isCandidate else { return }
                probe(member.monmap.ranks.indices.filter { voters[$0] == nil })
            }
        }
    }

    /// Schedules the victory of a candidate that has a majority, if the previous quorum used short leases.
    ///
    /// The candidate waits only a fraction of a lease for the remaining votes. A running monitor that is left
    /// out calls a new election itself.
    func waitForLateVotes() {
        let lease = member.shortLeaseLength
        guard paxos.statedLease != nil, usesShortLeases, lease < member.tunables.lease else {
            return
        }
        guard isCandidate, voters.count >= member.monmap.majority else { return }
        // The OSDs of a site can use no other monitors, so a site that is merely slow gets the full timeout.
        let isSiteExpected = member.delegate.sites.contains {
            $0.isDisjoint(with: voters.keys) && !$0.isSubset(of: member.suspectedRanks)
        }
        guard !isSiteExpected else { return }
        // A monitor that has already been silent for a whole lease is unlikely to vote now.
        let expectsVotes = !member.suspectedRanks.union(voters.keys).isSuperset(
            of: member.monmap.ranks.indices)
        awaitLateVotes(for: lease * (expectsVotes ? 3 : 1) / 10) { [self] in
            guard isCandidate, member.state == .electing else { return }
            // A monitor whose process is gone is not slow, so it must not lengthen the lease.
            let late = member.monmap.ranks.indices.filter { voters[$0] == nil && absentees[$0] == nil }
            member.shortLease.miss(
                late.filter { !member.abstainingRanks.contains($0) }, at: environment.monotonicTime)
            declareVictory()
        }
    }

    private func probe(_ ranks: [Int]) {
        let (probedEpoch, voteCount) = (epoch, voters.count)
        for peer in ranks {
            guard let addresses = member.monmap.info(ofRank: peer)?.publicAddresses else { continue }
            environment.probe(addresses) { [self, member] result in
                member.turn {
                    guard isCandidate, epoch == probedEpoch, result == .refused else { return }
                    guard member.state == .electing, voters.count == voteCount else { return }
                    absentees[peer] = voteCount
                    if isEveryoneAccountedFor { declareVictory() }
                }
            }
        }
    }
}
