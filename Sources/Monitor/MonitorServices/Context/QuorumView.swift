import CephCluster
import CephEncoding
import ConsensusTypes

/// The result of the last election, read-only.
package protocol QuorumView {
    var state: MemberState { get }
    var rank: Int { get }
    var members: Set<Int> { get }
    var leader: Int { get }
    var epoch: UInt32 { get }
    var terms: QuorumTerms { get }
    /// The monotonic time at which the quorum was formed.
    var since: Duration { get }
    /// The time that this monitor has spent running in a quorum.
    var time: Duration { get }
    /// On the leader: the time of day on which a majority agrees, or else its own; nil until the clocks are compared.
    var agreedTime: UTime? { get }
}

extension QuorumView {
    var isLeader: Bool { state == .leader }
    var isPeon: Bool { state == .peon }
    var isFormed: Bool { isLeader || isPeon }

    func names(in monmap: MonMap) -> [String] { members.sorted().compactMap(monmap.name(ofRank:)) }
}
