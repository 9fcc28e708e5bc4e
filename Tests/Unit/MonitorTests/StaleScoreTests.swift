import CephCluster
import CephEncoding
import Testing

@testable import Consensus
@testable import Monitor

/// A monitor that misses a removal leaves a report under its old rank, on which ceph-mon 20.2 aborts.
@Suite struct StaleScoreTests {
    @Test(arguments: [false, true])
    func `the report of a removed rank is dropped only in a full quorum`(isOneDown: Bool) throws {
        let quorum = try SteppedQuorum(settings: [:])
        if isOneDown { quorum.isolated = 2 }
        try quorum.advance(seconds: 40)
        var stale = ConnectionTracker(rank: 3)
        stale.advance(toEpoch: 2)
        let elector = quorum.monitors[0].member.elector
        elector.noteContact(with: 1, scores: CephEncoder.encode(stale))
        #expect((elector.tracker.reports[3] != nil) == isOneDown)
    }
}
