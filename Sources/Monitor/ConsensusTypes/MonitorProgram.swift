import CephCluster
import CephEncoding

/// The monitor implementation as its peers see it. Simulations also model the ceph-mon of each release.
package struct MonitorProgram: Hashable, Sendable {
    /// The newest release that the program supports.
    package var newest: CephRelease
    /// Whether the program is ceph-mon, whose release the cluster follows.
    package var isCephMon: Bool

    /// The metadata key that identifies a monitor as swift-ceph-mon.
    package static let metadataKey = "monitor_program"

    /// The metadata key of a monitor that keeps a renewed blocklist entry beyond its time in the osdmap.
    package static let renewalsKey = "monitor_keeps_renewals"

    /// The metadata key with the version of Ceph on a monitor's host. It exists only while that version would upgrade the cluster.
    package static let upgradeKey = "ceph_version_installed"

    package static let own = MonitorProgram(newest: .newest, isCephMon: false)

    package init(newest: CephRelease, isCephMon: Bool) {
        self.newest = newest
        self.isCephMon = isCephMon
    }

    /// The feature bits of the program's connections.
    package var features: CephFeatures { isCephMon ? .all(of: newest) : .own }
    package var monFeatures: MonFeatures { .supported(by: newest) }
}
