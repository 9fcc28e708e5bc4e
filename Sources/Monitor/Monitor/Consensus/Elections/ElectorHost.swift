import CephEncoding
import CephTypes
import NIOCore

/// The part of a monitor that the ``Elector`` uses.
protocol ElectorHost: ConsensusHost {
    var monmap: MonMap { get }
    var encodedMonMap: ByteBuffer { get }
    var program: MonitorProgram { get }
    var featureRequirements: FeatureRequirements { get }
    var quorumMonFeatures: MonFeatures { get }
    /// The metadata that this monitor sends with its vote.
    var ownMetadata: DaemonMetadata { get }
    /// The command descriptions that a new leader sends to its peons.
    var encodedCommandDescriptions: ByteBuffer { get }
    /// The ranks that are probably down, whose votes are not worth waiting for.
    var suspectedRanks: Set<Int> { get }
    /// The ranks that have announced that they do not vote, because their disks are slow.
    var abstainingRanks: Set<Int> { get }

    /// Calls a new election once no Paxos write is in progress.
    func startElection()
    /// Leaves the current quorum, because the elector has entered a new epoch.
    func joinElection()
    func electionEnded(_ outcome: ElectionOutcome)
    /// Bootstraps again with a peer's newer monmap.
    func bootstrap(with map: MonMap)
}

/// The quorum that an election has formed.
struct ElectionOutcome {
    let leader: Int
    let quorum: Set<Int>
    let terms: QuorumTerms
    /// On the leader: the members' metadata from their votes, by rank.
    var metadata: [Int: DaemonMetadata] = [:]
    /// On the leader: the monotonic time until which a member of an earlier quorum that is not in this one may
    /// still hold a lease. An earlier commit would make that monitor's replies stale.
    var noCommitBefore = Duration.zero
}
