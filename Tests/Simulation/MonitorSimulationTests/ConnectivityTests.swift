import Monitor
import TestSupport
import Testing

@testable import MonitorSimulation

/// Elections with the `connectivity` strategy, which missed heartbeats start before the scores reflect a fault.
@Suite(.tier(.slow)) struct ConnectivityTests {
    /// Starts five monitors, and cuts the links between the two groups at a moment that depends on the seed.
    private func cluster(seed: UInt64, cutting one: [Int], from other: [Int]) throws -> Simulation {
        var plan = SimulationPlan(seed: seed, monitors: 5, seconds: 60)
        plan.electsByConnectivity = true
        let simulation = try Simulation(plan)
        simulation.startAll()
        simulation.run(seconds: 15 + Double(seed) * 0.37)
        try #require(simulation.hasFullQuorum)
        for first in one {
            for second in other {
                simulation.network.block(first, second)
                simulation.network.block(second, first)
            }
        }
        return simulation
    }

    private func longestCommitGap(in simulation: Simulation, seconds: Int) -> Double {
        var longest: Int64 = 0
        simulation.run(seconds: Double(seconds)) {
            longest = max(longest, simulation.now - simulation.checker.lastCommitTime)
            return false
        }
        return Double(longest) / 1e9
    }

    @Test(arguments: 1...Tier.count(UInt64(2), long: 6))
    func `writes pause for less than four seconds when the sites lose each other`(seed: UInt64) throws {
        let simulation = try cluster(seed: seed, cutting: [0, 1], from: [2, 3])
        let gap = longestCommitGap(in: simulation, seconds: 15)
        #expect(gap > 0.7 && gap < 4, "\(gap) s: \(simulation.stateText)")
        // The site that lost keeps proposing to the tiebreaker.
        let epoch = simulation.hosts[4].process?.monitor.electionEpoch
        simulation.run(seconds: 30)
        #expect(simulation.hosts[4].process?.monitor.electionEpoch == epoch)
        #expect(simulation.violation == nil)
    }

    @Test(arguments: [[1], [2, 3], [1, 2, 3]], 1...Tier.count(UInt64(1), long: 2))
    func `a monitor that reaches all others takes over from a leader that does not`(
        unreachable: [Int], seed: UInt64
    ) throws {
        let simulation = try cluster(seed: seed, cutting: [0], from: unreachable)
        simulation.run(seconds: 20)
        #expect(simulation.hasFullQuorum, "\(simulation.stateText)")
        #expect(longestCommitGap(in: simulation, seconds: 20) < 0.7)
        #expect(simulation.violation == nil)
    }
}
