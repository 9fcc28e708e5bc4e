import CephCluster
import CephEncoding

/// The abilities that a monitor announces to its peers. The environment supplies them, so a simulation can model the
/// ceph-mon of each release with the same protocol code.
package struct MonitorProgram: Hashable, Sendable {
    /// The newest release that the program supports.
    package var newest: CephRelease
    /// The feature bits of the program's connections.
    package let features: CephFeatures
    /// The highest mode of a quorum that the program leads.
    package let bestMode: QuorumMode
    /// The program's entries in a monitor's metadata.
    package let metadata: [String: String]
    /// The bits that the program sets in the number of each request that it forwards.
    package let requestNumberBits: UInt64

    package static let own = swiftCephMon(upTo: .newest)

    package static func swiftCephMon(upTo release: CephRelease) -> MonitorProgram {
        MonitorProgram(
            newest: release, features: .own, bestMode: .heartbeats,
            metadata: [metadataKey: "swift-ceph-mon", renewalsKey: "true", keyFollowerKey: "true"],
            requestNumberBits: readByPeonBit | sendsMapsBit)
    }

    package static func cephMon(_ release: CephRelease) -> MonitorProgram {
        MonitorProgram(
            newest: release, features: .all(of: release), bestMode: .foreignLeader, metadata: [:],
            requestNumberBits: 0)
    }

    package var monFeatures: MonFeatures { .supported(by: newest) }
}

// MARK: Metadata

extension MonitorProgram {
    /// The metadata key that identifies a monitor as swift-ceph-mon.
    package static let metadataKey = "monitor_program"

    /// The metadata key of a monitor that keeps a renewed blocklist entry beyond its time in the osdmap.
    package static let renewalsKey = "monitor_keeps_renewals"

    /// The metadata key of a monitor that takes the `mon.` key from the auth database.
    package static let keyFollowerKey = "monitor_follows_key"

    /// The metadata key with the version of Ceph on a monitor's host. It exists only while that version would upgrade the cluster.
    package static let upgradeKey = "ceph_version_installed"
}

// MARK: Request numbers

extension MonitorProgram {
    /// Set in the request numbers of a monitor that replies from marks. The numbers of ceph-mon and of
    /// earlier versions of swift-ceph-mon never grow large enough to have this bit.
    package static let readByPeonBit: UInt64 = 1 << 62
    /// In a request's number: the peon waits for the commit before it sends maps. Earlier versions could send outdated maps.
    package static let sendsMapsBit: UInt64 = 1 << 61
}
