import CephCluster
import CephEncoding

/// The features that a release requires of monitors.
package struct ReleaseRequirements {
    package var release: CephRelease
    /// The monitor features that the monmap requires.
    package var monitors: MonFeatures
    /// The feature that a monitor needs to open the store.
    package var store: CompatSet.Feature
    /// The feature bits that a peer's connection needs.
    package var connections: CephFeatures

    init(
        _ release: CephRelease, _ monitors: MonFeatures, _ store: CompatSet.Feature,
        _ connections: CephFeatures
    ) {
        self.release = release
        self.monitors = monitors
        self.store = store
        self.connections = connections
    }

    package static let all = [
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
        Self(.umbrella, .umbrella, .monUmbrella, .serverUmbrella),
    ]

    /// Returns the requirements of a release.
    package static func of(_ release: CephRelease) -> ReleaseRequirements? {
        all.first { $0.release == release }
    }
}
