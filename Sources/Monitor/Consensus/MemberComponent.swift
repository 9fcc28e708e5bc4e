import CephCluster
import CephEncoding
import MonitorStore
import NIOCore

/// A part of a ``QuorumMember`` with one job. It refers to the member without owning it, and so captures `member` in
/// every callback that it passes to the environment.
protocol MemberComponent {
    var member: QuorumMember { get }
}

extension MemberComponent {
    var environment: any ConsensusEnvironment { member.environment }
    var monmap: MonMap { member.monmap }
    var paxos: Paxos { member.paxos }
}

/// The facts and actions that the components share.
extension QuorumMember {
    package var isLeader: Bool { state == .leader }
    package var isPeon: Bool { state == .peon }
    package var isInQuorum: Bool { isLeader || isPeon }
    package var quorum: Set<Int> { quorumState.members }
    package var leader: Int { quorumState.leader }
    package var electionEpoch: UInt32 { elector.epoch }
    package var quorumNames: [String] { quorum.sorted().compactMap { monmap.name(ofRank: $0) } }

    /// The ranks of the other quorum members, in ascending order.
    var quorumPeers: [Int] {
        var ranks = quorum.sorted()
        if let own = ranks.firstIndex(of: rank) { ranks.remove(at: own) }
        return ranks
    }

    /// Whether an election or a bootstrap is waiting for the write in progress.
    package var isLeavingQuorum: Bool { prober.isBootstrapDue || elections.isElectionDue }
    /// The ranks that have announced that they do not vote, because their disks are slow.
    package var abstainingRanks: Set<Int> { slowPeers.away }
    /// The mode of the current quorum or, during an election, of the previous one.
    var mode: QuorumMode { quorumState.terms.mode }

    var offeredMode: QuorumMode {
        if program.isCephMon { return .leases }
        return tunables.shortLease > .zero && tunables.shortLease < tunables.lease
            ? .heartbeats : .confirmedReads
    }

    /// Leaves the current state and starts probing again, once no Paxos write is in progress.
    package func bootstrap() { prober.bootstrap() }

    /// Calls a new election once no Paxos write is in progress.
    package func startElection() { elections.start() }

    /// Handles one input to completion. Every callback from the environment goes through this method.
    func turn(_ body: () -> Void) { if state != .shutdown { delegate.turn(body) } }

    func notify(_ event: ConsensusEvent) { delegate.handle(event) }

    func clusterLog(_ priority: ClogType, _ text: String) { notify(.clusterLog(priority, text)) }

    /// Decodes a committed value into its store changes.
    func changes(of value: ByteBuffer) throws -> StoreTransaction {
        delegate.changes(in: try CephDecoder.decode(StoreTransaction.self, from: value))
    }
}
