import CephCluster
import CephEncoding
import ConsensusTypes

/// The release and the features up to which a monitor lets the cluster rise by itself. Its vote carries them.
package struct ReleaseLimit: Equatable, Sendable {
    package let release: CephRelease
    package let features: MonFeatures

    /// The limit of a monitor that nothing but its own program restricts.
    package init(of program: MonitorProgram) {
        release = program.newest
        features = program.monFeatures
    }

    /// The limit of a host whose ceph-mon must still be able to open the store. It is never below the monmap, because a
    /// leader ignores such a vote.
    /// - Parameter version: the numbers of that ceph-mon, such as `[19, 2, 6]`; empty to keep the cluster as it is.
    package init(version: [Int], in map: MonMap) {
        let installed = min(CephRelease(ofVersion: version), .newest)
        release = max(map.encodingLevel, installed)
        let ofFirstVersion = MonFeatures.supported(by: release).subtracting(.ofPointReleases)
        let ofInstalledVersion = ofFirstVersion.union(.backported(to: version))
        features = ofInstalledVersion.union(map.requiredFeatures)
    }
}

extension CephRelease {
    /// The release of a version such as `[19, 2, 6]`; unknown if the version is empty.
    init(ofVersion version: [Int]) {
        self.init(rawValue: UInt8(clamping: version.first ?? 0))
    }
}
