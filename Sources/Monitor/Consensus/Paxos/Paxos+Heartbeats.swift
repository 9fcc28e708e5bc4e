import CephMessages
import CephTypes

/// Detects silent quorum members while short leases are in use.
///
/// The leader sends four heartbeats per lease duration, and the peons reply. A heartbeat is a lease, or a
/// ping if leases are waiting for a round or for a peon's disk. Each side counts the heartbeats that the other
/// side has missed (``SilenceDetector``).
extension Paxos {
    /// The number of missed heartbeats that triggers an election. With leases of `mon_lease`, this matches
    /// the default of `mon_lease_ack_timeout_factor`.
    private var missedHeartbeatLimit: Int { statedLease.map { $0 < member.tunables.lease } ?? false ? 4 : 8 }

    /// The lease duration in a leader's message; nil if the leader states none.
    static func statedLease(in message: MMonPaxos) -> Duration? {
        guard message.leaseLength != 0 else { return nil }
        return max(.nanoseconds(Int64(clamping: message.leaseLength)), ShortLease.minimum)
    }

    /// Counts a message from another member as a heartbeat. A peon also adopts the leader's lease duration.
    func noteHeartbeat(_ message: MMonPaxos, from rank: Int) {
        silence.heard(from: rank)
        guard member.isPeon, rank == member.leader else { return }
        statedLease = Self.statedLease(in: message)
        if !timers.heartbeat.isRunning { scheduleHeartbeat() }
    }

    func scheduleHeartbeat() {
        guard let statedLease else { return }
        timers.heartbeat.start(after: statedLease / 4) { [self] in heartbeat() }
    }

    private func heartbeat() {
        // A member that only waits for its disk before leaving the quorum must not appear healthy.
        guard statedLease != nil, member.isInQuorum, !member.isLeavingQuorum else { return }
        let silent = silence.endInterval(
            watching: member.isLeader ? member.quorumPeers : [member.leader], limit: missedHeartbeatLimit)
        guard silent.isEmpty else {
            if member.isLeader { counters.leaseAckTimeouts += 1 } else { counters.leaseTimeouts += 1 }
            return member.failureDetector.electWithout(silent)
        }
        if member.isLeader { renewOrPing() } else { scheduleHeartbeat() }
    }

    private func renewOrPing() {
        let isAcknowledged = leaderLeases.isAcknowledged(by: member.quorum)
        guard isActive, isAcknowledged || environment.monotonicTime >= leaderLeases.roundEnd else {
            // Time check rounds start at 1, so `TimeCheck` does not take the reply for a clock measurement.
            let ping = MTimeCheck2(op: .ping, epoch: UInt64(member.electionEpoch), round: 0)
            for peer in member.quorumPeers { member.send(ping, toRank: peer) }
            return scheduleHeartbeat()
        }
        // All peons are alive, but their acknowledgements arrive after the lease has expired.
        if !isAcknowledged, silence.areAllAlive { member.shortLease.double(at: environment.monotonicTime) }
        extendLease()
    }
}
