import CephCluster
import ConsensusTypes

/// Permits to leave the quorum voluntarily, because of a slow disk or to replace a store.
///
/// A monitor cannot know whether it is the only one with a fault. The leader sees all requests, and grants a permit
/// only if the quorum can spare the monitor together with all other holders. Permits protect availability alone: to
/// Paxos, a monitor that leaves is one that has failed.
///
/// A quorum proves only the links to its leader. The leader therefore also needs the permit of a peon that could succeed it.
final class Permits: MemberComponent {
    enum Reason { case slowDisk, repair }

    /// A permit expires this long after it was requested.
    private static let lifetime = Duration.seconds(2)
    /// The leader counts on a holder's absence for this long, by which time it has noticed if the holder has left.
    private var reservation: Duration {
        Self.lifetime + member.tunables.leaseAckTimeout + member.tunables.lease
    }

    unowned let member: QuorumMember
    /// The action for the latest request, and since when requests of its kind were sent.
    private var pending: (kind: Reason, since: Duration, use: () -> Void)?
    /// On the leader: until when each rank counts as absent.
    private var holders: [Int: Duration] = [:]
    let succession: Succession

    init(member: QuorumMember) {
        self.member = member
        succession = Succession(member: member)
    }

    /// Voids all permits, because they were granted for another quorum.
    func quorumFormed() {
        pending = nil
        holders = [:]
        succession.cancel()
    }

    /// Asks once. `use` runs if the permit arrives in time.
    func request(_ kind: Reason, use: @escaping () -> Void) {
        let now = environment.monotonicTime
        if member.isLeader {
            let decide = { [unowned self] in if member.isLeader, grant(kind, to: member.rank) { use() } }
            // ceph-mon would not answer.
            guard !member.mode.usesLeases else { return decide() }
            askPeers(kind, use: decide)
        } else if member.isPeon, member.mode == .foreignLeader {
            // ceph-mon grants nothing, so each rank decides for itself.
            if isOwnTimeSlot(at: now), paxos.isLeaseValid, grant(kind, to: member.rank) { use() }
        } else {
            askPeers(kind, use: use)
        }
    }

    /// The ranks take turns. Every second slot stays empty, so that the leader has noticed any departure before the next turn.
    private func isOwnTimeSlot(at now: Duration) -> Bool {
        let slotsSoFar = Int((now - member.quorumState.since) / reservation)
        return slotsSoFar % (2 * monmap.count) == 2 * member.rank
    }

    private func askPeers(_ kind: Reason, use: @escaping () -> Void) {
        let now = environment.monotonicTime
        // A permit may still arrive for an earlier request of the same kind.
        var since = now
        if let pending, pending.kind == kind { since = pending.since }
        pending = (kind, since, use)
        member.broadcast(.permitRequest(kind, sent: now))
    }

    func handleRequest(_ kind: Reason, sent: Duration, from rank: Int) {
        if member.isLeader {
            if grant(kind, to: rank) { member.send(.permit(requestSent: sent), to: rank) }
        } else if member.isPeon, rank == member.leader {
            succession.begin(requestSent: sent)
        }
    }

    func handlePermit(requestSent: Duration, epoch: UInt32) {
        // The margin allows for the rounding of times in a message.
        let requested = requestSent + .milliseconds(1)
        let now = environment.monotonicTime
        guard let request = pending, requested >= request.since, now - requested < Self.lifetime,
            !member.isInQuorum || epoch == member.electionEpoch
        else { return }
        pending = nil
        request.use()
    }

    private func grant(_ kind: Reason, to rank: Int) -> Bool {
        let now = environment.monotonicTime
        let staying = member.quorum.filter { now >= holders[$0, default: .zero] }
        if kind == .repair {
            // While rounds are slow, the two elections of a repair would stop writes for longer than the repair is worth.
            if member.quorum.contains(rank), paxos.pace.isSlow(at: now) { return false }
            // A slow disk holds up the round, so only a repair, which can wait, requires progress.
            guard paxos.isMakingProgress else { return false }
        }
        guard !member.isLeavingQuorum, member.canSpare(rank, of: staying) else { return false }
        holders[rank] = now + reservation
        return true
    }
}
