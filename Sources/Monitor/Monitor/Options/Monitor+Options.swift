import CephCluster
import CephEncoding
import ConsensusTypes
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

    /// Applies the options that the configuration database has for this monitor.
    func applyCentralOptions(_ values: CephMap<String, String>) {
        let changed = options.setMonValues(values)
        guard !changed.isEmpty else { return }
        readTunables()
        environment.log(10, .mon, "config changes \(changed.sorted().joined(separator: ", "))")
    }
}
