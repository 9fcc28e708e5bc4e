import CephCluster
import CephEncoding

/// The release and the features up to which a monitor lets the cluster rise by itself. Its vote carries them.
package struct ReleaseLimit: Equatable, Sendable {
    package let release: CephRelease
    package let features: MonFeatures

    /// The limit of a program that could open the stores of all its releases.
    package init(of program: MonitorProgram) {
        release = program.newest
        features = program.monFeatures
    }

    /// The limit of a host whose ceph-mon must still be able to open the store. It is never below the monmap, because a
    /// leader ignores such a vote.
    /// - Parameter version: the numbers of that ceph-mon, such as `[19, 2, 6]`; empty to keep the cluster as it is.
    package init(version: [Int], in map: MonMap) {
        release = max(map.level, min(CephRelease(rawValue: UInt8(clamping: version.first ?? 0)), .newest))
        features = MonFeatures.supported(by: release).subtracting(.ofPointReleases)
            .union(.backported(to: version)).union(map.requiredFeatures)
    }
}
