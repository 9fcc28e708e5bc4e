import Testing

@testable import Consensus

@Suite struct SlowRoundTests {
    @Test(arguments: [nil, 2] as [Int?], [0.45, 2])
    func `every member serves reads between slow rounds`(cephMon: Int?, writeTime: Double) throws {
        let network = try TestNetwork(cephMon: cephMon)
        for member in network.members { member.writeTime = .seconds(writeTime) }
        var served: Set<Int> = []

        for step in 0..<32 {
            network[0].propose("\(step)")
            if step == 20 { for rank in 0..<3 { network[rank].read { served.insert(rank) } } }
            network.run(writeTime / 2)
        }
        #expect(served == [0, 1, 2])
    }

}
