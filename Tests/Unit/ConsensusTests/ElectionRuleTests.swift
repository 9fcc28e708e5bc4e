import CephCluster
import CephEncoding
import CephMessages
import Testing

@testable import Consensus
@testable import ConsensusTypes

/// How a member answers proposals, votes, victories and naks when ranks decide.
@Suite struct ElectionRuleTests {
    private static let byRank = [MonMap.ElectionStrategy.classic, .disallow]

    @Test(arguments: byRank)
    func `a candidate answers an old or a worse proposal only to a monitor that has not voted`(
        strategy: MonMap.ElectionStrategy
    ) throws {
        let script = try ElectionScript(rank: 1, of: 5) { $0.strategy = strategy }
        script.becomeCandidate()
        script.vote(from: 2)
        script.propose(from: 0, epoch: 9)
        script.propose(from: 2, epoch: 9)
        script.propose(from: 3)
        #expect(script.takeElectionMessages() == ["propose 11 to 0", "propose 11 to 3"])
        #expect(script.elector.voters.keys.sorted() == [1, 2])
    }

    @Test func `a candidate repeats its proposal twice for each rival and epoch`() throws {
        let script = try ElectionScript(rank: 0)
        script.becomeCandidate()
        for _ in 0..<4 { script.propose(from: 1) }
        #expect(script.takeElectionMessages() == ["propose 11 to 1", "propose 11 to 1"])
        script.propose(from: 2, epoch: 13)
        script.propose(from: 1, epoch: 15)
        #expect(script.takeElectionMessages() == ["propose 15 to 1", "propose 15 to 2", "propose 15 to 1"])
    }

    @Test func `a voter ignores old proposals, worse proposals and votes`() throws {
        let script = try ElectionScript(rank: 2, of: 5)
        script.becomeCandidate()
        script.propose(from: 0)
        script.propose(from: 1, epoch: 9)
        script.propose(from: 1)
        script.propose(from: 3)
        script.vote(from: 4)
        script.elector.declareVictory()
        #expect(script.takeElectionMessages() == ["ack 11 to 0"])
        #expect(script.elector.voters.isEmpty)
        #expect(script.member.state == .electing)
    }

    @Test(arguments: [(1, false), (2, true)])
    func `an old proposal ends a quorum only if its sender is no member`(sender: Int, ends: Bool) throws {
        let script = try ElectionScript(rank: 0)
        try script.lead([1])
        script.propose(from: sender, epoch: 3)
        #expect(script.takeElectionMessages() == (ends ? ["propose 13 to 1", "propose 13 to 2"] : []))
    }

    @Test func `a voter that learns of a better candidate does not vote twice in the epoch`() throws {
        let script = try ElectionScript(rank: 2)
        script.becomeCandidate()
        script.propose(from: 1)
        script.run(ms: 250)
        script.propose(from: 0)
        #expect(script.takeElectionMessages() == ["ack 11 to 1", "propose 13 to 0", "propose 13 to 1"])
        #expect(script.failures == [])
    }

    @Test func `a monitor that may not lead is neither followed nor awaited`() throws {
        let script = try ElectionScript(rank: 2) {
            $0.strategy = .disallow
            $0.disallowedLeaders = ["a"]
        }
        script.becomeCandidate()
        for _ in 0..<3 { script.propose(from: 0) }
        script.propose(from: 1)
        #expect(script.takeElectionMessages() == ["propose 11 to 0", "propose 11 to 0", "ack 11 to 1"])
    }

    @Test(arguments: [false, true])
    func `the tiebreaker and the monitors of a failed site never lead`(isStretched: Bool) throws {
        let script = try ElectionScript(rank: 0, of: 5) {
            $0.disallowedLeaders = ["b"]
            $0.stretchModeEnabled = isStretched
            $0.stretchMarkedDownMonitors = ["c"]
            $0.tiebreakerMonitor = "e"
        }
        #expect(script.elector.disallowed == [1, 2, 4])
    }

    @Test(
        arguments: [
            (.classic, "", 0, true), (.classic, "", 2, false), (.disallow, "", 0, true),
            (.disallow, "", 2, false), (.disallow, "a", 0, false), (.disallow, "b", 2, true),
            (.connectivity, "", 2, true), (.connectivity, "a", 0, false),
        ] as [(MonMap.ElectionStrategy, String, Int, Bool)])
    func `a victory counts only if its sender can have won`(
        strategy: MonMap.ElectionStrategy, disallowed: String, sender: Int, counts: Bool
    ) throws {
        let script = try ElectionScript(rank: 1) {
            $0.strategy = strategy
            $0.disallowedLeaders = [disallowed]
        }
        script.becomeCandidate()
        script.announceVictory(of: sender, quorum: [0, 1, 2])
        #expect(script.member.leader == (counts ? sender : -1))
        #expect(script.take(MMonElection.self).map(\.rank) == (counts ? [] : [0, 2]))
        #expect(script.elector.willTimeOut == !counts)
    }

    @Test func `a victory without this monitor makes it propose again`() throws {
        let script = try ElectionScript(rank: 1)
        script.becomeCandidate()
        script.announceVictory(of: 0, quorum: [0, 2])
        #expect(script.takeElectionMessages() == ["propose 13 to 0", "propose 13 to 2"])
    }

    @Test(
        arguments: [
            (2, 11, .heartbeats, 4999, true), (2, 11, .heartbeats, 5000, false),
            (1, 11, .heartbeats, 0, false),
            (2, 9, .heartbeats, 0, false), (2, 11, .confirmedReads, 0, false),
        ] as [(Int, UInt32, QuorumMode, Int, Bool)])
    func `a vote that has just missed a short election starts another`(
        sender: Int, epoch: UInt32, mode: QuorumMode, duration: Int, restarts: Bool
    ) throws {
        let script = try ElectionScript(rank: 0)
        script.becomeCandidate()
        script.deliver(.resigned, from: 2)
        script.suspend(ms: duration)
        script.vote(from: 1, mode: mode)
        try #require(script.member.isLeader)
        script.vote(from: sender, epoch: epoch)
        #expect(script.member.isLeader == !restarts)
    }

    @Test func `a peon ignores a vote of the past election`() throws {
        let script = try ElectionScript(rank: 1)
        try script.follow(0, quorum: [0, 1])
        script.vote(from: 2, epoch: 11)
        #expect(script.member.isPeon)
    }

    @Test(arguments: [MMonElection.Op.propose, .ack], ["nothing", "release", "monitor", "connection"])
    func `a peer takes part only with the release and all features of the monmap`(
        op: MMonElection.Op, lacking: String
    ) throws {
        let script = try ElectionScript(rank: 1) {
            $0.minMonRelease = .reef
            $0.persistentFeatures = .reef
        }
        script.becomeCandidate()
        var message = script.message(op, epoch: 11)
        message.monRelease = lacking == "release" ? .quincy : .reef
        if lacking == "monitor" { message.monFeatures = .quincy }
        script.deliver(message, from: 0, features: lacking == "connection" ? .serverPacific : .own)
        if op == .propose {
            #expect(script.takeElectionMessages() == [lacking == "nothing" ? "ack 11 to 0" : "nak 11 to 0"])
        } else {
            #expect(script.elector.voters.keys.sorted() == (lacking == "nothing" ? [0, 1] : [1]))
        }
    }

    @Test(arguments: [false, true], [false, true])
    func `a nak names the features that this monitor lacks`(ofMonitor: Bool, ofConnection: Bool) throws {
        let script = try ElectionScript(rank: 1)
        script.program = MonitorProgram.cephMon(.quincy)
        script.becomeCandidate()
        var nak = script.message(.nak, epoch: 11)
        nak.monRelease = .quincy
        nak.monFeatures = ofMonitor ? [.quincy, .squid] : .quincy
        nak.quorumFeatures = CephFeatures.all(of: ofConnection ? .squid : .quincy).rawValue
        script.deliver(nak, from: 0)
        let bits = CephFeatures.all(of: .squid).subtracting(.all(of: .quincy)).rawValue
        var needs = ofMonitor ? ["\(MonFeatures.squid)"] : []
        if ofConnection { needs.append("connection features \(bits)") }
        let reason = "this monitor is too old for the quorum, which needs \(needs.joined(separator: ", "))"
        #expect(script.failures == (needs.isEmpty ? [] : [reason + ": upgrade it"]))
    }

    @Test func `a proposal of another cluster, or from this monitor's own rank, is ignored`() throws {
        let script = try ElectionScript(rank: 1)
        try script.follow(0)
        var foreign = script.message(.propose, epoch: 13)
        foreign.fsid = CephUUID(high: 1, low: 2)
        script.deliver(foreign, from: 0)
        script.propose(from: 1, epoch: 13)
        #expect(script.member.isPeon)
    }

    @Test func `a monitor outside the monmap neither proposes nor votes`() throws {
        let script = try ElectionScript(rank: 3)
        script.member.startElection()
        #expect(script.member.state == .probing)
        script.member.joinElection()
        script.propose(from: 0)
        #expect(script.member.electionEpoch == 10)
    }

    @Test func `a message with a newer monmap makes the member probe instead of vote`() throws {
        let script = try ElectionScript(rank: 1)
        script.becomeCandidate()
        var map = script.member.monmap
        map.epoch = 2
        var proposal = script.message(.propose, epoch: 13)
        proposal.monMap = CephEncoder.encode(map, level: map.encodingLevel)
        script.deliver(proposal, from: 0)
        #expect(script.member.state == .probing)
        #expect(script.member.electionEpoch == 11)
        #expect(script.lines.first == "a peer has newer monmap epoch 2, bootstrapping with it")
    }

    @Test func `an epoch that would go back stops the monitor`() throws {
        let script = try ElectionScript(rank: 1)
        script.elector.advance(to: 9)
        #expect(script.failures.first?.hasPrefix("election epochs only grow, but 9 would follow 10") == true)
        #expect(script.member.electionEpoch == 10)
    }

    @Test func `a victory without a majority stops the monitor`() throws {
        let script = try ElectionScript(rank: 1)
        script.becomeCandidate()
        script.elector.declareVictory()
        #expect(script.failures.first?.hasPrefix("a leader has the votes of a majority, but 1 of 3") == true)
        #expect(script.takeElectionMessages() == [])
    }

    @Test(arguments: [false, true])
    func `a victory states the quorum's mode, unless the leader is a ceph-mon`(isCephMon: Bool) throws {
        let script = try ElectionScript(rank: 0, of: 2)
        script.program = isCephMon ? .cephMon(.newest) : .own
        script.becomeCandidate()
        var vote = script.message(.ack, epoch: 11)
        vote.monRelease = .reef
        vote.monFeatures = .supported(by: .reef)
        script.deliver(vote, from: 1, features: .all(of: .quincy))
        let victory = try #require(script.take(MMonElection.self).first).message
        let terms = script.member.quorumState.terms
        #expect(PeerCodec.mode(ofVictory: victory) == (isCephMon ? .foreignLeader : .leases))
        #expect(victory.monRelease == .reef)
        #expect(victory.monFeatures == .supported(by: .reef))
        #expect(victory.quorumFeatures == terms.features.rawValue)
        #expect(terms.features.isSubset(of: .all(of: .quincy)))
    }

    @Test func `calls for an election during a Paxos write start one election after it`() throws {
        let script = try ElectionScript(rank: 1)
        try script.follow(0)
        script.beginPaxosWrite()
        for _ in 0..<2 { script.member.startElection() }
        #expect(script.member.isPeon)
        #expect(script.member.isLeavingQuorum)
        script.finishWrites()
        #expect(script.clusterLog == ["mon.b calling monitor election"])
        #expect(script.member.elections.counts.called == 1)
        #expect(!script.member.isLeavingQuorum)
    }

    @Test(arguments: [false, true])
    func `a member that rebuilds its store, or has shut down, calls no election`(rebuilds: Bool) throws {
        let script = try ElectionScript(rank: 1)
        if rebuilds {
            script.member.rebuildStore(advice: "", canGoBack: false)
        } else {
            script.member.shutDown()
        }
        script.member.startElection()
        #expect(script.member.state == (rebuilds ? .probing : .shutdown))
    }

    @Test func `a member that exits the quorum sends no proposal, and calls no further election`() throws {
        let script = try ElectionScript(rank: 1)
        try script.follow(0)
        script.member.elections.exitQuorum()
        script.forget()
        script.member.startElection()
        script.propose(from: 0, epoch: 15)
        script.run(ms: 7000)
        #expect(script.takeElectionMessages() == [])
        #expect(script.lines == ["not starting new election -- not participating"])
        #expect(script.member.state == .electing)
    }

    @Test(
        arguments: [(0, .squid, .squid), (0, .quincy, .reef), (0, .reef, .reef), (1, .squid, .reef)]
            as [(UInt32, CephRelease, CephRelease)])
    func `only a new cluster takes a newer release from its first quorum`(
        mapEpoch: UInt32, limit: CephRelease, release: CephRelease
    ) throws {
        let script = try ElectionScript(rank: 0, of: 1, starts: false) {
            $0.epoch = mapEpoch
            $0.minMonRelease = .reef
        }
        script.releaseLimit = ReleaseLimit(of: MonitorProgram.cephMon(limit))
        script.member.start {}
        #expect(script.member.monmap.minMonRelease == release)
        #expect(script.eventNames.contains("monmapChanged") == (release != .reef))
    }

    @Test func `a new quorum ends the search for one, and learns a requested location`() throws {
        let script = try ElectionScript(rank: 1)
        let member = script.member
        member.ownEntry.listeningAddresses = member.addressesByRank[1]
        member.request(location: ["rack": "r1"])
        member.prober.record(.wrongKey, at: member.addressesByRank[2])
        member.sync.start(from: member.addressesByRank[2], full: false)
        script.deliver(MMonSync(op: .noCookie), from: 2)
        try #require(member.sync.refusals.count == 1)
        script.becomeCandidate()
        script.announceVictory(of: 0, quorum: [0, 1, 2])
        #expect(member.prober.results.isEmpty)
        #expect(member.sync.refusals.isEmpty)
        #expect(script.take(MMonJoin.self).map(\.message.crushLocation) == [["rack": "r1"]])
        #expect(script.lines.first == "mon.a is the leader, mons a,b,c in quorum, election epoch 12")
    }
}
