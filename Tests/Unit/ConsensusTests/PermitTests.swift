import ConsensusTypes
import Testing

@testable import Consensus

@Suite struct PermitTests {
    /// Lets the ranks ask at the same moment, and returns those that get a permit.
    private func holders(among ranks: [Int], of network: TestNetwork) -> [Int] {
        var holders: [Int] = []
        for rank in ranks { network[rank].member.permits.request(.slowDisk) { holders.append(rank) } }
        network.run(0.1)
        return holders
    }

    @Test(arguments: [(2, 0), (3, 1), (4, 1), (5, 2)])
    func `a majority stays if all members ask to leave`(count: Int, permits: Int) throws {
        #expect(holders(among: Array(0..<count), of: try TestNetwork(count: count)).count == permits)
    }

    @Test func `each site keeps a monitor`() throws {
        let network = try TestNetwork(count: 5)
        network.sites = [[0, 1], [2, 3]]
        #expect(holders(among: [2, 3, 1], of: network) == [2, 1])
    }

    @Test func `the only monitor that may lead stays`() {
        let policy = PermitPolicy(majority: 2, disallowed: [1, 2], sites: [])
        #expect((0..<3).map { policy.canSpare($0, of: [0, 1, 2]) } == [false, true, true])
    }

    @Test func `an unused permit expires`() throws {
        let network = try TestNetwork()
        #expect(holders(among: [1, 2], of: network) == [1])
        network.run(20)
        #expect(holders(among: [2], of: network) == [2])
    }

    @Test func `a repair waits for a quorum that can spare the monitor, and for disk space`() throws {
        let network = try TestNetwork()
        func attempt() -> StoreChange? {
            network.run(10)
            network[1].member.repair.plan(.partlyUnreadable)
            network.run(0.1)
            return network[1].storeChange
        }
        network.isolated = [2]
        #expect(attempt() == nil)
        (network.isolated, network[1].repairObstacle) = ([], .lasting("no space"))
        #expect(attempt() == nil)
        network[1].repairObstacle = nil
        #expect(attempt() == .partlyUnreadable)
    }

    @Test
    func `a diverged store that cannot be replaced serves no clients, unless its site has no other monitor`()
        throws
    {
        let network = try TestNetwork()
        network[1].repairObstacle = .lasting("no space")
        #expect(!network[1].member.isUnfitForClients)
        network[1].member.repair.plan(.diverged)
        network.run(10)
        #expect(network[1].member.isUnfitForClients && network[1].member.isInQuorum)
        network.sites = [[0], [1]]
        #expect(!network[1].member.isUnfitForClients)
    }

    @Test func `one monitor of a site keeps serving if all of the site's stores have diverged`() throws {
        let network = try TestNetwork(count: 5)
        network.sites = [[0, 1], [2, 3]]
        for rank in [2, 3] {
            network[rank].repairObstacle = .lasting("no space")
            network[rank].member.repair.plan(.diverged)
        }
        network.run(10)
        #expect([2, 3].map { network[$0].member.isUnfitForClients } == [false, true])
    }

    @Test(arguments: [StoreChange.partlyUnreadable, .diverged], [[:], ["mon_short_lease": "0"]])
    func `the leader's repair waits until its peons reach each other`(
        change: StoreChange, options: [String: String]
    ) throws {
        let network = try TestNetwork(options: options)
        network.cut = (from: 1, to: 2)
        network[0].member.repair.plan(change)
        network.run(0.1)
        #expect(network[0].storeChange == nil)
        network.cut = nil
        network[0].member.repair.tick()
        network.run(0.1)
        #expect(network[0].storeChange == change)
    }

    @Test func `a leader that waits for a successor does not block the permit of a peon`() throws {
        let network = try TestNetwork()
        network.cut = (from: 1, to: 2)
        network[0].member.repair.plan(.partlyUnreadable)
        #expect(holders(among: [2], of: network) == [2])
    }

    @Test func `one slow round on an idle cluster postpones a repair only for a minute`() throws {
        let network = try TestNetwork()
        func attempt(after seconds: Double) -> StoreChange? {
            network.run(seconds)
            network[1].member.repair.plan(.partlyUnreadable)
            network.run(0.1)
            return network[1].storeChange
        }
        network.run(10)
        let now = network[0].member.environment.monotonicTime
        network[0].member.paxos.pace.noteRound(from: now - .seconds(2), to: now)
        #expect(attempt(after: 10) == nil)
        #expect(attempt(after: 60) == .partlyUnreadable)
    }
}
