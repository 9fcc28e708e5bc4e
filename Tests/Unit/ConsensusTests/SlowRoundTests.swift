import Testing

@testable import Consensus

@Suite struct SlowRoundTests {
    @Test(arguments: ["1", "0"], [0.45, 2])
    func `every member serves reads between slow rounds`(shortLease: String, writeTime: Double) throws {
        let network = try TestNetwork(options: ["mon_short_lease": shortLease])
        for member in network.members { member.writeTime = .seconds(writeTime) }
        var served: Set<Int> = []
        func read(at rank: Int) {
            if network.readable[rank] {
                served.insert(rank)
            } else {
                network[rank].paxos.waitForReadable { if $0 == .ready { read(at: rank) } }
            }
        }
        for step in 0..<32 {
            network[0].propose("\(step)")
            if step == 20 { for rank in 0..<3 { read(at: rank) } }
            network.run(writeTime / 2)
        }
        #expect(served == [0, 1, 2])
    }

    @Test func `beacon timeouts grow with slow rounds, and shrink again`() throws {
        let network = try TestNetwork()
        for member in network.members { member.writeTime = .seconds(2) }
        network[0].propose("two")
        network.run(5)
        #expect(network[0].paxos.requestDelay > .seconds(8))
        network.run(20)
        #expect(network[0].paxos.requestDelay == .zero)
    }
}
