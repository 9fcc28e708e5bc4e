import CephCluster
import ConsensusTypes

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
