import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import ConsensusTypes
import NIOCore
import StoreModel
import Testing

@testable import Consensus

/// The `connectivity` strategy: how pings produce scores, and how scores decide elections.
@Suite struct ConnectivityElectionTests {
    private func makeScript(
        rank: Int, of count: Int = 5, options: [String: String] = [:],
        _ edit: (inout MonMap) -> Void = { _ in }
    ) throws -> ElectionScript {
        try ElectionScript(rank: rank, of: count, options: options) {
            $0.strategy = .connectivity
            edit(&$0)
        }
    }

    /// A tracker in which all monitors report the same score, in quarters, for each rank.
    private func scores(_ quarters: [Int], seenBy owner: Int) -> ConnectionTracker {
        let trackers = quarters.indices.map { reporter in
            var tracker = ConnectionTracker(rank: Int32(reporter), halfLife: 2)
            for (rank, score) in quarters.enumerated() {
                _ = tracker.reportDead(Int32(rank), seconds: 4)
                _ = tracker.reportAlive(Int32(rank), seconds: Double(score))
            }
            return tracker
        }
        return trackers.reduce(into: trackers[owner]) { $0.receive($1) }
    }

    // MARK: Elections

    @Test(arguments: [(1, 1, false), (1, 2, true), (3, 2, false), (3, 3, true)])
    func `the better score wins, and the lower rank breaks a tie`(sender: Int, score: Int, defers: Bool)
        throws
    {
        let script = try makeScript(rank: 2)
        script.elector.tracker = scores([0, score, 2, score, 0], seenBy: 2)
        script.becomeCandidate()
        // Scores that change during an election do not count.
        script.elector.tracker = scores([0, 0, defers ? 4 : 0, 0, 0], seenBy: 2)
        script.propose(from: sender)
        #expect(script.elector.favorite == (defers ? sender : nil))
        if !defers { #expect(script.takeElectionMessages() == ["propose 11 to \(sender)"]) }
    }

    @Test func `a later election uses the current scores, and an earlier one is not joined`() throws {
        let script = try makeScript(rank: 2)
        script.elector.tracker = scores([1, 1, 4, 1, 1], seenBy: 2)
        script.becomeCandidate()
        script.elector.tracker = scores([1, 1, 1, 4, 1], seenBy: 2)
        script.propose(from: 3, epoch: 13)
        script.propose(from: 3, epoch: 11)
        #expect(script.takeElectionMessages() == ["ack 13 to 3"])
        script.propose(from: 3, epoch: 13)
        #expect(script.takeElectionMessages() == ["ack 13 to 3"])
    }

    @Test(arguments: [(1, "", true), (3, "", false), (1, "b", false)])
    func `a candidate yields to the third proposal of a lower rank that may lead`(
        sender: Int, disallowed: String, yields: Bool
    ) throws {
        let script = try makeScript(rank: 2) { $0.disallowedLeaders = [disallowed] }
        script.elector.tracker = scores([1, 1, 4, 1, 1], seenBy: 2)
        script.becomeCandidate()
        for _ in 0..<2 { script.propose(from: sender) }
        #expect(script.elector.isCandidate)
        script.propose(from: sender)
        #expect(script.elector.favorite == (yields ? sender : nil))
    }

    @Test func `two monitors that may not lead neither compete nor vote for each other`() throws {
        let script = try makeScript(rank: 2) { $0.disallowedLeaders = ["c", "d"] }
        script.becomeCandidate()
        script.propose(from: 3, epoch: 13)
        script.run(ms: 1000)
        #expect(script.takeElectionMessages() == [])
        #expect(script.member.electionEpoch == 13)
    }

    /// The arguments state which scores favor rank 2 over rank 1: those at the start of the election, those of the
    /// candidate of rank 1, and the current ones.
    @Test(
        arguments: [
            (false, true, true, 1), (true, true, false, 2), (true, false, false, 1), (true, false, true, nil),
        ] as [(Bool, Bool, Bool, Int?)])
    func `a voter changes its favorite only if that candidate's scores agree`(
        atStart: Bool, ofFavorite: Bool, current: Bool, favorite: Int?
    ) throws {
        func tracker(_ favorsSecond: Bool) -> ConnectionTracker {
            scores([4, 2, favorsSecond ? 3 : 1, 0, 0], seenBy: 4)
        }
        let script = try makeScript(rank: 4)
        script.elector.tracker = tracker(atStart)
        script.becomeCandidate()
        script.propose(from: 1, scores: tracker(ofFavorite))
        script.elector.tracker = tracker(current)
        script.propose(from: 2)
        #expect(script.elector.favorite == favorite)
        #expect(script.elector.isCandidate == (favorite == nil))
    }

    @Test(arguments: [
        ([0, 2, 0, 1, 0], "0", false), ([0, 2, 0, 2, 0], "0", false), ([0, 2, 0, 3, 0], "1", true),
        ([0, 2, 0, 3, 0], "1.5", false),
    ])
    func `a peon follows an outsider's proposal only if its vote would change by the margin`(
        quarters: [Int], margin: String, joins: Bool
    ) throws {
        let script = try makeScript(rank: 2, options: ["mon_elector_ignore_propose_margin": margin])
        try script.follow(1, quorum: [0, 1, 2])
        script.elector.tracker = scores(quarters, seenBy: 2)
        script.propose(from: 4, epoch: 13)
        #expect(script.member.state == (joins ? .electing : .peon))
    }

    @Test func `a peon with Ceph's leases judges an outsider by the scores of the last election`() throws {
        let script = try makeScript(rank: 2)
        script.elector.tracker = scores([0, 4, 0, 0, 0], seenBy: 2)
        try script.follow(1, quorum: [0, 1, 2], mode: .leases)
        script.elector.tracker = scores([0, 0, 0, 4, 0], seenBy: 2)
        script.propose(from: 3, epoch: 13)
        #expect(script.member.isPeon)
    }

    @Test func `a proposal always counts if a member sends it, or if an election is running`() throws {
        let script = try makeScript(rank: 2)
        script.elector.tracker = scores([0, 4, 0, 1, 0], seenBy: 2)
        try script.follow(1, quorum: [0, 1, 2])
        script.propose(from: 0, epoch: 13)
        #expect(script.member.electionEpoch == 13)
        script.propose(from: 3, epoch: 15)
        #expect(script.member.electionEpoch == 15)
    }

    @Test func `a leader answers every outsider's proposal with an election`() throws {
        let script = try makeScript(rank: 0)
        script.elector.tracker = scores([4, 1, 1, 1, 1], seenBy: 0)
        try script.lead([1, 2])
        script.propose(from: 3, epoch: 3)
        #expect(script.member.electionEpoch == 13)
    }

    @Test(arguments: [(4, 0, false), (4, 2, true), (3, 0, true)])
    func `only the tiebreaker ignores the proposals of a failed site`(rank: Int, sender: Int, joins: Bool)
        throws
    {
        let script = try makeScript(rank: rank) {
            $0.stretchModeEnabled = true
            $0.tiebreakerMonitor = "e"
            $0.stretchMarkedDownMonitors = ["a", "b"]
        }
        script.becomeCandidate()
        script.propose(from: sender, epoch: 13)
        #expect((script.member.electionEpoch >= 13) == joins)
    }

    @Test func `only a proposal carries the scores from the start of the election`() throws {
        let script = try makeScript(rank: 2)
        script.becomeCandidate()
        let atStart = CephEncoder.encode(script.elector.tracker)
        script.elector.tracker = scores([1, 1, 1, 1, 1], seenBy: 2)
        #expect(script.elector.message(.propose).sharing == atStart)
        #expect(script.elector.message(.ack).sharing.readableBytes == 0)
    }

    @Test func `a member adopts the scores in an election message`() throws {
        let script = try makeScript(rank: 2, of: 3)
        script.becomeCandidate()
        var proposal = script.message(.propose, epoch: 11)
        proposal.scoring = CephEncoder.encode(scores([1, 3, 1], seenBy: 0))
        script.deliver(proposal, from: 0)
        #expect(script.elector.tracker.totalScore(of: 1).score == 0.75)
    }

    // MARK: Pings

    /// The peon of rank 1 in a quorum without rank 2. Each second of silence lowers a score by a thousandth.
    private func makePeon(storingEvery interval: Int = 10, features: MonFeatures = .supported) throws
        -> ElectionScript
    {
        let options = [
            "mon_con_tracker_score_halflife": "1000", "mon_con_tracker_persist_interval": "\(interval)",
        ]
        let script = try makeScript(rank: 1, of: 3, options: options)
        try script.follow(0, quorum: [0, 1], mode: .leases, features: features)
        return script
    }

    private func isAlive(_ rank: Int32, _ script: ElectionScript) -> Bool? {
        script.elector.tracker.reports[1]?.current[rank]
    }

    private func reply(toPingAt milliseconds: Int) -> MMonPing {
        MMonPing(op: .pingReply, stamp: UTime.zero.advanced(by: .milliseconds(milliseconds)))
    }

    @Test func `a monitor outside the quorum is pinged only after it has made contact`() throws {
        let script = try makePeon()
        script.run(ms: 1500)
        #expect(script.take(MMonPing.self).map(\.rank) == [0])
        script.deliver(MMonPing(op: .ping, stamp: UTime(seconds: 7)), from: 2)
        let replies = script.take(MMonPing.self).map(\.message)
        #expect(replies.map(\.op) == [.pingReply])
        #expect(replies.map(\.stamp) == [UTime(seconds: 7)])
        script.run(ms: 500)
        #expect(script.take(MMonPing.self).map(\.rank) == [0, 2])
    }

    @Test func `a quorum without the ping feature sends no pings`() throws {
        let script = try makePeon(features: .nautilus)
        script.run(ms: 1500)
        #expect(script.take(MMonPing.self).isEmpty)
    }

    @Test func `a ping starts the pings of a monitor that has no quorum`() throws {
        let script = try makeScript(rank: 1)
        script.deliver(MMonPing(op: .ping), from: 2)
        script.run(ms: 1000)
        #expect(script.take(MMonPing.self).map(\.message.op) == [.pingReply, .ping])
    }

    @Test func `pings end when the strategy changes`() throws {
        let script = try makePeon()
        var map = script.member.monmap
        map.strategy = .classic
        script.member.replaceMap(map)
        script.run(ms: 3000)
        #expect(script.take(MMonPing.self).isEmpty)
    }

    @Test func `a peer is dead once it has not replied for longer than the timeout, whatever it sends`()
        throws
    {
        let script = try makePeon()
        script.run(ms: 2000)
        #expect(isAlive(0, script) == nil)
        script.deliver(MMonPing(op: .ping), from: 0)
        script.run(ms: 2000)
        #expect(isAlive(0, script) == false)
        let score = try #require(script.elector.tracker.reports[1]?.history[0])
        #expect(abs(score - 0.996) < 0.0001)
    }

    @Test func `a reply restores the score for the time since the peer was last scored`() throws {
        let script = try makePeon()
        script.run(ms: 3500)
        let low = try #require(script.elector.tracker.reports[1]?.history[0])
        script.deliver(reply(toPingAt: 103_000), from: 0)
        script.deliver(reply(toPingAt: 103_500), from: 0)
        let score = try #require(script.elector.tracker.reports[1]?.history[0])
        #expect(abs(score - low - (1 - low) * 0.5 / 2000) < 1e-12)
        script.run(ms: 2000)
        #expect(isAlive(0, script) == true)
    }

    @Test(arguments: [(99_999, false), (100_000, true), (100_500, true), (100_501, false)])
    func `a reply counts unless its ping is from the future or precedes the last reply`(
        stamp: Int, counts: Bool
    ) throws {
        let script = try makePeon()
        script.run(ms: 500)
        script.deliver(reply(toPingAt: stamp), from: 0)
        #expect(isAlive(0, script) == (counts ? true : nil))
    }

    @Test(arguments: [false, true])
    func `scores are stored without a sync after the configured number of changes`(areAlive: Bool) throws {
        let script = try makePeon(storingEvery: 4)
        if areAlive {
            for _ in 0..<4 { script.deliver(reply(toPingAt: 100_000), from: 0) }
        } else {
            script.run(ms: 4000)
        }
        #expect(script.writes.map(\.isSynced) == [false])
        #expect(script.memory.value(of: .connectivityScores) == CephEncoder.encode(script.elector.tracker))
    }

    @Test func `scores are not stored again while their last write hangs`() throws {
        let script = try makePeon(storingEvery: 4)
        script.holdWrites()
        script.run(ms: 60_000)
        #expect(script.writes.count { $0.transaction.operations.description.contains("connectivity") } == 1)
    }

    // MARK: Agreement with ceph-mon

    /// ceph-mon counts these reports in every total.
    @Test func `the reports of ranks that the monmap lacks are kept`() throws {
        let script = try makePeon()
        let tracker = CephEncoder.encode(scores([1, 1, 1, 1, 1], seenBy: 0))
        script.deliver(MMonPing(op: .ping, tracker: tracker), from: 0)
        #expect(script.elector.tracker.reports.map(\.key) == [0, 1, 2, 3, 4])
    }

    enum MapSource: CaseIterable { case commit, election, probe }

    private func deliver(_ map: MonMap, by source: MapSource, to script: ElectionScript) {
        let encoded = CephEncoder.encode(map, level: map.encodingLevel)
        switch source {
        case .commit:
            _ = script.member.adopt(map)
        case .election:
            script.becomeCandidate()
            var proposal = script.message(.propose, epoch: 11)
            proposal.monMap = encoded
            script.deliver(proposal, from: 3)
        case .probe:
            var reply = MMonProbe(fsid: map.fsid, op: .reply, name: "d", hasEverJoined: true)
            reply.monMap = encoded
            script.deliver(reply, from: 3)
        }
    }

    @Test(arguments: MapSource.allCases, [1, 2] as [UInt32])
    func `a removal moves the reports of other monitors, and leaves their contents`(
        source: MapSource, epochs: UInt32
    ) throws {
        let script = try makeScript(rank: 2)
        script.member.markJoined()
        // A member without a log would wait for a store.
        var log = StoreTransaction()
        log.put(StorePrefix.paxos, 1, CephEncoder.encode(StoreTransaction()))
        log.put(.firstCommitted(StorePrefix.paxos), version: 1)
        log.put(.lastCommitted(StorePrefix.paxos), version: 1)
        try script.memory.apply(log)
        try script.member.paxos.load()
        let before = scores([0, 1, 2, 3, 4], seenBy: 2)
        script.elector.tracker = before
        var map = script.member.monmap
        map.remove("a")
        map.epoch += epochs
        deliver(map, by: source, to: script)
        let after = script.elector.tracker
        #expect(after.rank == 1)
        // A monitor that has skipped a map cannot know all removed ranks.
        let isForgotten = source == .probe && epochs > 1
        #expect(after.reports[0] == (isForgotten ? nil : before.reports[1]))
        #expect(after.reports[3] == (isForgotten ? nil : before.reports[4]))
        #expect(after.reports[1]?.history[0] == (isForgotten ? nil : before.reports[2]?.history[1]))
    }

    @Test func `a new order of ranks moves no report`() throws {
        let script = try makeScript(rank: 2)
        let before = scores([0, 1, 2, 3, 4], seenBy: 2)
        script.elector.tracker = before
        var map = script.member.monmap
        map.setRank(0, of: "b")
        map.epoch += 1
        _ = script.member.adopt(map)
        #expect(script.elector.tracker == before)
    }

    /// No later version settles the difference if the report is that of a dead monitor.
    @Test func `a monitor yields to a candidate that has other scores under the same versions`() throws {
        let script = try makeScript(rank: 1)
        script.elector.tracker = scores([1, 4, 1, 1, 1], seenBy: 1)
        script.becomeCandidate()
        var proposal = script.message(.propose, epoch: 13)
        proposal.scoring = CephEncoder.encode(scores([1, 1, 1, 4, 1], seenBy: 3))
        script.deliver(proposal, from: 3)
        #expect(script.elector.favorite == 3)
    }

    @Test func `new ranks move the scores, and void what was known about the old ranks`() throws {
        let script = try makeScript(rank: 2, of: 3)
        try script.follow(0, mode: .leases)
        script.elector.tracker = scores([1, 2, 3], seenBy: 2)
        script.member.peers.giveUp(on: 0, .silent)
        var map = script.member.monmap
        map.remove("a")
        map.epoch += 1
        script.member.replaceMap(map)
        #expect(script.elector.tracker.totalScore(of: 0).score == 0.5)
        #expect(script.member.peers.absence(of: 0) == nil)
        script.run(ms: 1000)
        #expect(script.take(MMonPing.self).isEmpty)
    }
}
