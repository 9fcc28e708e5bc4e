import CephCommon
import CephEncoding
import Consensus
import MonitorServices

/// Summaries of the cluster, for commands, health checks and managers.
extension Monitor {

    /// The sum of the feature maps of all quorum members, as last reported to the leader.
    package var combinedFeatureMap: FeatureMap {
        paxos.featureMaps.values.reduce(into: sessionTable.featureMap) { sum, bytes in
            if let map = try? CephDecoder.decode(FeatureMap.self, from: bytes, named: "feature_map") {
                sum.add(map)
            }
        }
    }

    /// The monitor's own counters, and those of the cluster while it is in a quorum.
    package var perfCounters: [PerfCounter] { MonitorPerfCounters(monitor: self).all }

    /// Writes the output of `mon_status`.
    package func dumpStatus(to formatter: inout CephFormatter) {
        StatusReport(monitor: self).dumpStatus(to: &formatter)
    }
}

extension Monitor {
    /// Writes the output of `ops`: the requests in flight, and the failure reports that wait for more reporters.
    package func dumpOperations(to formatter: inout CephFormatter) {
        operations.dumpInFlight(and: services.osdMaps.failures.heldReports, to: &formatter)
    }
}
