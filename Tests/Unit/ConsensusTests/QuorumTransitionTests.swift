import CephCluster
import CephEncoding
import CephMessages
import ConsensusTypes
import Testing

@testable import Consensus

/// The work that ends, and the knowledge that remains, when a member's state or measurements change.
@Suite struct QuorumTransitionTests {
    @Test(arguments: [false, true])
    func `a leader that probes or elects has no quorum, no scrub and no recovered Paxos`(elects: Bool) throws
    {
        let network = try TestNetwork()
        let member = network[0].member
        try #require(member.scrub.start())
        if elects { member.startElection() } else { member.bootstrap() }
        network.isolated = [0]
        network.run(0.1)
        #expect(member.quorum.isEmpty)
        #expect(!member.scrub.isRunning)
        #expect(member.paxos.state == .recovering)
    }

    @Test func `an election ends the store sync and the round of probes`() throws {
        let script = try ElectionScript(rank: 0, options: ["mon_sync_timeout": "1"])
        script.member.sync.start(from: script.peer(1).addresses, full: false)
        script.becomeCandidate()
        script.run(ms: 1500)
        #expect(script.member.state == .electing)
        #expect(script.member.prober.outsideQuorum.isEmpty)
    }

    @Test func `heartbeats do not continue into a quorum with Ceph's leases`() throws {
        let script = try ElectionScript(rank: 1)
        try script.follow(0)
        try script.follow(0, mode: .leases)
        script.run(ms: 3000)
        #expect(script.member.isPeon)
    }

    @Test func `a member that restarts for a repair resigns, and ends the copies that it serves`() throws {
        let script = try ElectionScript(rank: 1)
        try script.follow(0)
        script.deliver(MMonSync(op: .getCookieFull), from: 2)
        try #require(script.member.sync.serving.serves(script.peer(2).addresses))
        script.member.exit(for: .diverged)
        #expect(script.takeRecipients(of: .resigned) == [0, 2])
        #expect(!script.member.sync.serving.serves(script.peer(2).addresses))
        #expect(!script.hasTimers)
    }

    @Test func `a monmap with the same addresses keeps what is known about the peers`() throws {
        let script = try ElectionScript(rank: 1)
        script.deliver(.resigned, from: 2)
        var map = script.member.monmap
        map.epoch += 1
        script.member.replaceMap(map)
        #expect(script.member.peers.absence(of: 2) == .resigned)
        #expect(script.member.encodedMonMap == CephEncoder.encode(map, level: map.encodingLevel))
    }

    @Test func `a leader that was slow before may be silent for twice that delay`() throws {
        let script = try ElectionScript(rank: 1)
        _ = script.member.peers.expect(0)
        script.run(ms: 1500)
        script.member.peers.heard(from: 0)
        try script.follow(0)
        script.run(ms: 3249)
        #expect(script.member.isPeon)
        script.run(ms: 1)
        #expect(script.member.state == .electing)
    }

    @Test func `a short slow phase does not delay a departure, which is then reported four times a second`()
        throws
    {
        let script = try ElectionScript(rank: 2)
        try script.follow(0)
        for (syncTime, checks) in [(125, 7), (2, 1), (125, 9)] {
            script.diskActivity.latestSync = .milliseconds(syncTime)
            for _ in 0..<checks {
                script.diskActivity.syncCount += 1
                script.deliver(.confirm(round: 0), from: 0)
                for rank in [0, 1] { script.deliver(.syncTime(.milliseconds(2)), from: rank) }
                script.run(ms: 250)
            }
        }
        script.deliver(.permit(requestSent: script.monotonicTime), from: 0)
        script.forget()
        script.run(ms: 1000)
        #expect(script.takeRecipients(of: .away(syncTime: .milliseconds(125))).count { $0 == 0 } == 4)
    }

    @Test func `a new round of clock checks keeps the skews, and moves a latency by a fifth`() throws {
        let script = try ElectionScript(rank: 0, of: 2, options: ["mon_timecheck_interval": "2"])
        try script.lead([1], mode: .leases)
        let timeCheck = script.member.timeCheck
        for delay in [500, 1000] {
            script.run(ms: delay)
            script.deliver(
                MTimeCheck2(op: .pong, epoch: 12, round: timeCheck.round, timestamp: script.now), from: 1)
            script.run(ms: 2000 - delay)
            #expect(timeCheck.skews.count == 2)
        }
        #expect(timeCheck.round == 5)
        #expect(abs(try #require(timeCheck.latencies[1]) - 0.6) < 1e-9)
    }
}
