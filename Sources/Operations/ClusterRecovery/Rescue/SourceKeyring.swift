import CephCluster
import CephEncoding
import ClusterFounding

/// A keyring among the sources of a recovery. The file does not name its cluster, so only the way in which it came does.
package struct SourceKeyring {
    package enum Origin: Equatable {
        /// The operator has named the file, or it has come with a store or the maps of this cluster.
        case confirmed
        /// An OSD's data directory, which names its cluster.
        case osd(cluster: String?)
        /// The file in which Ceph's programs look for this entity's key, next to a configuration file with this fsid.
        case configured(AuthEntityName, CephUUID)
        /// The search has found it elsewhere.
        case found
    }

    var ring: KeyRing
    /// The file, as shown in reports.
    let name: String
    let origin: Origin

    package init(_ ring: KeyRing, name: String = "a keyring", origin: Origin = .found) {
        (self.ring, self.name, self.origin) = (ring.withoutEmptyKeys, name, origin)
    }

    func isKnown(toBelongTo fsid: CephUUID) -> Bool {
        origin == .confirmed || origin == .osd(cluster: "\(fsid)")
    }
}
