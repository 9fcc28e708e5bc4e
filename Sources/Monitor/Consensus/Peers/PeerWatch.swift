import CephEncoding
import ConsensusTypes

/// Decides when to stop waiting for another monitor: for its heartbeats in a quorum, and for its part in an election.
///
/// Safety does not depend on this type. A wrong decision costs an election, and lengthens the peer's ``PeerBackoff``.
final class PeerWatch: MemberComponent {
    /// The reasons for giving up on a peer. Each holds until the peer is heard again.
    enum Absence {
        /// The peer's heartbeats have stopped.
        case silent
        /// The peer did not propose or vote in time.
        case late
        /// The peer's address refuses connections.
        case refused
        /// The peer has announced that it takes no part.
        case resigned
    }

    private struct Peer {
        var backoff = PeerBackoff()
        /// Since when a message from the peer is due.
        var awaitedSince: Duration?
        var absence: Absence?
    }

    unowned let member: QuorumMember
    private var peers: [Int: Peer] = [:]
    private lazy var heartbeat = OneShotTimer(member)
    private var lastHeartbeat = Duration.zero

    init(member: QuorumMember) { self.member = member }

    private var interval: Duration { member.tunables.silenceTimeout / 4 }

    /// The ranks with which this monitor exchanges heartbeats: the leader watches its peons, and a peon its leader.
    private var watched: [Int] {
        if member.isLeader { return member.quorumPeers }
        return member.isPeon ? [member.leader] : []
    }

    func ranksChanged() { peers = [:] }

    func quorumFormed() {
        for rank in member.quorum { resetAllButBackoff(of: rank) }
        lastHeartbeat = environment.monotonicTime
        if member.mode == .heartbeats, !watched.isEmpty {
            heartbeat.start(after: interval) { [self] in beat() }
        }
    }

    func stop() { heartbeat.cancel() }

    private func resetAllButBackoff(of rank: Int) {
        guard let peer = peers[rank] else { return }
        peers[rank] = Peer(backoff: peer.backoff)
    }

    // MARK: Waiting

    /// Begins to wait for a peer, unless it is awaited already, and returns when its backoff ends.
    func expect(_ rank: Int) -> Duration {
        let now = environment.monotonicTime
        let since = peers[rank]?.awaitedSince ?? now
        peers[rank, default: Peer()].awaitedSince = since
        let allowance = peers[rank]?.backoff.allowance(at: now) ?? .zero
        return since + max(allowance, environment.diskActivity.electionTime)
    }

    func giveUp(on rank: Int, _ reason: Absence) { peers[rank, default: Peer()].absence = reason }

    func absence(of rank: Int) -> Absence? { peers[rank]?.absence }

    /// Records an election message, or a message of the current quorum.
    func heard(from rank: Int) {
        guard let peer = peers[rank], peer.awaitedSince != nil || peer.absence != nil else { return }
        let now = environment.monotonicTime
        var backoff = peer.backoff
        if peer.absence == .refused { backoff.noteFalseRefusal(at: now) }
        // After a longer delay, Ceph's timeouts would have caused an election too.
        if let since = peer.awaitedSince,
            now - since < member.tunables.leaseAckTimeout + member.tunables.lease
        {
            backoff.noteDelay(
                now - since, wasGivenUp: peer.absence == .silent || peer.absence == .late, at: now)
        }
        peers[rank] = Peer(backoff: backoff)
    }

    /// Records a probe. Unless the peer had gone silent, it was not slow but stopped, or outside the elections.
    func heardProbe(from rank: Int) {
        guard !member.quorum.contains(rank) || absence(of: rank) != nil else { return }
        if absence(of: rank) == .silent { heard(from: rank) }
        resetAllButBackoff(of: rank)
    }

    // MARK: Heartbeats

    private func beat() {
        guard !member.isLeavingQuorum else { return }
        let now = environment.monotonicTime
        // Half an interval less, so that a heartbeat that runs slightly early does not add a whole interval.
        let longestSilence = member.tunables.silenceTimeout - interval / 2
        // The time for which this monitor itself was stalled does not count against its peers.
        let stall = max(now - lastHeartbeat - interval, .zero)
        lastHeartbeat = now
        var silent: [Int] = []
        for rank in watched {
            // No reply is due while this monitor's own disk keeps it silent.
            guard !member.isStalled else {
                peers[rank]?.awaitedSince = nil
                continue
            }
            let since = peers[rank]?.awaitedSince.map { $0 + stall }
            peers[rank]?.awaitedSince = since
            // A peon asks only if the leader's own heartbeats are missing.
            if member.isLeader || since != nil { paxos.reads.sendHeartbeat(to: rank) }
            let backoffEnd = expect(rank)
            if let since, now >= backoffEnd, now - since >= longestSilence { silent.append(rank) }
        }
        paxos.reads.repeatConfirmationRequests()
        guard !silent.isEmpty else { return heartbeat.start(after: interval) { [self] in beat() } }
        environment.log(0, .mon, "no heartbeat from rank \(silent.commaSeparated), calling new election")
        paxos.countMissedHeartbeat()
        for rank in silent { giveUp(on: rank, .silent) }
        member.startElection()
    }

    /// Whether no member has been silent for the shortest timeout.
    var areMembersResponsive: Bool {
        let now = environment.monotonicTime
        return watched.allSatisfy { rank in
            guard let awaitedSince = peers[rank]?.awaitedSince else { return true }
            return now - awaitedSince <= member.tunables.silenceTimeout
        }
    }

    // MARK: Stopped processes

    /// Handles a broken connection, which alone proves nothing. If a new one is refused, the peer is probably dead.
    func peerReset(_ addresses: EntityAddressVector) {
        guard member.state != .shutdown, member.tunables.fastFailover, member.rank(of: addresses) != nil
        else { return }
        environment.probe(addresses) { [self, member] result in
            if result == .refused { member.turn { handleRefusal(at: addresses) } }
        }
    }

    private func handleRefusal(at addresses: EntityAddressVector) {
        if member.sync.isCopying(from: addresses) {
            environment.log(0, .mon, "the sync provider is down; restarting the sync")
            return member.bootstrap()
        }
        guard let rank = member.rank(of: addresses), rank != member.rank, absence(of: rank) != .resigned
        else { return }
        // Behind a firewall, a ceph-mon leader renews its own lease until Ceph's timeouts expire.
        if member.mode == .foreignLeader, rank == member.elector.lastWinner { return }
        let now = environment.monotonicTime
        if member.quorum.contains(rank) { peers[rank]?.backoff.prolongDistrust(at: now) }
        let isTrusted = peers[rank]?.backoff.trustsRefusal(at: now) ?? true
        if isTrusted { continueWithout(rank, .refused) }
    }

    /// Handles a peer's own report that it takes no part, which it may repeat.
    func noteDeparture(of rank: Int) {
        if absence(of: rank) != .resigned { continueWithout(rank, .resigned) }
    }

    private func continueWithout(_ rank: Int, _ reason: Absence) {
        giveUp(on: rank, reason)
        guard watched.contains(rank) else { return member.elector.voteOrWinWhenDue() }
        let cause = reason == .refused ? "refuses connections" : "has left"
        environment.log(0, .mon, "rank \(rank) \(cause), calling new election")
        member.startElection()
    }
}
