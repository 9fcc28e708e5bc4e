import CephCluster
import CephCommon
import CephEncoding
import Consensus
import ConsensusTypes
import MonitorServices

/// Names the hosts that hold the cluster's release down in the cluster log, once per quorum.
///
/// Only a monitor knows the programs of its own host, so each reports itself. Upgraded ones also report the ceph-mon members.
final class ReleaseHolds: MonitorComponent {
    unowned let monitor: Monitor
    private var reported = (electionEpoch: UInt32(0), lines: Set<String>())

    init(monitor: Monitor) { self.monitor = monitor }

    func report() {
        guard monitor.release < .newest else { return }
        if reported.electionEpoch != monitor.electionEpoch { reported = (monitor.electionEpoch, []) }
        for line in lines where reported.lines.insert(line).inserted { monitor.clusterLog(.info, line) }
    }

    var lines: [String] {
        let choice = ReleaseChoice(monitor: monitor)
        let members = monitor.reportedMonitorMetadata
        // The records of two monmaps have different ranks.
        guard members.count == monmap.count, choice.declined.isEmpty else { return [] }
        guard let upgrade = choice.installedUpgrade, upgrade.release > monitor.release else {
            return ownReason(members).map { [line(monitor.name, monitor.committedHostname, $0)] } ?? []
        }
        return zip(monmap.ranks, members).compactMap { name, metadata in
            guard let version = Self.cephMonVersion(metadata), version.release <= monitor.release else {
                return nil
            }
            return line(
                name, metadata["hostname"],
                "it runs ceph-mon \(version.short); \(advice(name, upgrade.release))")
        }
    }

    private func line(_ name: String, _ host: String?, _ reason: String) -> String {
        "mon.\(name)\(host.map { " on \($0)" } ?? "") holds min_mon_release at \(monitor.release): \(reason)"
    }

    private func advice(_ name: String, _ release: CephRelease) -> String {
        "install ceph-mon of \(release) on its host, and restart mon.\(name)"
    }

    private func ownReason(_ members: [DaemonMetadata]) -> String? {
        let installed = monitor.installedVersion
        let path = monitor.installedPath
        if let installed, installed.release == .unknown {
            return
                "'\(path) --version' names no known release; repair that program, and restart mon.\(monitor.name)"
        }
        if let installed, installed.release > monitor.release {
            return
                "\(path) is \(installed.short), more than two releases ahead; install a release in between first"
        }
        let state = installed.map { "\(path) is \($0.short)" } ?? "no ceph-mon is installed there"
        // A host without Ceph follows the ceph-mon members.
        guard installed != nil || members.allSatisfy({ Self.cephMonVersion($0) == nil }) else { return nil }
        guard let wanted = members.compactMap(Self.offeredRelease).filter({ $0 > monitor.release }).min()
        else {
            // A client's version does not show which release the cluster should get, or could get.
            guard let client = monitor.clientVersion, client.release > monitor.release else { return nil }
            return
                "\(state), and only its 'ceph' command is \(client.short). If an upgrade is intended, install the new "
                + "ceph-mon package on its host, and restart mon.\(monitor.name)"
        }
        let alternative =
            installed == nil
            ? ", or give up the way back with 'ceph mon feature set \(wanted) --yes-i-really-mean-it'" : ""
        return "\(state); \(advice(monitor.name, wanted))\(alternative)"
    }

    /// Nil for swift-ceph-mon.
    private static func cephMonVersion(_ metadata: DaemonMetadata) -> ProgramVersion? {
        metadata[MonitorProgram.metadataKey] == nil ? metadata["ceph_version"].map(ProgramVersion.init) : nil
    }

    private static func offeredRelease(_ metadata: DaemonMetadata) -> CephRelease? {
        cephMonVersion(metadata)?.release
            ?? metadata[ReleaseChoice.limitKey].flatMap { CephRelease(name: $0) }
    }
}
