import CephEncoding
import Consensus
import ConsensusTypes
import MonitorServices

/// A monitor's quorum, as its services see it.
struct MonitorQuorum: QuorumView {
    unowned let monitor: Monitor

    var state: MemberState { monitor.state }
    var rank: Int { monitor.rank }
    var members: Set<Int> { monitor.quorum }
    var leader: Int { monitor.leader }
    var epoch: UInt32 { monitor.electionEpoch }
    var terms: QuorumTerms { monitor.member.quorumState.terms }
    var since: Duration { monitor.quorumSince }
    var time: Duration { monitor.quorumTime }
    var agreedTime: UTime? { monitor.member.timeCheck.agreedTime }
}
