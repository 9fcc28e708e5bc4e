import MonitorSimulation
import TestSupport
import Testing

/// A short run of `monsim sites`.
@Suite(.tier(.slow)) struct SiteLossTests {
    @Test(arguments: 1...3 as ClosedRange<UInt64>)
    func `Writes go on without a site, and nothing is lost when it comes back`(seed: UInt64) throws {
        let simulation = try Simulation(SimulationPlan(seed: seed, monitors: 5, seconds: 60, kinds: []))
        let times = try simulation.loseSites(rounds: 1)
        #expect(simulation.violation == nil, "\(simulation.violation.map { "\($0)" } ?? "")")
        #expect(times.untilHealthy.count == 1)
    }
}
