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
        witness = "\(root.hasSuffix("/") ? root : root + "/")etc/ceph/ceph.conf"
        guard let bytes = FileSystem.contents(ofRegularFile: witness),
            let file = try? ConfigFile(saved: bytes),
            let fsid = file.value(of: "fsid", in: ["mon", "global"]).flatMap({ CephUUID($0) })
        else { return nil }
        self.fsid = fsid
    }
}
