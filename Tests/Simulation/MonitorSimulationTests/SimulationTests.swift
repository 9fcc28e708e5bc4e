import Foundation
import Monitor
import MonitorSimulation
import Testing

@Suite struct SimulationTests {
    private static let allKinds = Set(PlannedFault.Kind.allCases)

    /// SIMULATION_SEEDS=A..B chooses other seeds.
    private static let seeds: ClosedRange<UInt64> = {
        let environment = ProcessInfo.processInfo.environment
        let numbers = (environment["SIMULATION_SEEDS"] ?? "").split(separator: ".").compactMap { UInt64($0) }
        if let first = numbers.first, let last = numbers.last, first <= last { return first...last }
        return 1...24
    }()

    /// Many together would keep other tests from running meanwhile.
    private static let groups = stride(from: seeds.lowerBound, through: seeds.upperBound, by: 8).map {
        $0...min($0 + 7, seeds.upperBound)
    }

    @Test(arguments: groups)
    func `no invariant breaks under faults`(_ seeds: ClosedRange<UInt64>) throws {
        print("simulation seeds \(seeds)")
        for seed in seeds {
            let plan = SimulationPlan(
                seed: seed, monitors: seed % 2 == 0 ? 5 : 3, seconds: 30,
                // Upgrades have seeds of their own below: an operator can lock a monitor out, and one in hundreds does.
                kinds: Self.allKinds.subtracting([.upgrade]))
            let violation = try Simulation(plan).runPlan()
            #expect(violation == nil, "seed \(seed), \(plan.monitors) monitors, 30 s, no upgrades")
        }
    }

    /// Each broke an invariant once; what was wrong was mended.
    @Test(arguments: [17, 763, 1450, 1690, 5972, 7302, 10868, 11058] as [UInt64])
    func `what once broke holds`(seed: UInt64) throws {
        let plan = SimulationPlan(
            seed: seed, monitors: seed % 2 == 0 ? 5 : 3, seconds: 120,
            kinds: Self.allKinds.subtracting([.upgrade]))
        let violation = try Simulation(plan).runPlan()
        #expect(violation == nil, "seed \(seed): `monsim replay \(seed) --trace`")
    }

    @Test func `a cluster follows the monitors of an upgrade, whatever program leads`() throws {
        var levels: Set<String> = []
        for seed: UInt64 in 1...12 {
            let plan = SimulationPlan(seed: seed, monitors: 3, seconds: 60, kinds: [.upgrade])
            let simulation = try Simulation(plan)
            let violation = simulation.runPlan()
            #expect(
                violation == nil, "`monsim replay \(seed) --seconds 60 --monitors 3 --faults upgrade --trace`"
            )
            levels.insert(simulation.level.name)
        }
        #expect(levels.count > 2, "\(levels)")
    }

    @Test func `the same seed gives the same trace`() throws {
        for seed: UInt64 in 1...4 {
            let plan = SimulationPlan(seed: seed, monitors: 3, seconds: 30, kinds: Self.allKinds)
            let traces = try (0..<2).map { _ in
                let simulation = try Simulation(plan)
                simulation.isTracing = true
                _ = simulation.runPlan()
                return simulation.traceLines(in: 0...1e9)
            }
            #expect(traces[0].count > 500)
            #expect(traces[0] == traces[1])
        }
    }

    @Test func `a lost leader is replaced within two seconds`() throws {
        let gaps = try (UInt64(1)...20).map {
            try Simulation.failover(seed: $0, monitors: 3, by: .death)
        }.sorted()
        #expect(gaps[10] <= 1)
        #expect(gaps[19] <= 2)
    }

    @Test(arguments: [MonitorLoss.cut, .hang], [false, true])
    func `writes go on within two seconds without a monitor that is silent`(
        by loss: MonitorLoss, ofPeon: Bool
    ) throws {
        for seed: UInt64 in 1...6 {
            let gap = try Simulation.failover(
                seed: seed, monitors: seed % 2 == 0 ? 5 : 3, by: loss, ofPeon: ofPeon)
            // It takes a lease to notice.
            #expect(gap > 0.7 && gap < 2, "seed \(seed): \(gap) s")
        }
    }

    @Test func `peons acknowledge a lease in each beat, and not after each commit`() throws {
        var plan = SimulationPlan(seed: 1, monitors: 3, seconds: 3)
        plan.thinkTime = 20_000_000
        let simulation = try Simulation(plan)
        simulation.isTracing = true
        #expect(simulation.runPlan() == nil)
        let lines = simulation.traceLines(in: 1...2)
        let commits = lines.count { $0.contains("paxos(commit") }
        let acknowledgements = lines.count { $0.contains("paxos(lease_ack") }
        // Two peons, and four beats in a second.
        #expect(commits > 40 && (6...12).contains(acknowledgements), "\(commits), \(acknowledgements)")
    }

    @Test func `nobody waits for long at any monitor while the leader commits without a pause`() throws {
        for seed: UInt64 in 1...2 {
            let wait = try Simulation.longestWait(seed: seed, monitors: 3, clients: 12)
            #expect(wait < 0.05, "seed \(seed): \(wait) s")
        }
    }
}
