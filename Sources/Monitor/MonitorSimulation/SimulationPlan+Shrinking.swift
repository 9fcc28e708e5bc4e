extension SimulationPlan {
    /// Returns a plan with as few faults as possible that still violates an invariant; nil if this plan
    /// violates none.
    ///
    /// Removes halves of the faults, then quarters, and so on, as long as the remaining plan still fails.
    package func shrunk() throws -> SimulationPlan? {
        guard try violatesInvariant() else { return nil }
        var best = self
        for (keyPath, value) in [(\SimulationPlan.loss, 0), (\.duplication, 0), (\.reordering, 0)] {
            var simpler = best
            simpler[keyPath: keyPath] = value
            if try simpler.violatesInvariant() { best = simpler }
        }
        var size = max(1, best.events.count / 2)
        while true {
            var start = 0
            while start < best.events.count {
                var smaller = best
                smaller.events.removeSubrange(start..<min(start + size, best.events.count))
                if try smaller.violatesInvariant() { best = smaller } else { start += size }
            }
            guard size > 1 else { return best }
            size /= 2
        }
    }

    private func violatesInvariant() throws -> Bool { try Simulation(self).runPlan() != nil }
}
