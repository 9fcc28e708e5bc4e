import CephEncoding
import CephMessages
import ConsensusTypes
import Testing

@testable import Consensus

@Suite struct PeerTests {
    @Test func `votes that miss Ceph's election timeout leave the quorum time to work`() throws {
        let network = try TestNetwork(options: ["mon_slow_disk_failover": "false"])
        network[2].writeTime = .seconds(5.2)
        network[0].member.startElection()
        network.run(12)
        #expect(network[0].member.isLeader && network[0].member.quorum == [0, 1])
        network[2].writeTime = .zero
        network.run(10)
        #expect(network[0].member.quorum == [0, 1, 2])
    }

    @Test func `a member that keeps refusing new connections causes an election only at first`() throws {
        let network = try TestNetwork()
        let leader = network[0].member
        network.rejected = [1]
        var epochs: Set<UInt32> = []
        for _ in 0..<15 {
            leader.peerReset(leader.addressesByRank[1])
            network.run(10)
            epochs.insert(leader.electionEpoch)
        }
        #expect(epochs.count == 1 && leader.quorum == [0, 1, 2])
    }

    @Test func `monitors that leave an election to the others still vote in it`() throws {
        let network = try TestNetwork(count: 5)
        network.isolated = [0, 2]
        for rank in [1, 3, 4] {
            for _ in 0..<2 { network[rank].member.prober.electionTimedOut() }
        }
        network.run(0.5)
        try #require(network[3].member.state == .probing)
        network[1].member.startElection()
        network.run(5.2)
        #expect(network[1].member.quorum == [1, 3, 4])
    }

    @Test func `a single delay is forgotten after a minute, and a repeated one later`() {
        var backoff = PeerBackoff()
        backoff.noteDelay(.seconds(3), wasGivenUp: true, at: .seconds(10))
        backoff.noteDelay(.milliseconds(5), wasGivenUp: false, at: .seconds(50))
        #expect([69, 71].map { backoff.allowance(at: .seconds($0)) } == [.seconds(6), .zero])
        backoff.noteDelay(.seconds(2), wasGivenUp: true, at: .seconds(100))
        #expect([339, 341].map { backoff.allowance(at: .seconds($0)) } == [.seconds(4), .zero])
    }

    @Test func `every peer message keeps its number on the wire`() {
        let time = Duration.milliseconds(1500)
        let messages: [Int32: PeerMessage] = [
            1: .syncTimeQuery, 2: .syncTime(time), 3: .away(syncTime: time), 4: .covered(syncTime: time),
            5: .permitRequest(.slowDisk, sent: time), 6: .permitRequest(.repair, sent: time),
            7: .permit(requestSent: time),
            8: .resigned, 9: .catchingUp, 15: .ping, 16: .pong, 11: .confirm(round: 1 << 40),
            12: .confirmed(round: 3),
            13: .confirmedByMajority(round: 4),
        ]
        for (number, message) in messages {
            let check = PeerCodec.encode(message, epoch: 8)
            #expect(check.epoch == 0 && check.latencies.keys == [number])
            #expect(PeerCodec.decode(check)?.message == message && PeerCodec.decode(check)?.epoch == 8)
        }
    }

    @Test(arguments: [Double.nan, .infinity, -1, 0.5])
    func `a confirmation without a valid round is dropped`(round: Double) {
        #expect(PeerCodec.decode(MTimeCheck2(latencies: [12: round])) == nil)
    }
}
