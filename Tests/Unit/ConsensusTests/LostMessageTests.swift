import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import ConsensusTypes
import NIOCore
import StoreModel
import Testing

@testable import Consensus

/// Each wait for a peer ends with a timeout of its own.
@Suite struct LostMessageTests {
    private func lose(_ op: MMonPaxos.Op, in network: TestNetwork) {
        network.loses = { ($0 as? MMonPaxos)?.op == op }
    }

    private func timeouts(of member: TestMember) -> [UInt64] {
        let counters = member.paxos.counters
        return [counters.collectTimeouts, counters.leaseAckTimeouts, counters.leaseTimeouts]
    }

    /// Member 2 has missed more versions than the log holds, and is about to return.
    private func outdated() throws -> TestNetwork {
        let network = try TestNetwork(options: [
            "paxos_min": "2", "paxos_trim_min": "1", "mon_sync_timeout": "20",
        ])
        network.isolated = [2]
        network.run(5)
        for number in 2...9 {
            network[0].propose("\(number)")
            network.run(0.1)
        }
        network.isolated = []
        return network
    }

    @Test func `a leader whose leases are not acknowledged calls an election`() throws {
        let network = try TestNetwork(cephMon: 2)
        let epoch = network[0].member.electionEpoch
        lose(.leaseAck, in: network)
        network.run(14)
        #expect(timeouts(of: network[0]) == [0, 1, 0])
        #expect(network[0].member.electionEpoch > epoch)
    }

    @Test(arguments: [MMonPaxos.Op.collect, .last])
    func `an unanswered recovery ends on both sides`(op: MMonPaxos.Op) throws {
        let network = try TestNetwork(cephMon: 2)
        lose(op, in: network)
        network[0].member.startElection()
        network.run(1)
        network.isolated = [0]
        network.run(9.5)
        #expect(network.members.map(timeouts) == [[1, 0, 0], [0, 0, 1], [0, 0, 1]])
        #expect(!network[0].member.isLeader)
    }

    @Test func `missed heartbeats count as the lease timeouts of each role`() throws {
        let network = try TestNetwork()
        network.isolated = [2]
        network.run(2)
        #expect(network.members.map(timeouts) == [[0, 1, 0], [0, 0, 0], [0, 0, 1]])
    }

    @Test func `a silent provider is shown, and given up after the sync timeout`() throws {
        let network = try outdated()
        let member = network[2].member
        network.loses = { ($0 as? MMonSync)?.op == .getChunk }
        network.run(15)
        try #require(member.state == .synchronizing)
        member.tick()
        #expect(network[2].lines.last?.contains("but nothing for") == true)
        var formatter = CephFormatter(.json)
        formatter.object("status") { member.dumpSync(to: &$0) }
        #expect(formatter.text.contains(#""sync_provider":"v2:127.0.0."#))
        // A new process would not copy from a peer that is behind the erased store.
        #expect(try network[2].memory.version(.syncFloor) == 1)
        #expect(member.sync.lastCommittedFloor == 1)
        network.loses = { _ in false }
        network.run(10)
        #expect(network.values[2] == "9")
        #expect(network[2].fullSyncs == 2)
        #expect(member.sync.lastCommittedFloor == 0)
    }

    @Test func `a copy starts again after an invalid chunk`() throws {
        let network = try outdated()
        var cookie: UInt64 = 0
        network.loses = { message in
            guard let message = message as? MMonSync, message.op == .getChunk else { return false }
            cookie = message.cookie
            return true
        }
        network.run(3)
        for sender in [0, 1] {
            network.send(
                MMonSync(op: .chunk, cookie: cookie, chunk: ByteBuffer(string: "x")), from: sender, to: 2)
        }
        network.run(0.1)
        #expect(network[2].fullSyncs == 2)
    }

    @Test func `a copy does not lower the number that its member has promised`() throws {
        let network = try outdated()
        var transaction = StoreTransaction()
        transaction.put(.acceptedPN, version: 9002)
        try network[2].memory.apply(transaction)
        network.run(10)
        #expect(network[2].member.isPeon)
        #expect(network[2].paxos.acceptedPN > 9002)
    }

    @Test(arguments: [(0, 0, true), (0, 41, false), (3, 0, false)] as [(Int, Double, Bool)])
    func `a provider forgets a copy that has paused too long, or that its log has overtaken`(
        commits: Int, pause: Double, isServed: Bool
    ) throws {
        let network = try outdated()
        network.isolated = [2]
        func ask(_ request: MMonSync) -> MMonSync? {
            network.messages(MMonSync.self, within: 0.01) { network.send(request, from: 1, to: 0) }.last
        }
        let cookies = [0, 1].compactMap { _ in ask(MMonSync(op: .getCookieFull))?.cookie }
        try #require(Set(cookies).count == 2)
        for number in 0..<commits * 2 {
            network[0].propose("\(number)")
            network.run(0.1)
        }
        network.run(pause)
        network[0].member.tick()
        #expect(ask(MMonSync(op: .getChunk, cookie: cookies[0]))?.op == (isServed ? .lastChunk : .noCookie))
    }

    @Test(arguments: [false, true]) func `a repair that no peer answers goes back to its store, if it can`(
        canGoBack: Bool
    ) throws {
        let network = try TestNetwork()
        network.isolated = [2]
        network[2].member.shutDown()
        let member = try network[2].reloaded()
        member.rebuildStore(advice: "", canGoBack: canGoBack)
        member.start {}
        network.run(4.5)
        #expect(network[2].storeChange == nil)
        network.run(1)
        #expect(network[2].storeChange == (canGoBack ? .abandoned : nil))
        member.shutDown()
    }

    @Test func `a member without a quorum says why every half minute, until it has one`() throws {
        let network = try TestNetwork()
        let prober = network[2].member.prober
        network.isolated = [2]
        network.run(10)
        network[2].lines = []
        for _ in 0..<2 { prober.recordWrongKey(at: network[2].member.addressesByRank[0]) }
        #expect(network[2].lines.count == 1)
        #expect(prober.faults == ["a": .wrongKey])
        network.run(62)
        #expect(network[2].lines.count { $0.hasPrefix("No quorum: 2 of 3") } == 2)
        network.isolated = []
        network.run(5)
        #expect(prober.results.isEmpty)
        #expect(prober.faults.isEmpty)
        #expect(prober.outsideQuorum.isEmpty)
    }
}
