import CephCluster
import MonitorServices

extension Monitor {
    /// Changes options of the running monitor, and updates the values derived from them.
    package func changeOptions<E: Error>(_ body: (inout MonitorOptions) throws(E) -> Void) throws(E) {
        var changed = options
        try body(&changed)
        options = changed
        readTunables()
    }

    /// Recomputes the tunables after the options have changed.
    func readTunables() {
        tunables = MonitorTunables(options)
        operations.limits = OperationTracker.Limits(options)
        onOptionsChanged?()
    }
}
