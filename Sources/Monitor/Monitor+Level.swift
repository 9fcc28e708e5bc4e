import CephEncoding
import CephTypes
import MonitorStore
import NIOCore

/// The level of a cluster: the release in whose forms its monitors write and answer.
extension Monitor {
    /// The monmap's `min_mon_release`, but at least 16.2. All code that depends on a release asks here.
    public var level: CephRelease { monmap.level }

    /// The bytes of a record as this cluster's monitors write it.
    /// - Parameter features: what its readers understand.
    func encoded(_ record: some CephEncodable, features: CephFeatures = .all) -> ByteBuffer {
        var encoder = CephEncoder(features: features, level: level, capacity: 256)
        encoder.encode(record)
        return encoder.buffer
    }

    /// Reads which features the store needs, and refuses those that are unknown.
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

    /// Follows the monmap to another level.
    func levelChanged() {
        commands = commands.matching(monmap)
        changeOptions { $0.level = level }
        commandDescriptionBytes = nil
        chooseVersion()
    }

    /// Chooses the version of Ceph to report (`ceph versions`, `ceph mon metadata`): the newest of this level that a
    /// monitor of the cluster has reported. The cluster then looks the same as with its own monitor in our place, and
    /// no program that compares versions, such as the health check for old ones, takes us for an upgrade half done.
    func chooseVersion() {
        let reported = ((try? storedMonitorMetadata())?.monitors.values ?? [])
            .filter { $0[Self.programKey] == nil }
            .compactMap { $0["ceph_version"].map(ProgramVersion.init(pretty:)) }
            .filter { $0.release == level }
        version = reported.max { $0.numbers.lexicographicallyPrecedes($1.numbers) } ?? .typical(of: level)
    }
}

/// A release's part in what monitors require of each other.
struct ReleaseRequirements {
    var release: CephRelease
    /// What the monmap asks of monitors.
    var monitors: MonFeatures
    /// What the store asks of the monitor that opens it.
    var store: CompatSet.Feature
    /// What connections ask of the peer's program.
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
        // 16.2 has reef's bits too.
        Self(.reef, .reef, .monReef, [.serverQuincy, .serverReef]),
        Self(.squid, .squid, .monSquid, .serverSquid),
        Self(.tentacle, .tentacle, .monTentacle, .serverTentacle),
        Self(.tentacle, .cephxAES256K, .monCephXAES256K, []),
        Self(.tentacle, .nvmeofBeaconDiff, .monNVMeofBeaconDiff, []),
    ]

    /// Those of one release.
    static func of(_ release: CephRelease) -> ReleaseRequirements? { all.first { $0.release == release } }
}
