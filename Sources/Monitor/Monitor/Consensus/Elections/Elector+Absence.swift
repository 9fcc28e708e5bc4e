import CephTypes

/// Shortens elections in which some monitors do not reply, usually because they are not running.
extension Elector {
    /// Whether every monitor has either voted or refused a connection since the latest vote arrived. If so,
    /// no monitor outside the new quorum can still hold a lease from an earlier one.
    var isEveryoneAccountedFor: Bool {
        monitor.monmap.ranks.indices.allSatisfy { voters[$0] != nil || absentees[$0] == voters.count }
    }

    /// A candidate that has a majority checks whether the silent monitors are running at all.
    func considerAbsentees() {
        guard isElectingMe, monitor.tunables.fastFailover else { return }
        guard voters.count >= monitor.monmap.majority else { return }
        let missing = monitor.monmap.ranks.indices.filter { voters[$0] == nil }
        if missing.allSatisfy({ monitor.suspects.contains($0) }) {
            probe(missing)
        } else if absenceTimer == nil {
            absenceTimer = monitor.schedule(after: monitor.tunables.absenceProbeDelay) { [self] in
                absenceTimer = nil
                guard isElectingMe else { return }
                probe(monitor.monmap.ranks.indices.filter { voters[$0] == nil })
            }
        }
    }

    /// Schedules the victory of a candidate that has a majority, if the previous quorum used short leases.
    ///
    /// The candidate waits only a fraction of a lease for the remaining votes. A running monitor that is left
    /// out calls a new election itself.
    func waitForLateVotes() {
        let lease = monitor.shortLeaseLength
        guard monitor.paxos.lease != nil, monitor.usesShortLeases, lease < monitor.tunables.lease else {
            return
        }
        guard isElectingMe, voters.count >= monitor.monmap.majority else { return }
        if let lateTimer { environment.cancel(lateTimer) }
        lateTimer = monitor.schedule(after: lease * 3 / 10) { [self] in
            lateTimer = nil
            guard isElectingMe, monitor.state == .electing else { return }
            // A monitor whose process is gone is not slow, so it must not lengthen the lease.
            let late = monitor.monmap.ranks.indices.filter { voters[$0] == nil && absentees[$0] == nil }
            monitor.shortLease.miss(late, at: environment.monotonicTime)
            declareVictory()
        }
    }

    private func probe(_ ranks: [Int]) {
        let (asked, acked) = (epoch, voters.count)
        for peer in ranks {
            guard let addresses = monitor.monmap.info(ofRank: peer)?.publicAddresses else { continue }
            environment.probe(addresses) { [self, monitor] result in
                monitor.turn {
                    guard isElectingMe, epoch == asked, result == .refused else { return }
                    guard monitor.state == .electing, voters.count == acked else { return }
                    absentees[peer] = acked
                    if isEveryoneAccountedFor { declareVictory() }
                }
            }
        }
    }
}
