import CephCluster
import CephEncoding
import ConsensusTypes

/// The quorum that the last election formed.
package struct QuorumState {
    /// The members' ranks; empty outside a quorum.
    private(set) var members: Set<Int> = []
    /// The leader's rank; -1 outside a quorum.
    private(set) var leader = -1
    /// The monotonic time at which the quorum was formed.
    package private(set) var since = Duration.zero
    /// The members' common features and release. They stay in effect until the next quorum is formed.
    package private(set) var terms = QuorumTerms(
        features: .all, monFeatures: .supported, release: .pacific, newestRelease: .newest)

    mutating func form(_ outcome: ElectionOutcome, at now: Duration) {
        members = outcome.quorum
        leader = outcome.leader
        terms = outcome.terms
        since = now
    }

    mutating func dissolve() {
        members = []
        leader = -1
    }
}
