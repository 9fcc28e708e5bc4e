import CephAuth
import CephCluster
import CephEncoding
import ClusterFounding
import Monitor
import MonitorServices

extension Monitor {
    /// Says which of the cluster's keys the monmap's ciphers refuse; nil if they admit all. An injected monmap may allow fewer
    /// key types than the cluster uses.
    var lockout: String? {
        guard let lockout = monmap.ciphers.lockout(of: KeyRing(services.auth.keyServer?.data.secrets ?? [:]))
        else { return nil }
        return
            "the monmap's auth_allowed_ciphers \(lockout). To admit them, inject a map that was edited with "
            + "'monmaptool --auth-allowed-ciphers aes,aes256k FILE'"
    }
}
