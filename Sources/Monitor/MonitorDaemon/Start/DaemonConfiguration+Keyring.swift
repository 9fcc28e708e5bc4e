import CephTypes
import NIOCore
import SystemSupport

extension DaemonConfiguration {
    /// The key of `mon.` that a running monitor uses. Other entries are dropped, because only the cluster's
    /// auth database decides which clients are admitted.
    ///
    /// The file in the data directory comes first, as in `ceph-mon`: the `keyring` option often names the
    /// administrator's file for every program. The other files are used only if the data directory has no
    /// key.
    var monitorKeyring: KeyRing {
        let paths = ["\(dataDirectory)/keyring", commandLine.keyring, path("keyring")].compactMap(\.self)
        for path in paths {
            guard let data = FileSystem.contents(ofRegularFile: path),
                let keyring = try? KeyRing(bytes: ByteBuffer(bytes: data)).monitors, !keyring.keys.isEmpty
            else { continue }
            return keyring
        }
        return KeyRing()
    }
}
