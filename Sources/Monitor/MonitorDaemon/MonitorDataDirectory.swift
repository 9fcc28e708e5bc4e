import CephAuth
import CephCluster
import CephEncoding
import Monitor
import MonitorServices
import MonitorStore
import NIOCore
import SystemPackage
import SystemSupport

/// Creates a monitor's data directory, as `ceph-mon --mkfs` does.
package enum MonitorDataDirectory {
    /// Creates `store.db`, `kv_backend` and `keyring` in a directory that is absent or empty.
    /// - Parameter engine: the engine of the new store.
    /// - Throws: ``StoreError`` if there is a store already.
    package static func mkfs(
        _ mkfs: MonitorMkfs, in directory: String, engine: StoreEngine = .leveldb
    ) throws {
        let database = "\(directory)/store.db"
        guard !FileSystem.exists(database) else {
            throw StoreError(
                .inputOutput, "\(directory) is not empty: it has a store.db. Nothing was changed")
        }
        try makeDirectory(directory)
        try makeDirectory(database)
        RepairFiles(directory: directory).keyCopy.remove()
        try write("\(engine.rawValue)\n", to: "\(directory)/kv_backend")
        var mkfs = mkfs
        if let keyring = mkfs.keyring {
            // Only the `mon.` key stays in the data directory. The other keys belong to the cluster's auth
            // database, and a key that is removed there must not survive in this file.
            let (own, others) = try MonitorKeyring.split(keyring)
            if !own.keys.isEmpty { try write(own.plain, to: "\(directory)/keyring") }
            mkfs.keyring = ByteBuffer(cephText: others.plain)
        }
        var options = StoreOptions()
        options.createIfMissing = true
        let store = try engine.open(database, options: options)
        try store.apply(mkfs.transaction, sync: true)
        try MonitorDirectory.sync(path: directory)
    }

    /// Replaces a small file atomically and durably. Only the owner can read it, at any time.
    ///
    /// The data is synced before the rename. Otherwise a power loss can leave an empty file, and ceph-mon aborts on an
    /// empty `external_log_to`.
    static func write(_ text: String, to path: String) throws { try write(text.cephBytes, to: path) }

    static func write(_ bytes: some Sequence<UInt8>, to path: String) throws {
        do {
            try FileSystem.replace(path, with: bytes)
        } catch {
            throw StoreError(.inputOutput, "cannot write \(path): \(error.code)", code: error.code)
        }
    }

    /// Creates a directory that only its owner can access. An existing directory is left unchanged.
    static func makeDirectory(_ path: String) throws {
        do {
            try FileSystem.makeDirectories(
                FileSystem.parent(of: String(path.reversed().drop { $0 == "/" }.reversed())))
            try FileSystem.makeDirectory(path, mode: 0o700)
        } catch {
            guard error.code == .fileExists else { throw StoreError(error) }
        }
    }
}

/// A keyring for a new cluster.
enum MonitorKeyring {
    /// Splits a keyring into the `mon.` key and all other keys.
    static func split(_ bytes: ByteBuffer) throws -> (own: KeyRing, others: KeyRing) {
        var others = try KeyRing(bytes: bytes)
        let own = others.monitors
        others.keys.removeValue(forKey: AuthEntityName(.mon))
        return (own, others)
    }

    /// Returns the text of a keyring with a new key for `mon.`.
    static func generate(_ kind: CryptoKey.Kind = .aes) -> String {
        "[mon.]\n\tkey = \(newKey(kind))\n\tcaps mon = \"allow *\"\n"
    }

    /// Writes a keyring with new keys for `mon.` and `client.admin`, readable by its owner only.
    /// - Throws: ``UsageError`` if there is a file already, which may hold keys in use.
    static func write(to path: String, kind: CryptoKey.Kind) throws {
        guard !FileSystem.exists(path) else {
            throw UsageError(
                "--generate-keyring: \(path) already exists, and may contain keys that are in use")
        }
        let caps = ["mds", "mgr", "mon", "osd"].map { "\tcaps \($0) = \"allow *\"\n" }.joined()
        try MonitorDataDirectory.write(
            "\(generate(kind))[client.admin]\n\tkey = \(newKey(kind))\n\(caps)", to: path)
    }

    private static func newKey(_ kind: CryptoKey.Kind) -> CryptoKey {
        var generator = SystemRandomNumberGenerator()
        return .generate(kind, now: UTime.now, using: &generator)
    }
}

extension KeyRing {
    /// A keyring with only the `mon.` key, because a monitor's own file must not admit any other entity.
    var monitors: KeyRing {
        let name = AuthEntityName(.mon)
        return KeyRing(keys[name].map { [name: $0] } ?? [:])
    }
}
