import CephCluster
import CephCommon
import CephEncoding
import Consensus
import ConsensusTypes
import MonitorServices

/// Where another monitor takes the `mon.` key from.
enum MonitorKeySource {
    /// The auth database. The monitor copies the key to its keyring file.
    case database
    /// The auth database, or else a keyring file that only the operator updates: ceph-mon since 19.2.6 and 20.2.4.
    case databaseOrKeyring
    /// The keyring file as it was at the start: every older ceph-mon.
    case keyring

    /// - Parameter metadata: the monitor's last report; nil if it has never joined a quorum.
    init(_ metadata: DaemonMetadata?, in monmap: MonMap) {
        if metadata?[MonitorProgram.keyFollowerKey] != nil {
            self = .database
        } else if monmap.hasCiphers || metadata.map(Self.isNewerCephMon) == true {
            self = .databaseOrKeyring
        } else {
            self = .keyring
        }
    }

    /// swift-ceph-mon 0.11 reports the version of Ceph too, but reads only its keyring file in a cluster without ciphers.
    private static func isNewerCephMon(_ metadata: DaemonMetadata) -> Bool {
        guard metadata[MonitorProgram.metadataKey] == nil else { return false }
        let version = ProgramVersion(pretty: metadata["ceph_version"] ?? "")
        return MonFeatures.backported(to: version.numbers).contains(.cephxAES256K)
    }
}

extension Monitor {
    /// The key sources of the monmap's other monitors, by name.
    var keySourcesOfPeers: [String: MonitorKeySource] {
        let reports = (try? storedMonitorMetadata())?.monitors.map(\.value) ?? []
        var sources: [String: MonitorKeySource] = [:]
        for (peer, info) in monmap.monitors where peer != name {
            // Reports are stored by rank, and a monitor's rank can change while it is down.
            let report = reports.first { $0["addrs"] == "\(info.publicAddresses)" }
            sources[peer] = MonitorKeySource(report, in: monmap)
        }
        return sources
    }
}
