import CephCluster
import CephEncoding
import ConsensusTypes
import NIOCore
import StoreModel

/// A part of a ``QuorumMember`` with one job. It refers to the member without owning it, and so captures `member` in
/// every callback that it passes to the environment.
///
/// A component that works closely with another gets it in its initializer. For a single fact or action, it asks the member.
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
    /// The cluster's release. A monmap that names none leaves the release at which this monitor already runs.
    package var release: CephRelease { monmap.release ?? tunables.options.release }
    package var program: MonitorProgram { environment.program }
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
    /// Whether this monitor only copies a peer's store, to replace its corrupt one.
    var isRebuilding: Bool { rebuild != nil }
    /// Whether the monmap lists this monitor, under its name or under a placeholder.
    var isInMonMap: Bool { ownEntry.rankInMonMap >= 0 }
    /// Whether no member has been silent for the shortest timeout.
    var areMembersResponsive: Bool { peers.areMembersResponsive }
    /// The mode of the current quorum or, during an election, of the previous one.
    var mode: QuorumMode { quorumState.terms.mode }

    /// The mode that this monitor offers with its vote.
    var offeredMode: QuorumMode {
        let hasShortLease = tunables.shortLease > .zero && tunables.shortLease < tunables.lease
        let mode = min(hasShortLease ? .heartbeats : .confirmedReads, program.bestMode)
        // Only a leader can lower the mode of its quorum below leases.
        return max(mode, .leases)
    }

    /// Whether the other `members` could go on without the monitor of this rank.
    func canSpare(_ rank: Int, of members: Set<Int>) -> Bool {
        let policy = PermitPolicy(
            majority: monmap.majority, disallowed: monmap.ranksThatMayNotLead, sites: delegate.sites)
        return policy.canSpare(rank, of: members)
    }

    /// Leaves the current state and starts probing again, once no Paxos write is in progress.
    package func bootstrap() { prober.bootstrap() }

    /// Calls a new election once no Paxos write is in progress.
    package func startElection() { elections.start() }

    /// Becomes the leader or a peon of the quorum that an election has formed.
    func finishElection(_ outcome: ElectionOutcome) { elections.finish(outcome) }

    /// Starts probing again after an election has timed out without a winner.
    func probeAfterFailedElection() { prober.electionTimedOut() }

    /// Records that a peer is running, and takes part in the quorum.
    func heard(from rank: Int) { peers.heard(from: rank) }

    /// Continues the work that has waited for the services to read a commit.
    func versionCommitted() { scrub.versionCommitted() }

    /// Handles one input to completion. Every callback from the environment goes through this method.
    func turn(_ body: () -> Void) { if state != .shutdown { delegate.turn(body) } }

    func notify(_ event: ConsensusEvent) { delegate.handle(event) }

    func clusterLog(_ priority: ClogType, _ text: String) { notify(.clusterLog(priority, text)) }

    /// Decodes a committed value into its store changes.
    func changes(of value: ByteBuffer) throws -> StoreTransaction {
        delegate.changes(in: try CephDecoder.decode(StoreTransaction.self, from: value))
    }
}
