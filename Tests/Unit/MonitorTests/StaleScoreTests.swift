import CephCluster
import CephEncoding
import ConsensusTypes
import Testing

@testable import Consensus
@testable import Monitor

/// A monitor that misses a removal leaves a report under its old rank, on which ceph-mon 20.2 aborts.
@Suite struct StaleScoreTests {
    @Test(arguments: ["0", "1"], ["full", "one down", "with ceph-mon"])
    func `the report of a removed rank is dropped only in a full quorum without ceph-mon`(
        shortLease: String, kind: String
    ) throws {
        let quorum = try SteppedQuorum(settings: ["mon_short_lease": shortLease])
        if kind == "one down" { quorum.isolated = 2 }
        try quorum.advance(seconds: 40)
        let member = quorum.monitors[0].member
        if kind == "with ceph-mon" {
            var terms = member.quorumState.terms
            terms.mode = .leases
            member.enter(ElectionOutcome(leader: 0, quorum: member.quorum, terms: terms))
        }
        var stale = ConnectionTracker(rank: 3)
        stale.advance(toEpoch: 2)
        let elector = member.elector
        elector.noteContact(with: 1, scores: CephEncoder.encode(stale))
        #expect((elector.tracker.reports[3] == nil) == (kind == "full"))
    }
}
