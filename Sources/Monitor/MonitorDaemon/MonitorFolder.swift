import CephAuth
import CephEncoding
import CephTypes
import FoundationEssentials
import Monitor
import MonitorStore
import NIOCore
import SystemPackage

#if canImport(Glibc)
    import Glibc
#endif

/// Creates a monitor's data directory, as `ceph-mon --mkfs` does.
public enum MonitorFolder {
    /// Creates `store.db`, `kv_backend` and `keyring` in a directory that is absent or empty.
    /// - Parameter engine: the engine of the new store.
    /// - Throws: ``StoreError`` if there is a store already.
    public static func mkfs(
        _ mkfs: MonitorMkfs, in folder: String, engine: StoreEngine = .leveldb
    ) throws {
        let database = "\(folder)/store.db"
        guard !FileManager.default.fileExists(atPath: database) else {
            throw StoreError(.inputOutput, "\(folder) is not empty: it has a store.db. Nothing was changed")
        }
        try makeFolder(folder)
        try makeFolder(database)
        try write("\(engine.rawValue)\n", to: "\(folder)/kv_backend")
        var mkfs = mkfs
        if let keyring = mkfs.keyring {
            // Only the `mon.` key stays in the data directory. The other keys belong to the cluster's auth
            // database, and a key that is removed there must not survive in this file.
            let (own, others) = try MonitorKeyring.split(keyring)
            if !own.keys.isEmpty { try write(own.plain, to: "\(folder)/keyring") }
            mkfs.keyring = ByteBuffer(string: others.plain)
        }
        var options = StoreOptions()
        options.createIfMissing = true
        let store = try engine.open(database, options: options)
        try store.apply(mkfs.transaction, sync: true)
        try MonitorDirectory.sync(path: folder)
    }

    /// Replaces a small file atomically and durably. Only the owner can read it, at any time.
    ///
    /// The data is synced before the rename. Otherwise a power loss can leave an empty file, and ceph-mon aborts on an
    /// empty `external_log_to`.
    static func write(_ text: String, to path: String) throws { try write(text.utf8, to: path) }

    static func write(_ bytes: some Sequence<UInt8>, to path: String) throws {
        let new = "\(path).new"
        unlink(new)
        do {
            let file = try FileDescriptor.open(
                FilePath(new), .writeOnly, options: [.create, .exclusiveCreate, .closeOnExec],
                permissions: .ownerReadWrite)
            try file.closeAfter {
                try file.writeAll(bytes)
                try sync(file)
            }
            guard rename(new, path) == 0 else { throw Errno(rawValue: errno) }
            let parent = FilePath(path).removingLastComponent()
            let directory = try FileDescriptor.open(
                parent.isEmpty ? "." : parent, .readOnly, options: [.directory, .closeOnExec])
            try directory.closeAfter { try sync(directory) }
        } catch {
            throw StoreError(.inputOutput, "\(path) cannot be written: \(error)")
        }
    }

    private static func sync(_ file: SystemPackage.FileDescriptor) throws {
        guard fsync(file.rawValue) == 0 else { throw Errno(rawValue: errno) }
    }

    /// Creates a directory that only its owner can access. An existing directory is left unchanged.
    private static func makeFolder(_ path: String) throws {
        let parent = FilePath(path).removingLastComponent().string
        if !parent.isEmpty {
            try FileManager.default.createDirectory(atPath: parent, withIntermediateDirectories: true)
        }
        guard mkdir(path, 0o700) == 0 || errno == EEXIST else {
            throw StoreError(.inputOutput, "\(path) cannot be made: \(String(cString: strerror(errno)))")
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
    static func write(to path: String, kind: CryptoKey.Kind = .aes) throws {
        guard !FileManager.default.fileExists(atPath: path) else {
            throw UsageError("--generate-keyring: \(path) is there already, and may hold keys in use")
        }
        let caps = ["mds", "mgr", "mon", "osd"].map { "\tcaps \($0) = \"allow *\"\n" }.joined()
        try MonitorFolder.write(
            "\(generate(kind))[client.admin]\n\tkey = \(newKey(kind))\n\(caps)", to: path)
    }

    private static func newKey(_ kind: CryptoKey.Kind) -> CryptoKey {
        var generator = SystemRandomNumberGenerator()
        return .generate(kind, now: SystemTime.now, using: &generator)
    }
}

extension KeyRing {
    /// A keyring with only the `mon.` key, because a monitor's own file must not admit any other entity.
    var monitors: KeyRing {
        let name = AuthEntityName(.mon)
        return KeyRing(keys[name].map { [name: $0] } ?? [:])
    }
}
