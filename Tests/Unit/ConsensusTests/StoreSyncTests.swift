import Testing

@testable import Consensus

@Suite struct StoreSyncTests {
    @Test(arguments: [(15, 0), (40, 1)])
    func `a returning member copies the whole store only if the log has been trimmed`(
        missed: Int, fullSyncs: Int
    ) throws {
        let network = try TestNetwork(options: ["paxos_min": "20", "paxos_trim_min": "2"])
        // A member at version 1 would copy the store, because probe replies do not offer that version.
        network[0].propose("second")
        network.run(0.1)
        network.isolated = [2]
        network.run(10)
        for number in 1...missed {
            network[0].propose("\(number)")
            network.run(0.1)
        }
        network.isolated = []
        network.run(10)
        #expect(network[2].fullSyncs == fullSyncs && network[2].member.isPeon)
        #expect(network.values[2] == "\(missed)")
    }

    @Test func `a member with a slower disk joins a quorum that commits without a pause`() throws {
        let network = try TestNetwork()
        network.isolated = [2]
        network.run(10)
        network[2].writeTime = .milliseconds(80)
        for step in 0..<2000 where !network[2].member.isPeon {
            if step == 100 { network.isolated = [] }
            if network[0].member.isLeader { network[0].propose("\(step)") }
            network.run(0.005)
        }
        #expect(network[2].member.isPeon)
    }
}
