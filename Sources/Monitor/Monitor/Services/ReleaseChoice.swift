import CephCluster
import CephEncoding
import Consensus
import MonitorServices
import NIOCore

/// Decides how far this monitor lets the cluster's release rise: to what the ceph-mon of its host could still open, unless
/// the operator has declined that release. A rise cannot be undone.
package struct ReleaseChoice: MonitorComponent {
    /// The config-key with the release that the operator has declined. Syncs, backups and recoveries carry it along.
    static let declinedKey = "swift-ceph-mon/declined_release"
    /// The metadata key with which a monitor asks the leader to store its ``Monitor/declinedRelease``.
    static let requestKey = "declined_release"

    package let monitor: Monitor

    package init(monitor: Monitor) { self.monitor = monitor }

    private var storedDeclined: CephRelease? {
        (try? monitor.services.keyValues.storedValue(Self.declinedKey)).flatMap {
            CephRelease(name: $0.cephText)
        }
    }

    private var declined: [CephRelease] {
        [monitor.declinedRelease, storedDeclined].compactMap(\.self).filter { $0 > monmap.level }
    }

    /// The installed version, if its ceph-mon would raise the cluster's release or features. Ceph skips at most one release.
    package var installedUpgrade: ProgramVersion? {
        guard let installed = monitor.installedVersion, !declined.contains(installed.release),
            (0...2).contains(Int(installed.release.rawValue) - Int(monmap.level.rawValue))
        else { return nil }
        return installed.release > monmap.level
            || !monmap.requiredFeatures.isSuperset(of: .backported(to: installed.numbers)) ? installed : nil
    }

    /// A host without Ceph has no way back to protect, and the ceph-mon members of a new cluster choose its first release.
    var limit: ReleaseLimit {
        guard monmap.epoch > 0, monitor.installedVersion != nil || !declined.isEmpty else {
            return ReleaseLimit(of: monitor.member.program)
        }
        return ReleaseLimit(version: installedUpgrade?.numbers ?? [], in: monmap)
    }

    // MARK: The operator's choice

    /// The release that this monitor's data directory declines, until the cluster has stored it.
    var request: CephRelease? {
        monitor.declinedRelease.flatMap { $0 > max(monmap.level, storedDeclined ?? .unknown) ? $0 : nil }
    }

    /// Makes the leader store the newest release that a member declines.
    func store(requestsIn metadata: some Collection<DaemonMetadata>) {
        guard
            let wanted = metadata.compactMap({ $0[Self.requestKey].flatMap { CephRelease(name: $0) } }).max()
        else { return }
        store(declined: wanted)
    }

    private func store(declined wanted: CephRelease) {
        let service = monitor.services.keyValues
        guard monitor.isLeader, wanted > storedDeclined ?? .unknown else { return }
        guard service.isWriteable else {
            // The next quorum asks again.
            return service.whenWriteable { if $0 == .ready { store(declined: wanted) } }
        }
        service.set(Self.declinedKey, to: ByteBuffer(cephText: wanted.name))
        service.proposeNow()
    }

    // MARK: Rises

    /// Describes what the next quorum of all monitors would raise; nil if nothing. The other monitors count with the
    /// versions of their last votes.
    package func expectedRise() throws -> String? {
        let known = try monitor.storedMonitorMetadata().monitors
        let peers = monmap.ranks.indices.filter { $0 != monmap.rank(of: monitor.name) }.map { rank in
            voter(known[Int32(clamping: rank)]?.values ?? [MonitorProgram.metadataKey: ""])
        }
        let own = Voter(limit, metadata: monitor.ownMetadata.values)
        let terms = QuorumTerms(of: peers + [own], at: monmap.level, required: monmap.requiredFeatures)
        return Self.describeRise(from: monmap, to: terms.raising(monmap))
    }

    private func voter(_ metadata: CephMap<String, String>) -> Voter {
        let version =
            metadata[MonitorProgram.metadataKey] == nil
            ? metadata["ceph_version"].map { ProgramVersion(pretty: $0).numbers }
            : metadata[MonitorProgram.upgradeKey]?.split { !$0.isNumber }.compactMap { Int($0) }
        return Voter(
            version.map { ReleaseLimit(version: $0, in: monmap) } ?? ReleaseLimit(of: .own),
            metadata: metadata)
    }

    /// Records a rise in the cluster log. Every monitor does, because a ceph-mon leader would not.
    func noteRise(from old: MonMap) {
        guard old.epoch > 0, monitor.state != .initializing,
            let rise = Self.describeRise(from: old, to: monmap)
        else {
            return
        }
        monitor.clusterLog(
            .info,
            "the monmap of mon.\(monitor.name) has risen \(rise); an older ceph-mon cannot open its store")
    }

    private static func describeRise(from old: MonMap, to new: MonMap) -> String? {
        guard new.level <= old.level else { return "from \(old.level) to \(new.level)" }
        let added = new.requiredFeatures.subtracting(old.requiredFeatures).intersection(.ofPointReleases)
        return added.isEmpty ? nil : "to the features \(added.listed())"
    }
}
