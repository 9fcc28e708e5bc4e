import Monitor

/// The ways in which a monitor can fail.
package enum MonitorLoss: String, CaseIterable, Sendable {
    /// The process dies, and its connections are reset.
    case death
    /// All of the monitor's packets are dropped.
    case cut
    /// The process stalls.
    case hang
}

extension Simulation {
    /// Fails the leader of a working cluster, or a peon, and returns the virtual seconds until commits
    /// resume.
    package static func failover(
        seed: UInt64, monitors: Int, by loss: MonitorLoss, ofPeon: Bool = false,
        showing show: ((String) -> Void)? = nil
    ) throws -> Double {
        var plan = SimulationPlan(seed: seed, monitors: monitors, seconds: 60, clients: 4)
        plan.thinkTime = 40_000_000
        let simulation = try Simulation(plan)
        simulation.startAll()
        simulation.run(seconds: 5 + Double(seed % 3000) / 1000)
        guard let host = simulation.hosts.last(where: { $0.process?.monitor.isLeader == !ofPeon }) else {
            throw Violation(
                invariant: .progress, text: "no quorum after five seconds", time: simulation.seconds)
        }
        let lost = simulation.seconds
        simulation.isTracing = show != nil
        let newest = simulation.checker.newestCommitted
        switch loss {
        case .death: simulation.takeDown(host)
        case .hang: host.pausedUntil = simulation.now + 120_000_000_000
        case .cut:
            for other in simulation.hosts where other !== host {
                simulation.network.block(host.index, other.index)
                simulation.network.block(other.index, host.index)
            }
        }
        simulation.run(seconds: 60) { simulation.checker.newestCommitted > newest + 1 }
        if let show { for line in simulation.traceLines(in: 0...1e9) { show(line) } }
        if let violation = simulation.violation { throw violation }
        return Double(simulation.checker.lastCommitTime) / 1e9 - lost
    }
}
