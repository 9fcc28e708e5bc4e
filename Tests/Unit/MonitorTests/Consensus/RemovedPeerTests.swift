import CephEncoding
import TestClusters
import Testing

@testable import Consensus
@testable import Monitor

@Suite struct RemovedPeerTests {
    /// A removed monitor that wakes up probes the others before it exits.
    @Test func `a quorum stops dialing a monitor that has probed it and is no member`() throws {
        let quorum = try SteppedQuorum(settings: [:])
        let member = quorum.monitors[0].member
        member.prober.addExtraPeer(try #require(EntityAddressVector("v2:127.0.0.9:3300/0")))
        try quorum.advance(seconds: 6)
        #expect(quorum.environments[0].dialedMonitors == Set(member.addressesByRank))
    }
}
