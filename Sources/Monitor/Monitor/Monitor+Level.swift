import CephEncoding
import CephTypes
import MonitorStore
import NIOCore

/// The cluster's release (`level`), which determines the encodings and output formats that its monitors use.
extension Monitor {
    /// The monmap's `min_mon_release`, but at least 16.2. All code that depends on a release asks here.
    public var level: CephRelease { monmap.level }

    /// Encodes a record for this cluster's release.
    /// - Parameter features: the feature bits that the record's readers support.
    func encoded(_ record: some CephEncodable, features: CephFeatures = .all) -> ByteBuffer {
        var encoder = CephEncoder(features: features, level: level, capacity: 256)
        encoder.encode(record)
        return encoder.buffer
    }

    /// Reads the features that the store requires, and throws if this monitor lacks any.
    func loadFeatures() throws {
        commands = commands.matching(monmap)
        guard let value = try environment.store.value(of: StoreKey(MonitorKeys.prefix, "feature_set")) else {
            return
        }
        features = try CephDecoder.decode(CompatSet.self, from: value, named: "monitor/feature_set")
        let known = CompatSet.monitorSupported(by: program.newest)
        guard known.canRead(features) else {
            throw MonitorStartError(
                "the store needs features that this monitor lacks: \(known.unsupported(of: features))")
        }
        guard level <= program.newest else {
            throw MonitorStartError(
                "the store is one of Ceph \(level.rawValue), and this monitor knows releases up to "
                    + "\(program.newest.rawValue) (\(program.newest)): start that release's ceph-mon on it"
            )
        }
    }

    /// Updates commands, options and the reported version after the monmap's release has changed.
    func levelChanged() {
        commands = commands.matching(monmap)
        changeOptions { $0.level = level }
        commandDescriptionBytes = nil
        chooseVersion()
    }

    /// Chooses the Ceph version to report (`ceph versions`, `ceph mon metadata`): the newest version of the
    /// cluster's release that a ceph-mon has reported. The cluster then looks as it would with ceph-mon, and
    /// programs that compare versions, such as the health check for old daemons, do not see an unfinished
    /// upgrade.
    func chooseVersion() {
        let reported = ((try? storedMonitorMetadata())?.monitors.values ?? [])
            .filter { $0[Self.programKey] == nil }
            .compactMap { $0["ceph_version"].map(ProgramVersion.init(pretty:)) }
            .filter { $0.release == level }
        version = reported.max { $0.numbers.lexicographicallyPrecedes($1.numbers) } ?? .typical(of: level)
    }
}

/// The features that a release requires of monitors.
struct ReleaseRequirements {
    var release: CephRelease
    /// The monitor features that the monmap requires.
    var monitors: MonFeatures
    /// The feature that a monitor needs to open the store.
    var store: CompatSet.Feature
    /// The feature bits that a peer's connection needs.
    var connections: CephFeatures

    init(
        _ release: CephRelease, _ monitors: MonFeatures, _ store: CompatSet.Feature,
        _ connections: CephFeatures
    ) {
        (self.release, self.monitors, self.store) = (release, monitors, store)
        self.connections = connections
    }

    static let all = [
        Self(.kraken, .kraken, .monKraken, .serverKraken),
        Self(.luminous, .luminous, .monLuminous, .serverLuminous),
        Self(.mimic, .mimic, .monMimic, .serverMimic),
        Self(.nautilus, .nautilus, .monNautilus, [.serverNautilus, .cephxV2]),
        Self(.octopus, .octopus, .monOctopus, .serverOctopus),
        Self(.pacific, .pacific, .monPacific, .serverPacific),
        Self(.quincy, .quincy, .monQuincy, .serverQuincy),
        // 16.2 also sets reef's feature bits, so quincy's are required with them.
        Self(.reef, .reef, .monReef, [.serverQuincy, .serverReef]),
        Self(.squid, .squid, .monSquid, .serverSquid),
        Self(.tentacle, .tentacle, .monTentacle, .serverTentacle),
        Self(.tentacle, .cephxAES256K, .monCephXAES256K, []),
        Self(.tentacle, .nvmeofBeaconDiff, .monNVMeofBeaconDiff, []),
    ]

    /// Returns the requirements of a release.
    static func of(_ release: CephRelease) -> ReleaseRequirements? { all.first { $0.release == release } }
}
