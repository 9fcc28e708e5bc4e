import CephCluster
import ConsensusTypes

/// The healthy monitors' side of ``SlowDiskFailover``: tracks the peers that have left, and lets them stay away.
final class SlowPeers: MemberComponent {
    /// A peer repeats its report four times per second while it is away.
    private static let reportLifetime = Duration.seconds(2)

    unowned let member: QuorumMember
    private let peers: PeerWatch
    /// When each peer last reported that it is away, by name, because ranks can change.
    private var reports: [String: Duration] = [:]

    init(member: QuorumMember, peers: PeerWatch) {
        self.member = member
        self.peers = peers
    }

    /// The ranks that have left because of their disks.
    var away: Set<Int> {
        let current = reports.filter { environment.monotonicTime - $0.value < Self.reportLifetime }
        return Set(current.keys.compactMap { monmap.rank(of: $0) })
    }

    func noteAbsence(of rank: Int) {
        guard member.mode == .heartbeats, let name = monmap.name(ofRank: rank) else { return }
        reports[name] = environment.monotonicTime
        peers.noteDeparture(of: rank)
        // If another member stalls or goes silent, the peer is needed.
        guard member.isLeader, paxos.isMakingProgress, member.canSpare(rank, of: member.quorum) else {
            return
        }
        member.send(.covered(syncTime: environment.diskActivity.latestSync), to: rank)
    }
}
