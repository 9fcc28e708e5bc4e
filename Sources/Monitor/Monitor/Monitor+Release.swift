import CephEncoding
import CephTypes
import NIOCore

/// The cluster's release (`level`), which determines the encodings and output formats that its monitors use.
extension Monitor {
    /// The monmap's `min_mon_release`, but at least 16.2. All code that depends on a release reads it here.
    public var level: CephRelease { monmap.level }

    /// Encodes a record for this cluster's release.
    /// - Parameter features: the feature bits that the record's readers support.
    func encoded(_ record: some CephEncodable, features: CephFeatures = .all) -> ByteBuffer {
        var encoder = CephEncoder(features: features, level: level, capacity: 256)
        encoder.encode(record)
        return encoder.buffer
    }

    /// Updates commands, options and the reported version after the monmap's release has changed.
    func levelChanged() {
        changeOptions { $0.level = level }
        chooseVersion()
    }

    /// Chooses the Ceph version to report (`ceph versions`, `ceph mon metadata`): the newest version of the
    /// cluster's release that is installed on this host or runs in the cluster. The cluster then looks as it would with
    /// ceph-mon, and programs that compare versions do not see an unfinished upgrade.
    func chooseVersion() {
        // With equal numbers the first wins. A daemon's own text is exact, and `ceph versions` groups by the text.
        let observed = newest(of: [versionOfCephDaemons, installedVersion].compactMap(\.self))
        let tolerated = toleratedOptions
        version = observed ?? newest(in: reportedMonitorMetadata) ?? .typical(of: level)
        let extras = CommandExtras(of: self)
        if commands.level != level || commands.extras != extras {
            commands = commands.matching(level, extras)
        }
        // Stored options were validated against the previous version's tables.
        if tolerated !== toleratedOptions, service(ConfigService.self).lastCommitted > 0 {
            do { try service(ConfigService.self).reload() } catch {
                fail("cannot read the configuration database: \(error)")
            }
        }
    }

    /// The newest version of the cluster's release that a ceph-mon or a manager runs. Upgrades begin with these
    /// daemons.
    var versionOfCephDaemons: ProgramVersion? {
        let managers = (try? DaemonInventory(monitor: self).managers())?.daemons.compactMap(\.metadata) ?? []
        return newest(in: reportedMonitorMetadata.filter { $0[MonitorProgram.metadataKey] == nil } + managers)
    }

    /// Upstream 19.2 does not scrub `nvmeofgw`, but earlier versions of swift-ceph-mon stored an empty gateway map at that release.
    package var prefixesUnknownToPeers: Set<String> {
        let gateways = service(NVMeofService.self)
        guard level < .tentacle, gateways.lastCommitted > 0, gateways.map.groups.isEmpty else { return [] }
        let isUnknown = reportedMonitorMetadata.contains {
            $0[MonitorProgram.metadataKey] == nil
                && $0["ceph_version"].map(ProgramVersion.init(pretty:))?.release == level
        }
        return isUnknown ? [gateways.name] : []
    }

    private var reportedMonitorMetadata: [DaemonMetadata] {
        (try? storedMonitorMetadata())?.monitors.map(\.value) ?? []
    }

    private func newest(in metadata: [DaemonMetadata]) -> ProgramVersion? {
        newest(of: metadata.compactMap { $0["ceph_version"].map(ProgramVersion.init(pretty:)) })
    }

    private func newest(of versions: [ProgramVersion]) -> ProgramVersion? {
        versions.filter { $0.release == level }.max { $0.isOlder(than: $1) }
    }
}
