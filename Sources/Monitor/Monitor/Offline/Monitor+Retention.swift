import CephCluster
import CephCommon
import Consensus
import ConsensusTypes
import MonitorServices

extension Monitor {
    /// The versions of Paxos and of each service, and the trims that this monitor would propose as the leader of a clean
    /// cluster. Services without versions are left out.
    package func retentions() throws -> [VersionRetention] {
        let ofServices = try services.all.filter(\.keepsVersions).map { service in
            service === services.osdMaps
                ? services.osdMaps.retentionOnceClean : service.retention(to: try service.trimTarget())
        }
        return ([paxosRetention] + ofServices).filter { $0.last > 0 && $0.last >= $0.first }
    }

    private var paxosRetention: VersionRetention {
        VersionRetention(
            name: StorePrefix.paxos, first: paxos.firstCommitted, last: paxos.lastCommitted,
            kept: KeptVersions(.paxos_min, in: options), target: paxos.oldestRequired,
            smallestTrim: paxos.smallestTrim)
    }
}
