import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import MonitorServices

/// Decides how far this monitor lets the cluster's release rise: to what the ceph-mon of its host could still open, unless
/// the operator has declined that release. A rise cannot be undone.
package struct ReleaseChoice: MonitorComponent {
    /// The config-key with the release that the operator has declined. Syncs, backups and recoveries carry it along.
    static let declinedKey = "swift-ceph-mon/declined_release"
    /// The metadata key with the release of a monitor's ``limit``, if its host or its operator sets one.
    static let limitKey = "release_limit"

    package let monitor: Monitor

    package init(monitor: Monitor) { self.monitor = monitor }

    private var storedDeclined: CephRelease? {
        do {
            return try monitor.services.keyValues.storedValue(Self.declinedKey).flatMap {
                CephRelease(name: $0.cephText)
            }
        } catch {
            // Raising min_mon_release cannot be undone, so an unreadable choice declines the upgrade.
            return monitor.installedVersion?.release ?? .newest
        }
    }

    var declined: [CephRelease] {
        [monitor.declinedRelease, storedDeclined].compactMap(\.self).filter { $0 > monitor.release }
    }

    /// Whether the monmap lacks a release or a feature that this program has.
    package var canRise: Bool {
        monmap.epoch == 0 || monitor.release < .newest
            || !monmap.requiredFeatures.isSuperset(of: ReleaseLimit(of: .own).features)
    }

    /// The installed version, if its ceph-mon would raise the cluster's release or features. Ceph skips at most one release.
    package var installedUpgrade: ProgramVersion? {
        guard let installed = monitor.installedVersion, !declined.contains(installed.release),
            (0...2).contains(Int(installed.release.rawValue) - Int(monitor.release.rawValue))
        else { return nil }
        return installed.release > monitor.release
            || !monmap.requiredFeatures.isSuperset(of: .backported(to: installed.numbers)) ? installed : nil
    }

    /// A host without Ceph has no way back to protect, and the ceph-mon members of a new cluster choose its first release.
    var hasLimit: Bool { monmap.epoch > 0 && (monitor.installedVersion != nil || !declined.isEmpty) }

    var limit: ReleaseLimit {
        hasLimit
            ? ReleaseLimit(version: installedUpgrade?.numbers ?? [], in: monmap)
            : ReleaseLimit(of: monitor.member.program)
    }

    /// Asks the leader, of either kind, to store the release that this monitor's data directory declines.
    func shareDeclinedRelease() {
        guard let release = monitor.declinedRelease,
            release > max(monitor.release, storedDeclined ?? .unknown)
        else { return }
        let command =
            #"{"prefix": "config-key set", "key": "\#(Self.declinedKey)", "val": "\#(release.name)"}"#
        monitor.member.send(MMonCommand(fsid: monmap.fsid, command: [command]), toRank: monitor.leader)
    }

    // MARK: Rises

    /// What a start of this monitor does to the cluster's release and features.
    package enum Forecast: Equatable {
        case stays
        /// The start raises what the text names, if the other monitors vote as they last did.
        case rises(String)
        /// This monitor allows this rise, and the others did not when they last voted, or the store lacks their votes.
        case dependsOnPeers(String)
    }

    package func forecast() throws -> Forecast {
        let known = try monitor.storedMonitorMetadata().monitors
        let ranks = monmap.ranks.indices.filter { $0 != monmap.rank(of: monitor.name) }
        let peers = ranks.map {
            voter(known[Int32(clamping: $0)]?.values ?? [MonitorProgram.metadataKey: ""])
        }
        if let rise = rise(with: peers) { return .rises(rise) }
        let upgraded = ranks.map { _ in Voter(ReleaseLimit(of: .own), metadata: [:]) }
        return rise(with: upgraded).map(Forecast.dependsOnPeers) ?? .stays
    }

    private func rise(with peers: [Voter]) -> String? {
        let own = Voter(limit, metadata: monitor.ownMetadata.values)
        let terms = QuorumTerms(of: peers + [own], at: monitor.release, required: monmap.requiredFeatures)
        return Self.describeRise(from: monmap, to: terms.raising(monmap))
    }

    private func voter(_ metadata: CephMap<String, String>) -> Voter {
        let version =
            metadata[MonitorProgram.metadataKey] == nil
            ? metadata["ceph_version"].map { ProgramVersion(pretty: $0).numbers }
            : (metadata[MonitorProgram.upgradeKey] ?? metadata[Self.limitKey])?.split { !$0.isNumber }
                .compactMap { Int($0) }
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
            "a new monmap on mon.\(monitor.name) raises \(rise); an older ceph-mon cannot open its store")
    }

    private static func describeRise(from old: MonMap, to new: MonMap) -> String? {
        guard new.encodingLevel <= old.encodingLevel else {
            return "min_mon_release from \(old.encodingLevel) to \(new.encodingLevel)"
        }
        let added = new.requiredFeatures.subtracting(old.requiredFeatures).intersection(.ofPointReleases)
        return added.isEmpty ? nil : "the required features to include \(added.listed())"
    }
}
