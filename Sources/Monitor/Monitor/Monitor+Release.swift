import CephCluster
import CephCommon
import CephEncoding
import Consensus
import ConsensusTypes
import MonitorServices
import NIOCore

/// The cluster's release (`release`), which determines the encodings and output formats that its monitors use.
extension Monitor {

    /// Updates commands, options and the reported version after the monmap's release has changed.
    func releaseChanged() {
        changeOptions { $0.release = release }
        chooseVersion()
    }

    /// Chooses the Ceph version to report (`ceph versions`, `ceph mon metadata`): the newest version of the
    /// cluster's release that is installed on this host or runs in the cluster. The cluster then looks as it would with
    /// ceph-mon, and programs that compare versions do not see an unfinished upgrade.
    package func chooseVersion() {
        // With equal numbers the first wins. A daemon's own text is exact, and `ceph versions` groups by the text.
        let observed = newest(
            of: [versionOfCephDaemons, installedVersion ?? clientVersion].compactMap(\.self))
        let (table, tolerated) = (options.table, toleratedOptions)
        version = observed ?? newest(in: reportedMonitorMetadata) ?? .typical(of: release)
        if options.pointRelease != version.point {
            // No tunable depends on it, but the authentication methods do.
            options.pointRelease = version.point
            onOptionsChanged?()
        }
        let extras = CommandExtras(of: self)
        if commands.release != release || commands.extras != extras {
            commands = commands.matching(release, extras)
        }
        // Stored options were validated against the previous version's tables.
        if table !== options.table || tolerated !== toleratedOptions, services.config.lastCommitted > 0 {
            do { try services.config.reload() } catch {
                fail("cannot read the configuration database: \(error)")
            }
        }
    }

    /// The newest version of the cluster's release that a ceph-mon or a manager runs. Upgrades begin with these
    /// daemons.
    var versionOfCephDaemons: ProgramVersion? {
        let managers = (try? services.managers.census())?.daemons.compactMap(\.metadata) ?? []
        return newest(in: reportedMonitorMetadata.filter { $0[MonitorProgram.metadataKey] == nil } + managers)
    }

    /// Upstream 19.2 does not scrub `nvmeofgw`, but earlier versions of swift-ceph-mon stored an empty gateway map at that release.
    package var prefixesUnknownToPeers: Set<String> {
        let gateways = services.gateways
        guard release < .tentacle, gateways.lastCommitted > 0, gateways.map.groups.isEmpty else { return [] }
        let isUnknown = reportedMonitorMetadata.contains {
            $0[MonitorProgram.metadataKey] == nil
                && $0["ceph_version"].map(ProgramVersion.init(pretty:))?.release == release
        }
        return isUnknown ? [gateways.name] : []
    }

    var reportedMonitorMetadata: [DaemonMetadata] {
        (try? storedMonitorMetadata())?.monitors.map(\.value) ?? []
    }

    private func newest(in metadata: [DaemonMetadata]) -> ProgramVersion? {
        newest(of: metadata.compactMap { $0["ceph_version"].map(ProgramVersion.init(pretty:)) })
    }

    private func newest(of versions: [ProgramVersion]) -> ProgramVersion? {
        versions.filter { $0.release == release }.max { $0.isOlder(than: $1) }
    }
}
