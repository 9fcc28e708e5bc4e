import ByteText
import CephCluster
import CephEncoding
import SystemSupport

extension KeyRing {
    /// A warning if this keyring has the `mon.` key, and every user of the host can read its file.
    package func exposureWarning(forFile path: String) -> String? {
        guard keys.contains(AuthEntityName(.mon)), FileSystem.isReadableByOthers(path) else { return nil }
        return
            "warning: every user can read the mon. key in \(path), which grants full control of the cluster; "
            + "run: chmod o-r \(Escape.shellWord(path))"
    }
}
