import Monitor

extension Simulation {
    /// Runs clients that send requests to all monitors back to back, so that the leader commits continuously.
    /// - Returns: the longest wait of any request, in virtual seconds.
    package static func longestWait(seed: UInt64, monitors: Int, clients: Int) throws -> Double {
        var plan = SimulationPlan(seed: seed, monitors: monitors, seconds: 60, clients: clients)
        plan.thinkTime = 0
        let simulation = try Simulation(plan)
        simulation.startAll()
        simulation.run(seconds: 10) { simulation.checker.newestCommitted > 20 }
        simulation.isTracing = true
        let first = simulation.checker.newestCommitted
        simulation.run(seconds: 0.5)
        if let violation = simulation.violation { throw violation }
        guard simulation.checker.newestCommitted > first + 50 else {
            throw Violation(invariant: .progress, text: "there were pauses", time: simulation.seconds)
        }
        return simulation.longestWait
    }

    /// The longest wait of any request since the trace began, including unanswered requests.
    private var longestWait: Double {
        var asked = [Int: Int64]()
        var longest = Int64(0)
        for event in trace {
            switch event.what {
            case .asked(let client, _, _): asked[client] = event.time
            case .answered(_, let client, _):
                if let since = asked.removeValue(forKey: client) {
                    longest = max(longest, event.time - since)
                }
            default: break
            }
        }
        for since in asked.values { longest = max(longest, now - since) }
        return Double(longest) / 1e9
    }
}
