import Consensus
import Foundation
import Monitor
import Synchronization
import Testing

@testable import MonitorSimulation

/// What the runs with fixed seeds have achieved, and at what cost. See `docs/testing.md`.
enum RecordedRuns {
    private static let file = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
        .appendingPathComponent("Scripts/runs.record")
    private static let lock = Mutex(())

    /// Runs a plan, and expects that no invariant breaks and that the totals are the recorded ones.
    static func check(
        _ name: String, _ plan: SimulationPlan, sourceLocation: SourceLocation = #_sourceLocation
    ) throws {
        let simulation = try Simulation(plan)
        let label = "\(name) \(plan.seed), \(plan.monitors) monitors: "
        #expect(simulation.runPlan() == nil, "\(label)", sourceLocation: sourceLocation)
        let line = label + totals(of: simulation)
        try lock.withLock { _ in
            let lines = try String(contentsOf: file, encoding: .utf8).split(separator: "\n").map(String.init)
            if ScenarioScript.isRewriting {
                let updated = lines.filter { !$0.hasPrefix(label) } + [line]
                try updated.sorted().map { $0 + "\n" }.joined().write(
                    to: file, atomically: true, encoding: .utf8)
            } else {
                #expect(line == lines.first { $0.hasPrefix(label) }, sourceLocation: sourceLocation)
            }
        }
    }

    private static func totals(of simulation: Simulation) -> String {
        let monitors = simulation.hosts.compactMap { $0.process?.monitor }
        let epoch = monitors.map(\.electionEpoch).max() ?? 0
        let version = monitors.map(\.paxos.lastCommitted).max() ?? 0
        return "\(simulation.writes) writes, \(simulation.reads) reads, \(simulation.messages) messages, "
            + "epoch \(epoch), version \(version)"
    }
}
