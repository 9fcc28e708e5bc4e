import Foundation
import Monitor
import MonitorSimulation
import TestSupport
import Testing

@Suite struct SimulationTests {
    private static let allKinds = Set(PlannedFault.Kind.allCases)

    private static let recordedSeeds: ClosedRange<UInt64> = 1...24
    private static let seeds: ClosedRange<UInt64> = Tier.seed...Tier.seed + Tier.count(23, long: 999)

    /// The seeds run in small groups, so that other tests can run in between.
    private static let groups = stride(from: seeds.lowerBound, through: seeds.upperBound, by: 8).map {
        $0...min($0 + 7, seeds.upperBound)
    }

    @Test(arguments: groups)
    func `no invariant breaks under faults`(_ seeds: ClosedRange<UInt64>) throws {
        print("simulation seeds \(seeds)")
        for seed in seeds {
            let plan = SimulationPlan(
                seed: seed, monitors: seed % 2 == 0 ? 5 : 3, seconds: 30,
                // UpgradeTests has the upgrades, because one run in hundreds locks out an old monitor.
                kinds: Self.allKinds.subtracting([.upgrade]))
            if Self.recordedSeeds.contains(seed) {
                try RecordedRuns.check("faults", plan)
            } else {
                let violation = try Simulation(plan).runPlan()
                #expect(violation == nil, "seed \(seed), \(plan.monitors) monitors, 30 s, no upgrades")
            }
        }
    }

    @Test(arguments: UInt64(1)...3)
    func `failover and self-repair cause no outage under correlated faults`(seed: UInt64) throws {
        let plan = SimulationPlan(correlatedSeed: seed, monitors: seed % 2 == 0 ? 5 : 3, clients: 1)
        try RecordedRuns.check("correlated", plan)
    }

    @Test(arguments: [
        (910_000_504, 3, false), (960_001_904, 3, false), (970_000_002, 5, true), (970_000_608, 5, true),
        (1_500_037_526, 5, false),
        (1_100_030_505, 3, true), (1_200_001_539, 5, false), (1_200_009_507, 4, true),
    ])
    func `elections end with every running monitor although disks are slow or have stalled`(
        seed: UInt64, monitors: Int, connectivity: Bool
    ) throws {
        var plan = SimulationPlan(correlatedSeed: seed, monitors: monitors, clients: 1)
        plan.electsByConnectivity = connectivity
        try RecordedRuns.check("correlated", plan)
    }

    /// A one-way cut, two slow disks behind a slow link or a cut, and a crash, slow voters or a cut during a self-repair.
    @Test(arguments: [
        (3_401_151, 3), (3_103_730, 5), (3_104_488, 5), (3_900_513, 3), (4_003_500, 5), (4_601_926, 5),
        (9_107_230, 5), (12_001_030, 5), (13_005_165, 3),
    ])
    func `reactions to one fault do not prolong another`(seed: UInt64, monitors: Int) throws {
        try RecordedRuns.check(
            "correlated", SimulationPlan(correlatedSeed: seed, monitors: monitors, clients: 1))
    }

    @Test(arguments: UInt64(1)...6)
    func `a monitor whose disk fails periodically ends up in the quorum`(seed: UInt64) throws {
        try RecordedRuns.check("periodic", SimulationPlan(periodicSeed: seed, monitors: 3, clients: 1))
    }

    @Test func `writes resume after a sync that the majority depends on has timed out`() throws {
        let plan = SimulationPlan(seed: 4_153_049, monitors: 3, seconds: 20, kinds: Self.allKinds)
        try RecordedRuns.check("faults", plan)
    }

    @Test func `an election that undoes the removal of a dead manager does not restart its grace`() throws {
        try RecordedRuns.check(
            "correlated", SimulationPlan(correlatedSeed: 3_103_165, monitors: 3, clients: 1))
    }

    @Test func `a monitor that is older than a new cluster's first quorum stays out`() throws {
        var plan = SimulationPlan(
            seed: 1_700_078_055, monitors: 3, seconds: 20, clients: 2, kinds: Set(PlannedFault.Kind.allCases))
        plan.electsByConnectivity = true
        try RecordedRuns.check("faults", plan)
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

    @Test func `peons acknowledge no lease after each commit`() throws {
        var plan = SimulationPlan(seed: 1, monitors: 3, seconds: 3)
        plan.thinkTime = 20_000_000
        let simulation = try Simulation(plan)
        simulation.isTracing = true
        #expect(simulation.runPlan() == nil)
        let lines = simulation.traceLines(in: 1...2)
        let commits = lines.count { $0.contains("paxos(commit") }
        let acknowledgements = lines.count { $0.contains("paxos(lease_ack") }
        #expect(commits > 40 && acknowledgements <= 2, "\(commits), \(acknowledgements)")
    }

    @Test func `no client waits long while the leader commits continuously`() throws {
        for seed: UInt64 in 1...2 {
            let wait = try Simulation.longestWait(seed: seed, monitors: 3, clients: 12)
            #expect(wait < 0.05, "seed \(seed): \(wait) s")
        }
    }

    @Test func `a log service that cannot read the store does not report that to itself forever`() throws {
        let plan = SimulationPlan(seed: 491_094_841, monitors: 3, seconds: 120, kinds: Self.allKinds)
        #expect(try Simulation(plan).runPlan() == nil)
    }
}
