import CephEncoding
import CephMessages
import NIOCore
import Testing

@testable import Consensus
@testable import ConsensusTypes

/// When a member stops waiting for a peer, and what it learns from a wrong decision.
@Suite struct PeerWatchTests {
    /// The first three monitors in a quorum, seen by the leader or by the peon of rank 1.
    private func makeMember(isLeader: Bool, options: [String: String] = [:]) throws -> ElectionScript {
        let script = try ElectionScript(rank: isLeader ? 0 : 1, options: options)
        if isLeader { try script.lead([1, 2]) } else { try script.follow(0) }
        return script
    }

    /// How long the member would now wait for a peer.
    private func allowance(for rank: Int, _ script: ElectionScript) -> Duration {
        script.member.peers.expect(rank) - script.monotonicTime
    }

    @Test(arguments: [true, false])
    func `a second of silence ends the quorum, and is counted and logged`(isLeader: Bool) throws {
        let script = try makeMember(isLeader: isLeader)
        script.run(ms: 1249)
        #expect(script.member.isInQuorum)
        // A peon sends its first heartbeat only when the leader's is overdue.
        #expect(script.takeRecipients(of: .confirm(round: 0)).count == (isLeader ? 8 : 3))
        script.run(ms: 1)
        let counters = script.member.paxos.counters
        #expect(script.member.state == .electing)
        #expect([counters.leaseAckTimeouts, counters.leaseTimeouts] == (isLeader ? [1, 0] : [0, 1]))
        #expect(script.member.peers.absence(of: isLeader ? 1 : 0) == .silent)
        #expect(script.lines == ["no heartbeat from rank \(isLeader ? "1,2" : "0"), calling new election"])
    }

    @Test(arguments: [(125, false), (126, true)])
    func `a silence is rounded to the nearest heartbeat`(awaitedFrom: Int, stays: Bool) throws {
        let script = try makeMember(isLeader: false)
        script.run(ms: awaitedFrom)
        _ = script.member.peers.expect(0)
        script.run(ms: 1000 - awaitedFrom)
        #expect(script.member.isPeon == stays)
    }

    @Test(arguments: [PeerMessage.confirm(round: 0), .confirmed(round: 0)], [12, 10] as [UInt32])
    func `only heartbeats of the current epoch keep a quorum alive`(message: PeerMessage, epoch: UInt32)
        throws
    {
        let script = try makeMember(isLeader: false)
        for _ in 0..<4 {
            script.run(ms: 500)
            script.deliver(message, from: 0, epoch: epoch)
        }
        #expect(script.member.isPeon == (epoch == 12))
    }

    @Test func `the time for which a member was suspended does not count against its peers`() throws {
        let script = try makeMember(isLeader: false)
        script.run(ms: 500)
        script.suspend(ms: 5000)
        script.run(ms: 499)
        #expect(script.member.isPeon)
        script.run(ms: 1)
        #expect(script.member.state == .electing)
    }

    @Test func `a silence begins again after a stall of the member's own disk`() throws {
        let script = try makeMember(isLeader: false)
        script.run(ms: 500)
        script.beginPaxosWrite()
        script.diskActivity.currentWrite = .milliseconds(100)
        script.run(ms: 3000)
        script.diskActivity.currentWrite = .zero
        script.finishWrites()
        script.run(ms: 1249)
        #expect(script.member.isPeon)
        script.run(ms: 1)
        #expect(script.member.state == .electing)
    }

    @Test func `a member that is leaving its quorum neither sends nor answers heartbeats`() throws {
        let script = try makeMember(isLeader: true)
        script.beginPaxosWrite()
        script.member.startElection()
        script.run(ms: 2000)
        script.member.peers.giveUp(on: 1, .silent)
        script.deliver(.confirm(round: 0), from: 1, epoch: 10)
        #expect(script.member.peers.absence(of: 1) == .silent)
        script.deliver(.confirm(round: 0), from: 1)
        script.deliver(.ping, from: 1)
        #expect(script.sent.isEmpty)
        #expect(script.member.peers.absence(of: 1) == nil)
        #expect(script.member.peers.absence(of: 2) == nil)
    }

    @Test func `a monitor outside the quorum gets no reply to its heartbeats and pings`() throws {
        let script = try ElectionScript(rank: 0)
        try script.lead([1])
        script.deliver(.confirm(round: 0), from: 2)
        script.deliver(.ping, from: 2)
        #expect(script.sent.isEmpty)
        #expect(script.member.peers.absence(of: 2) == .resigned)
    }

    @Test func `a new quorum clears what was held against its members`() throws {
        let script = try ElectionScript(rank: 1)
        script.member.peers.giveUp(on: 2, .late)
        try script.follow(0)
        #expect(script.member.peers.absence(of: 2) == nil)
    }

    @Test(arguments: [(1000, true), (1001, false)])
    func `members are responsive until one is overdue for longer than the timeout`(
        silence: Int, areResponsive: Bool
    ) throws {
        let script = try makeMember(isLeader: true)
        _ = script.member.peers.expect(2)
        script.suspend(ms: silence)
        #expect(script.member.peers.areMembersResponsive == areResponsive)
    }

    @Test(arguments: [(14_999, 29_998), (15_000, 0)])
    func `a delay is learned only if Ceph's timeouts would have tolerated it`(delay: Int, learned: Int) throws
    {
        let script = try ElectionScript(rank: 0)
        _ = script.member.peers.expect(1)
        script.suspend(ms: delay)
        script.member.peers.heard(from: 1)
        #expect(allowance(for: 1, script) == .milliseconds(learned))
    }

    @Test(arguments: ["silent", "late", "resigned", "awaited"])
    func `a repeated delay is remembered longer only if the member had given up`(state: String) throws {
        let script = try ElectionScript(rank: 0)
        let reasons: [String: PeerWatch.Absence] = ["silent": .silent, "late": .late, "resigned": .resigned]
        for _ in 0..<2 {
            _ = script.member.peers.expect(1)
            script.suspend(ms: 2000)
            if let reason = reasons[state] { script.member.peers.giveUp(on: 1, reason) }
            script.member.peers.heard(from: 1)
        }
        script.suspend(ms: 60_000)
        #expect(allowance(for: 1, script) == .seconds(state == "silent" || state == "late" ? 4 : 0))
    }

    @Test(arguments: [true, false])
    func `a probe ends a peer's absence, and counts as a delay only after a silence`(wasSilent: Bool) throws {
        let script = try makeMember(isLeader: true)
        let peers = script.member.peers
        _ = peers.expect(1)
        script.suspend(ms: 2000)
        peers.heardProbe(from: 1)
        #expect(allowance(for: 1, script) == .seconds(-2))
        peers.giveUp(on: 1, wasSilent ? .silent : .late)
        peers.heardProbe(from: 1)
        #expect(peers.absence(of: 1) == nil)
        #expect(allowance(for: 1, script) == .seconds(wasSilent ? 4 : 0))
    }

    @Test(arguments: [PeerReachability.connected, .unknown, .refused])
    func `a broken connection ends the quorum only if a new one is refused`(result: PeerReachability) throws {
        let script = try makeMember(isLeader: true)
        script.reachability = result
        script.resetConnection(to: 1)
        #expect(script.member.isLeader == (result != .refused))
        #expect(
            script.lines == (result == .refused ? ["rank 1 refuses connections, calling new election"] : []))
    }

    @Test func `a peon stays in its quorum when another peon stops`() throws {
        let script = try makeMember(isLeader: false)
        script.resetConnection(to: 1)
        script.resetConnection(to: 2)
        #expect(script.member.isPeon)
        #expect([1, 2].map(script.member.peers.absence) == [nil, .refused])
        script.deliver(.resigned, from: 2)
        script.resetConnection(to: 2)
        #expect(script.member.peers.absence(of: 2) == .resigned)
        script.deliver(.resigned, from: 0)
        #expect(script.lines == ["rank 0 has left, calling new election"])
    }

    @Test func `a repeated resignation does not prolong an election`() throws {
        let script = try ElectionScript(rank: 0, of: 5)
        script.becomeCandidate()
        for rank in [1, 2] { script.vote(from: rank) }
        for _ in 0..<2 {
            script.deliver(.resigned, from: 3)
            script.run(ms: 125)
        }
        #expect(script.member.quorum == [0, 1, 2])
    }

    @Test func `a peon repeats a lost confirmation of its reads at the next heartbeat`() throws {
        let network = try TestNetwork()
        var isServed = false
        network.isolated = [1]
        network[1].read { isServed = true }
        network.run(0.001)
        network.isolated = []
        network.run(0.26)
        #expect(isServed)
    }

    @Test func `no connection is tried to an unknown address, or after a shutdown`() throws {
        let script = try makeMember(isLeader: true)
        script.member.peerReset(try ElectionScript.addresses(ofHost: 9))
        script.member.shutDown()
        script.resetConnection(to: 1)
        #expect(script.connectionAttempts == 0)
    }

    @Test func `without fast failover only a monitor outside the quorum is given up early`() throws {
        let script = try ElectionScript(rank: 1, options: ["mon_fast_failover": "false"])
        try script.follow(0, quorum: [0, 1])
        script.resetConnection(to: 0)
        for rank in [0, 2] { script.deliver(.resigned, from: rank) }
        #expect(script.connectionAttempts == 0)
        #expect([0, 2].map(script.member.peers.absence) == [nil, .resigned])
    }

    @Test func `under a ceph-mon leader a refusal counts for every monitor but that leader`() throws {
        let script = try ElectionScript(rank: 1)
        try script.follow(0, mode: .foreignLeader)
        for rank in [0, 2] { script.resetConnection(to: rank) }
        #expect([0, 2].map(script.member.peers.absence) == [nil, .refused])
    }

    @Test(arguments: [true, false])
    func `further refusals prolong the distrust only while the peer is in the quorum`(isMember: Bool) throws {
        // The long lease keeps the quorum alive without messages.
        let script = try ElectionScript(rank: 1, options: ["mon_lease": "100"])
        try script.follow(0, quorum: isMember ? [0, 1, 2] : [0, 1], mode: .leases)
        script.resetConnection(to: 2)
        script.member.peers.heard(from: 2)
        for _ in 0..<2 {
            script.suspend(ms: 40_000)
            script.resetConnection(to: 2)
        }
        #expect(script.member.peers.absence(of: 2) == (isMember ? nil : .refused))
    }

    @Test(arguments: [(1, MemberState.probing), (2, .synchronizing)])
    func `a store sync restarts when its provider refuses connections`(rank: Int, state: MemberState) throws {
        let script = try ElectionScript(rank: 0)
        script.member.sync.start(from: script.member.addressesByRank[1], full: false)
        script.resetConnection(to: rank)
        #expect(script.member.state == state)
        #expect(script.lines.contains("the sync provider is down; restarting the sync") == (rank == 1))
    }

    @Test(arguments: [(1000, 0), (1001, 4)])
    func `a delay of more than a quarter of the allowance renews it`(delay: Int, seconds: Int) {
        var backoff = PeerBackoff()
        backoff.noteDelay(.seconds(2), wasGivenUp: false, at: .zero)
        backoff.noteDelay(.milliseconds(delay), wasGivenUp: false, at: .seconds(30))
        #expect(backoff.allowance(at: .seconds(60)) == .seconds(seconds))
    }

    @Test func `false alarms are remembered for an hour at most, and forgotten after a day`() {
        var backoff = PeerBackoff()
        for _ in 0..<5 { backoff.noteFalseRefusal(at: .zero) }
        #expect([3599, 3600].map { backoff.trustsRefusal(at: .seconds($0)) } == [false, true])
        backoff.noteFalseRefusal(at: .seconds(86400))
        backoff.prolongDistrust(at: .seconds(86460))
        #expect(backoff.trustsRefusal(at: .seconds(86460)))
    }

    @Test func `only a time check of epoch 0 with a valid argument is a peer message`() {
        #expect(MTimeCheck2(epoch: 0, latencies: [2: 0]).peerMessageName == "syncTime")
        #expect(MTimeCheck2(epoch: 2, latencies: [2: 0]).peerMessageName == nil)
        #expect(MTimeCheck2(epoch: 0, latencies: [2: -1]).peerMessageName == nil)
    }

    @Test func `a vote offers a mode only with a single byte, and never less than leases`() {
        var vote = MMonElection(op: .ack)
        var modes: [QuorumMode] = []
        for bytes in [[3], [0], [9], [3, 3]] as [[UInt8]] {
            vote.sharing.clear()
            vote.sharing.writeBytes(bytes)
            modes.append(PeerCodec.terms(ofVote: vote).mode)
        }
        #expect(modes == [.heartbeats, .leases, .leases, .leases])
    }
}
