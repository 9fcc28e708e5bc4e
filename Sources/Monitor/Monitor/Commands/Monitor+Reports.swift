import CephEncoding
import CephTypes

/// Summaries of the cluster, for commands, health checks and managers.
extension Monitor {
    /// The PG statistics digest: from the PG map if the monitors keep one, otherwise from the manager.
    var digest: PGMapDigest {
        service(PGMapService.self).digest ?? service(MgrStatService.self).digest
    }

    /// The sum of the feature maps of all quorum members, as last reported to the leader.
    var combinedFeatureMap: FeatureMap {
        paxos.featureMaps.byPeon.values.reduce(into: sessionTable.featureMap) { sum, bytes in
            if let map = try? CephDecoder.decode(FeatureMap.self, from: bytes, named: "feature_map") {
                sum.add(map)
            }
        }
    }

    /// The monitor's own counters, and those of the cluster while it is in a quorum.
    public var perfCounters: [PerfCounter] { MonitorPerfCounters(monitor: self).all }

    /// Writes the output of `mon_status`.
    func dumpStatus(to formatter: inout CephFormatter) {
        StatusReport(monitor: self).dumpStatus(to: &formatter)
    }

    func mgrMetadata() throws -> DaemonCensus { try DaemonInventory(monitor: self).managers() }

    func mdsMetadata() throws -> DaemonCensus { try DaemonInventory(monitor: self).mdsDaemons() }

    func osdMetadata(onlyUp: Bool, field: String) throws -> DaemonCensus {
        try DaemonInventory(monitor: self).osds(onlyUp: onlyUp, field: field)
    }

    /// The daemons' names by version.
    func daemonsByVersion() -> CephMap<String, [String]> { DaemonInventory(monitor: self).daemonsByVersion() }
}
