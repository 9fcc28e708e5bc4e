import CephCluster
import Consensus

/// A part of a ``Monitor`` with one job.
///
/// A component with state is a class that the monitor owns and that refers back to it without owning it. Such a
/// component captures `monitor` in every callback that it passes to the environment, because the callback may
/// outlive all other references. A component without state is a struct that is created where it is needed.
protocol MonitorComponent {
    var monitor: Monitor { get }
}

extension MonitorComponent {
    var environment: any Environment { monitor.environment }
    var monmap: MonMap { monitor.monmap }
    var paxos: Paxos { monitor.paxos }
}
