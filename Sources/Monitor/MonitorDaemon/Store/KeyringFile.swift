import CephCluster
import CephEncoding
import MonitorStore
import NIOCore
import SystemSupport

/// The file `keyring` in a monitor's data directory.
struct KeyringFile: Sendable {
    let path: String

    /// Replaces the entry of `mon.`, and keeps all other entries.
    func save(_ entry: EntityAuth) throws {
        var keyring = KeyRing()
        if FileSystem.exists(path) {
            keyring = try KeyRing(bytes: ByteBuffer(bytes: Files.contents(of: path, for: "the keyring")))
        }
        let name = AuthEntityName(.mon)
        // The file may be read-only, and the operator may have updated it already.
        guard keyring.keys[name]?.key != entry.key else { return }
        keyring.keys[name] = entry
        try MonitorDataDirectory.write(keyring.plain, to: path)
    }
}
