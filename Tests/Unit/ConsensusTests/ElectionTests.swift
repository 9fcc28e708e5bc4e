import CephCluster
import CephEncoding
import Testing

@testable import Consensus

@Suite struct ElectionTests {
    @Test func `the lowest rank that may lead wins`() throws {
        #expect(try TestNetwork().members.map(\.member.leader) == [0, 0, 0])
        let network = try TestNetwork { ($0.strategy, $0.disallowedLeaders) = (.disallow, ["a"]) }
        #expect(network.members.map(\.member.leader) == [1, 1, 1])
    }

    @Test func `a majority elects a leader, and a minority does not`() throws {
        let network = try TestNetwork(count: 5)
        network.isolated = [0, 1]
        network.run(5)
        #expect(network.members.map(\.member.leader) == [-1, -1, 2, 2, 2])
        network.isolated = [0, 1, 2]
        network.run(30)
        #expect(network.members.allSatisfy { !$0.member.isInQuorum })
    }

    @Test func `nothing is committed while a leader behind a firewall may still serve reads`() throws {
        let network = try TestNetwork(cephMon: 2)
        network.reject(0)
        network.run(0.2)
        try #require(network[1].member.isLeader && network.readable[0])
        network[1].propose("two")
        for _ in 0..<530 {
            network.run(0.01)
            #expect(!network.readable[0] || !network.values.contains("two"))
        }
        #expect(network.values == ["one", "two", "two"])
    }

    @Test(arguments: [0, 2])
    func `a member that has resigned is replaced at once, although nothing refuses connections`(rank: Int)
        throws
    {
        let network = try TestNetwork()
        network[rank].member.resign()
        network.run(0.002)
        network.isolated = [rank]
        network.run(0.15)
        try #require(network.members.first { $0.member.isLeader }).propose("two")
        network.run(0.04)
        #expect(network.values[1] == "two")
    }

    @Test func `an election ends although the best candidates are always the last to propose`() throws {
        let network = try TestNetwork(count: 5, options: ["mon_short_lease": "0"])
        for rank in [0, 1] { network[rank].writeTime = .milliseconds(400) }
        network[4].member.startElection()
        network.run(10)
        #expect(network.members.map(\.member.leader) == [0, 0, 0, 0, 0])
        #expect(network[0].member.electionEpoch < 30)
    }

    @Test func `a ceph-mon leader behind a firewall is replaced only after Ceph's timeouts`() throws {
        let network = try TestNetwork(cephMon: 0)
        network.reject(0)
        network.run(14)
        #expect(!network[1].member.isLeader)
        network.run(4)
        #expect(network[1].member.isLeader)
    }
}
