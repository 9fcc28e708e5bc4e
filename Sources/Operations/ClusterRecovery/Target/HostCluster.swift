import CephCluster
import CephEncoding
import SystemSupport

/// The cluster to which a data directory belongs according to its host, for when its store cannot say.
struct HostCluster {
    let fsid: CephUUID
    /// The path that names the cluster.
    let witness: String

    /// Uses the fsid in a path of cephadm, or else the one in the host's configuration file.
    init?(of dataDirectory: String, root: String) {
        if let fsid = HostSearch.cluster(in: dataDirectory).flatMap({ CephUUID(String($0)) }) {
            self.fsid = fsid
            witness = dataDirectory
            return
        }
        witness = Self.configurationPath(in: root)
        guard let fsid = Self.option("fsid", in: root).flatMap({ CephUUID($0) }) else { return nil }
        self.fsid = fsid
    }

    /// The monitors in the host's configuration file, if that file is a cluster's.
    static func monitors(of fsid: CephUUID, root: String) -> [EntityAddressVector] {
        guard option("fsid", in: root).flatMap({ CephUUID($0) }) == fsid else { return [] }
        return option("mon_host", in: root).flatMap { try? MonHost.resolveAsClient($0) } ?? []
    }

    private static func configurationPath(in root: String) -> String {
        "\(root.hasSuffix("/") ? root : root + "/")etc/ceph/ceph.conf"
    }

    private static func option(_ name: String, in root: String) -> String? {
        let file = FileSystem.contents(ofRegularFile: configurationPath(in: root)).flatMap {
            try? ConfigFile(saved: $0)
        }
        return file?.value(of: name, in: ["mon", "global"])
    }
}
