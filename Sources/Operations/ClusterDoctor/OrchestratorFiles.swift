import ClusterRecovery
import SystemSupport

/// The configuration on a host of Rook, MicroCeph or cephadm that has none in `/etc/ceph`.
package struct OrchestratorFiles {
    package let configuration: String
    /// Names the keyring next to the configuration, which the orchestrator's own clients see in `/etc/ceph`.
    package let overrides: [(name: String, value: String)]

    /// Fails if there is no such file.
    package init?(root: String = "") {
        guard let path = Deployment.configurationFiles(root: root).first else { return nil }
        let names = ["client.admin.keyring", "ceph.client.admin.keyring", "ceph.keyring"]
        let keyring = names.map { "\(FileSystem.parent(of: path))/\($0)" }.first(where: FileSystem.exists)
        (configuration, overrides) = (path, keyring.map { [("keyring", $0)] } ?? [])
    }
}
