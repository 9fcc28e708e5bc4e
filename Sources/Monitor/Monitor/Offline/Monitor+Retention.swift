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
        let kept = KeptVersions(.paxos_min, in: options)
        // Paxos trims only once it has more than `paxos_trim_min` unneeded versions.
        return VersionRetention(
            name: StorePrefix.paxos, first: paxos.firstCommitted, last: paxos.lastCommitted, kept: kept,
            target: kept.oldest(upTo: paxos.lastCommitted), smallestTrim: tunables.paxosTrimMin &+ 1)
    }
}
