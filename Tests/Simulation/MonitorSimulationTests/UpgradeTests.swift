import CephEncoding
import Monitor
import MonitorSimulation
import TestSupport
import Testing

@Suite(.tier(.slow)) struct UpgradeTests {
    @Test func `a cluster's release follows an upgrade, whichever program leads`() throws {
        var releases: Set<String> = []
        for seed: UInt64 in 1...12 {
            let plan = SimulationPlan(seed: seed, monitors: 3, seconds: 60, kinds: [.upgrade])
            let simulation = try Simulation(plan)
            let violation = simulation.runPlan()
            #expect(
                violation == nil, "`monsim replay \(seed) --seconds 60 --monitors 3 --faults upgrade --trace`"
            )
            releases.insert(simulation.release.name)
        }
        #expect(releases.count > 2, "\(releases)")
    }
}
