import CephCluster
import CephEncoding
import CephMessages
import ConsensusTypes
import NIOCore

/// Ceph's lease messages. In every quorum they end a peon's recovery and drive Ceph's timeouts. Only in a quorum that
/// cannot confirm reads (``ReadBarrier``) do they permit reads, and such leases must expire before a newer quorum commits:
///
/// - The leader serves reads for `mon_lease` after it sent a message that all peons have acknowledged.
/// - A peon serves reads until the time in its lease, or until it accepts a value.
/// - Each member records how long leases may depend on its messages (``LeasePromise``), and reports that in its vote. Majorities
///   overlap, so a new leader hears of every earlier quorum. It need not wait for a monitor that has voted.
///
/// A lease promise has nothing to do with the promise to follow a proposal number.
extension Paxos {
    /// Whether this monitor can be sure that it has every commit of its quorum. With Ceph's leases, that takes a valid lease.
    /// A quorum that confirms reads, or has a single member, needs no lease for it.
    var isLeaseValid: Bool {
        let needsLease = member.mode.usesLeases && member.quorum.count > 1
        if !needsLease {
            // The leader makes every commit itself. A peon is active only while it has no accepted value that the
            // leader may have committed.
            return member.isLeader || isActive
        }
        let now = environment.monotonicTime
        if member.isLeader {
            let leaseEnd = leaderLeases.acknowledgedUpTo + member.tunables.lease
            return now < leaseEnd
        }
        return peonLease.isValid(at: now, wallClock: environment.now)
    }

    /// Records that leases may depend on the message that this monitor is sending.
    func extendLeasePromise() {
        guard member.mode.usesLeases else { return }
        // This peon's reply lets the leader serve reads for one period. Suppose that the leader and another peon are
        // then cut off together. At the end of that period, the leader can still give the other peon a lease for a
        // second period. That matters only if the remaining monitors are a majority, and can elect a new leader.
        let spareMonitors = member.monmap.count - member.monmap.majority
        let needsSecondPeriod = member.isPeon && spareMonitors >= 2
        let periods = needsSecondPeriod ? 2 : 1
        let duration = member.tunables.lease * periods
        leasePromise.extend(until: environment.monotonicTime + duration)
    }

    /// The rest of the lease promise: how much longer leases that depend on this monitor may remain valid, and the ranks that
    /// hold no such lease.
    var remainingPromise: (time: Duration, released: Set<Int>) {
        // No lease depends on a monitor that has never followed a leader, as in a new cluster.
        if acceptedPN == 0, lastCommitted == 0 {
            let allRanks = Set(member.monmap.ranks.indices)
            return (time: .zero, released: allRanks)
        }
        let timeByRank = member.monmap.ranks.map { name in
            if name == member.name { return Duration.zero }
            return leasePromise.remaining(
                for: name, at: environment.monotonicTime, monLease: member.tunables.lease)
        }
        let released = timeByRank.indices.filter { timeByRank[$0] == .zero }
        let longest = timeByRank.max() ?? .zero
        return (time: longest, released: Set(released))
    }

    /// Discards all leases, for an election or a new term. The lease promise remains.
    func resetLeases() {
        leaderLeases = LeaderLeases(peons: member.quorumPeers, at: environment.monotonicTime)
        peonLease = PeonLease()
        featureMaps = [:]
        pace.quorumChanged()
    }

    // MARK: The leader

    /// Gives all peons a new lease, which they have to acknowledge (`extend_lease`).
    func extendLease() {
        let now = environment.monotonicTime
        let tunables = member.tunables
        // A silent peon limits the leases of the others, because its lease promise covers at most two periods.
        let latestEnd = leaderLeases.acknowledgedUpTo + tunables.lease * 2
        let duration = min(tunables.lease, latestEnd - now)
        var lease = message(.lease)
        lease.leaseTimestamp = lease.sentTimestamp.advanced(by: duration)
        leaderLeases.noteRenewal(expiring: lease.leaseTimestamp, at: now)
        extendLeasePromise()
        for peon in member.quorumPeers { member.send(lease, toRank: peon) }
        // Confirmations of reads have no timer for lost messages, so they are requested again with each lease.
        reads.repeatConfirmationRequests()
        // Renewals are more frequent than this timeout, so it would never expire if each of them restarted it.
        if !timers.leaseAck.isRunning {
            timers.leaseAck.start(after: tunables.leaseAckTimeout) { [self] in leaseAckTimedOut() }
        }
        timers.renewal.start(after: tunables.leaseRenewInterval) { [self] in
            // During a round, the renewal is left to ``renewLeasesAfterCommit()``.
            if isActive { extendLease() }
        }
    }

    /// Replaces the leases that the peons gave up to accept a value, or makes up for a renewal that the round has prevented.
    func renewLeasesAfterCommit() {
        let hasMissedRenewal = !timers.renewal.isRunning
        if member.mode.usesLeases || hasMissedRenewal { extendLease() }
    }

    func handleLeaseAck(_ message: MMonPaxos, from rank: Int) {
        guard member.quorum.contains(rank) else { return }
        if message.featureMap.readableBytes > 0 { featureMaps[rank] = message.featureMap }
        leaderLeases.noteAcknowledgement(from: rank, stamp: message.leaseTimestamp)
        if leaderLeases.haveAllReplied { timers.leaseAck.cancel() }
        // The acknowledgement may have extended the leader's own lease.
        if isReadable() { wakeReadableWaiters() }
    }

    private func leaseAckTimedOut() {
        guard member.isLeader else { return }
        counters.leaseAckTimeouts += 1
        environment.log(1, .paxos, "lease acknowledgement timeout, calling new election")
        member.bootstrap()
    }

    // MARK: The peon

    func handleLease(_ message: MMonPaxos, from rank: Int) {
        guard rank == member.leader else { return }
        guard message.lastCommitted == lastCommitted else {
            return environment.log(
                10, .paxos,
                "ignoring lease for version \(message.lastCommitted); last committed is \(lastCommitted)")
        }
        resetLeaseTimeout()
        acknowledge(message, to: rank)
        // As on the leader, each lease is the occasion to repeat requests that may have been lost.
        reads.repeatConfirmationRequests()
        // A peon that has accepted a value takes no lease, because that value may be committed by now.
        guard state != .updating else { return }
        state = .active
        peonLease = PeonLease(message, at: environment.monotonicTime)
        resumeAsPeon()
    }

    private func acknowledge(_ lease: MMonPaxos, to leader: Int) {
        var reply = message(.leaseAck)
        reply.leaseTimestamp = lease.leaseTimestamp
        reply.featureMap = member.delegate.encodedFeatureMap
        extendLeasePromise()
        member.send(reply, toRank: leader)
    }

    func resetLeaseTimeout() {
        timers.lease.start(after: member.tunables.leaseAckTimeout) { [self] in leaseTimedOut() }
    }

    /// Counts a missed heartbeat as the timeout that would have noticed the same failure in Ceph.
    func countMissedHeartbeat() {
        if member.isLeader {
            counters.leaseAckTimeouts += 1
        } else {
            counters.leaseTimeouts += 1
        }
    }

    private func leaseTimedOut() {
        guard member.isPeon else { return }
        counters.leaseTimeouts += 1
        environment.log(1, .paxos, "lease timeout, calling new election")
        member.bootstrap()
    }
}
