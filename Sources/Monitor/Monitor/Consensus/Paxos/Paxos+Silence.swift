import CephMessages
import CephTypes

/// Detects silent quorum members while short leases are in use.
///
/// The leader sends four heartbeats per lease duration, and the peons reply. A heartbeat is a lease, or a
/// ping if leases are waiting for a round or for a peon's disk. Each side counts the heartbeat intervals in
/// which it heard nothing from the other, rather than elapsed time. A monitor that was itself stalled
/// therefore suspects no peer: its stall counts as one interval.
extension Paxos {
    /// The number of missed heartbeats that triggers an election. With leases of `mon_lease`, this matches
    /// the default of `mon_lease_ack_timeout_factor`.
    private var mostSilentBeats: Int { lease.map { $0 < monitor.tunables.lease } ?? false ? 4 : 8 }

    /// The minimum lease duration. Shorter leases would only waste CPU time.
    static let shortestLease = Duration.milliseconds(100)

    /// Converts the lease duration in a leader's message; nil for 0, which means that none was stated.
    static func lease(named nanoseconds: UInt64) -> Duration? {
        nanoseconds == 0 ? nil : max(.nanoseconds(Int64(clamping: nanoseconds)), shortestLease)
    }

    /// Records that another member has sent a message in the current term.
    func hears(_ message: MMonPaxos, from rank: Int) {
        heard.insert(rank)
        guard monitor.isPeon, rank == monitor.leader else { return }
        lease = Self.lease(named: message.leaseLength)
        if lease != nil, leaseRenewTimer == nil { scheduleBeat() }
    }

    func scheduleBeat() {
        guard let lease else { return }
        cancel(&leaseRenewTimer)
        leaseRenewTimer = monitor.schedule(after: lease / 4) { [self] in
            leaseRenewTimer = nil
            beat()
        }
    }

    private func beat() {
        // A member that only waits for its disk before leaving the quorum must not appear healthy.
        guard lease != nil, monitor.isInQuorum, !monitor.isBootstrapDue, !monitor.isElectionDue else {
            return
        }
        let lost = countSilence()
        guard lost.isEmpty else { return monitor.electWithout(lost) }
        if monitor.isLeader { renewOrPing() } else { scheduleBeat() }
    }

    /// Updates the counts of missed heartbeats.
    /// - Returns: the ranks that have been silent for too long.
    private func countSilence() -> [Int] {
        let others = monitor.isLeader ? monitor.quorum.subtracting([monitor.rank]) : [monitor.leader]
        for peer in others {
            silentBeats[peer] = heard.contains(peer) ? nil : (silentBeats[peer] ?? 0) + 1
        }
        heard = []
        return silentBeats.filter { $0.value >= mostSilentBeats }.keys.sorted()
    }

    private func renewOrPing() {
        let isAcknowledged = ackedLease == monitor.quorum
        guard isActive, isAcknowledged || environment.monotonicTime >= leaseRoundEnd else {
            for peer in monitor.quorum.sorted() where peer != monitor.rank {
                // Time check rounds start at 1, so `TimeCheck` does not take the reply for a clock
                // measurement.
                monitor.send(
                    MTimeCheck2(op: .ping, epoch: UInt64(monitor.electionEpoch), round: 0), toRank: peer)
            }
            return scheduleBeat()
        }
        // All peons are alive, but their acknowledgements arrive after the lease has expired.
        if !isAcknowledged, silentBeats.isEmpty { monitor.shortLease.double(at: environment.monotonicTime) }
        extendLease()
    }
}
