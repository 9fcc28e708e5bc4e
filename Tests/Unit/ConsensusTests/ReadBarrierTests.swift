import ConsensusTypes
import Testing

@testable import Consensus

@Suite struct ReadBarrierTests {
    @Test(arguments: [0, 1])
    func `a read takes one round trip to the nearest majority`(rank: Int) throws {
        let network = try TestNetwork(count: 5)
        network.latency = [2: .milliseconds(10), 3: .milliseconds(200), 4: .milliseconds(200)]
        var waits: [Duration] = []
        for _ in 0..<3 {
            let began = network.time
            network[rank].read { waits.append(network.time - began) }
            network.run(0.015)
        }
        network.run(0.1)
        #expect(waits == Array(repeating: .milliseconds(20), count: 3))
    }

    @Test func `a peon's read waits for the value that the peon has accepted`() throws {
        let network = try TestNetwork()
        network[2].writeTime = .milliseconds(50)
        network[0].propose("two")
        network.run(0.01)
        var seen: [String] = []
        network[1].read { seen.append(network.values[1]) }
        network.run(0.1)
        #expect(seen == ["two"])
    }

    @Test func `a quorum uses the lowest mode that a member offers`() throws {
        #expect(try TestNetwork()[1].member.mode == .heartbeats)
        #expect(try TestNetwork(options: ["mon_short_lease": "0"])[1].member.mode == .confirmedReads)
        #expect(try TestNetwork(cephMon: 2)[1].member.mode == .leases)
        #expect(try TestNetwork(cephMon: 0)[1].member.mode == .foreignLeader)
    }
}
