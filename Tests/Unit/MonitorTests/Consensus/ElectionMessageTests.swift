import CephCluster
import CephEncoding
import CephMessages
import ConsensusTypes
import TestClusters
import Testing

@testable import CephCommands
@testable import Consensus
@testable import Monitor
@testable import MonitorServices

/// The conditions on election messages and pings without which ceph-mon crashes or miscounts.
@Suite struct ElectionMessageTests {
    private let quorum: SteppedQuorum

    init() throws {
        quorum = try SteppedQuorum(settings: [:])
        try quorum.run("mon set election_strategy", ["strategy": "connectivity"])
    }

    @Test func `every proposal of the connectivity strategy shares the candidate's scores`() throws {
        let proposals = quorum.peerMessages.compactMap { $0.message.body as? MMonElection }.filter {
            $0.op == .propose && $0.strategy == .connectivity
        }
        try #require(!proposals.isEmpty)
        for proposal in proposals {
            #expect(try CephDecoder.decode(ConnectionTracker.self, from: proposal.sharing).rank >= 0)
        }
    }

    @Test func `a peer that has missed a change of members is not pinged until it has the new monmap`() throws
    {
        func pinged() throws -> Set<Int> {
            quorum.peerMessages = []
            try quorum.advance(seconds: 15)
            return Set(quorum.peerMessages.filter { $0.message.body is MMonPing && $0.from != 2 }.map(\.to))
        }
        quorum.isolated = 2
        try quorum.advance(seconds: 15)
        try quorum.run("mon set-rank", ["name": "b", "rank": .int(0)])
        #expect(try pinged() == [0, 1])
        quorum.isolated = nil
        #expect(try pinged() == [0, 1, 2])
    }

    /// After a change of the disallowed leaders, ceph-mon proposes in two epochs at once.
    @Test(arguments: ["disallow", "connectivity"], [false, true])
    func `an election times out even if a monitor hears of no candidate that may lead`(
        strategy: String, isWritingEpoch: Bool
    ) throws {
        try quorum.run("mon set election_strategy", ["strategy": .string(strategy)])
        for name in ["a", "c"] { try quorum.run("mon add disallowed_leader", ["name": .string(name)]) }
        let monitor = quorum.monitors[0]
        var proposal = quorum.monitors[2].member.elector.message(.propose)
        proposal.epoch += 3
        quorum.isolated = 0
        if isWritingEpoch { monitor.turn { monitor.member.startElection() } }
        monitor.receive(MessageEnvelope(proposal), on: ConnectionID(2))
        try quorum.advance(seconds: 4)
        try #require(monitor.state == .electing && quorum.monitors[1].quorum == [1, 2])
        quorum.isolated = nil
        try quorum.advance(seconds: 4)
        #expect(monitor.quorum == [0, 1, 2])
    }

    @Test func `the scores forget a removed monitor of the highest rank`() throws {
        try #require(quorum.monitors[0].member.elector.tracker.reports.count == 3)
        try quorum.run("mon rm", ["name": "c"])
        for monitor in quorum.monitors.prefix(2) {
            #expect(monitor.member.elector.tracker.totalScore(of: 2).liveCount == 0)
        }
    }
}
