import CephTypes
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
}
