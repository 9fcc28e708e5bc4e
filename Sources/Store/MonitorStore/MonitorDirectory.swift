import CephEncoding
import DatabaseReader
import SystemSupport

/// A monitor's data directory: `store.db` and the small files next to it.
public struct MonitorDirectory: Sendable {
    /// The data directory; nil if only a database was given.
    public let path: String?
    /// The database directory.
    public let database: String

    /// - Parameter path: the data directory, or its `store.db`.
    public init(path: String) throws {
        var path = path
        while path.count > 1, path.hasSuffix("/") { path.removeLast() }
        do {
            guard try FileStatus(of: path).isDirectory else {
                throw StoreError(
                    .notAStore, "\(path) is a file: give a monitor's data directory, or its store.db")
            }
        } catch let error as SystemError {
            throw StoreError(.notAStore, "\(path): \(error.code)")
        }
        if FileSystem.isDirectory("\(path)/store.db") {
            self.init(path: path, database: "\(path)/store.db")
        } else if FileSystem.exists("\(path)/CURRENT") {
            self.init(path: Self.dataDirectory(ofDatabase: path), database: path)
        } else {
            try Self.refuseDanglingLink(in: path)
            throw Self.diagnose(notAStore: path)
        }
        try refuseOtherBackends()
    }

    private static func dataDirectory(ofDatabase path: String) -> String? {
        let named = path.split(separator: "/").last == "." ? FileSystem.resolved(path) ?? path : path
        return named.split(separator: "/").last == "store.db" ? FileSystem.parent(of: named) : nil
    }

    /// The error to report if `--mkfs` was interrupted before it created the database.
    package var unfinishedMkfs: StoreError? {
        guard DatabaseDirectory.isUnfinished(database) else { return nil }
        return StoreError(
            .notAStore,
            "\(database) has neither a CURRENT file nor any data, so --mkfs was probably interrupted; "
                + "run the monitor's --mkfs again")
    }

    /// Whether an error means that database files are corrupt or missing, so that the rest can be salvaged.
    public func canBeSalvaged(after error: StoreError) -> Bool {
        guard unfinishedMove == nil else { return false }
        guard error.kind == .notAStore else { return error.kind == .corruption }
        // A database that has lost its CURRENT file is reported as `notAStore`.
        let names = (try? namesOfFiles(in: database)) ?? []
        return names.contains {
            $0.hasPrefix("MANIFEST-") || [".ldb", ".sst", ".log"].contains(where: $0.hasSuffix)
        }
    }

    /// Explains why a directory is not a store. Usually it is the parent directory, or belongs to another
    /// user.
    private static func diagnose(notAStore path: String) -> StoreError {
        do {
            try FileSystem.requireAccess(toDirectory: path)
        } catch {
            return StoreError(
                .inputOutput,
                "\(path): \(error.code): it belongs to another user, usually 'ceph'; try as root")
        }
        let stores = ((try? namesOfFiles(in: path)) ?? []).filter {
            FileSystem.isDirectory("\(path)/\($0)/store.db")
        }
        let hint =
            stores.isEmpty
            ? "" : "; these subdirectories contain stores: \(stores.sorted().joined(separator: ", "))"
        return StoreError(
            .notAStore,
            "\(path) is not a monitor's data directory: it has neither store.db nor a database's CURRENT file\(hint)"
        )
    }

    private init(path: String?, database: String) {
        self.path = path
        self.database = database
    }

    /// Creates the data directory of a new store.
    /// - Parameters:
    ///   - path: an empty directory, or one that does not exist yet.
    ///   - engine: the engine of the new database.
    public static func create(path: String, engine: StoreEngine = .leveldb) throws -> MonitorDirectory {
        let existed = FileSystem.exists(path)
        if existed { try refuseUsed(path) }
        let directory = MonitorDirectory(path: path, database: "\(path)/store.db")
        try translated {
            if !existed { try FileSystem.makeDirectory(path, mode: 0o755) }
            // If another process does the same at this moment, only the one that succeeds here may write.
            try FileSystem.makeDirectory(directory.database, mode: 0o755)
        }
        do {
            try FileSystem.write("\(engine.rawValue)\n".utf8, to: "\(path)/kv_backend", mode: 0o666)
        } catch {
            directory.discard(keepingFolder: existed)
            throw StoreError(error)
        }
        return directory
    }

    /// Removes a new store, except its database, which must be gone already.
    /// - Parameter keepingFolder: whether to keep the directory itself, because it existed before.
    public func discard(keepingFolder: Bool) {
        guard let path else { return }
        for name in Self.smallFiles { try? FileSystem.remove("\(path)/\(name)") }
        try? FileSystem.removeDirectory(database)
        if !keepingFolder { try? FileSystem.removeDirectory(path) }
    }

    private static func refuseUsed(_ path: String) throws {
        guard !FileSystem.exists("\(path)/store.db/CURRENT") else {
            throw StoreError(
                .inputOutput, "\(path) already contains a store: give a path that does not exist yet")
        }
        do {
            // The root of a file system has `lost+found` even when it is otherwise empty.
            let names = try namesOfFiles(in: path).filter { $0 != "lost+found" }
            guard let name = names.min() else { return }
            throw StoreError(
                .inputOutput, "\(path) is not empty (\(name)): give a path that does not exist yet")
        } catch let error as DatabaseReaderError {
            throw StoreError(error)
        }
    }

    /// Syncs a new directory, its parent and its small files. The database syncs its own files.
    /// - Parameter path: the data directory, or a database alone.
    public static func sync(path: String) throws {
        try translated {
            for name in smallFiles where FileSystem.exists("\(path)/\(name)") {
                try FileSystem.sync("\(path)/\(name)")
            }
            try FileSystem.sync(path)
            try FileSystem.sync("\(path)/..")
        }
    }

    /// The files that a monitor keeps next to its store. The last three exist since Ceph 17.
    public static let smallFiles = [
        "keyring", "kv_backend", "min_mon_release", "ceph_version_when_created", "created_at",
        "external_log_to",
    ]

    /// The database library of the store (`kv_backend`); stores older than 0.94 do not name it.
    public var backend: String? { firstLine(of: "kv_backend") }

    /// The oldest release whose monitor may open this store (`min_mon_release`): its name, or before 15 its
    /// number.
    public var minMonRelease: String? { firstLine(of: "min_mon_release") }

    /// The release whose encodings the cluster's monitors write, taken from `min_mon_release`. A store
    /// without that file, or from an older release, counts as 16.2.
    public var release: CephRelease {
        let stored = minMonRelease.flatMap {
            CephRelease(name: $0) ?? UInt8($0).map(CephRelease.init(rawValue:))
        }
        return max(stored ?? .pacific, .pacific)
    }

    /// The engine that `kv_backend` names. If that file is missing or corrupt, the engine is detected from the database's
    /// files.
    public var engine: StoreEngine {
        if let engine = backend.flatMap(StoreEngine.init) { return engine }
        // Opening the database reports a directory that cannot be read.
        return (try? DatabaseDirectory.engine(of: database)) ?? .leveldb
    }

    /// A name that Ceph never had, next to a database of a known engine, means that `kv_backend` is corrupt.
    private func refuseOtherBackends() throws {
        guard let backend, StoreEngine(rawValue: backend) == nil else { return }
        guard try ["memdb", "kinetic"].contains(backend) || DatabaseDirectory.engine(of: database) == nil
        else {
            return
        }
        throw StoreError(
            .unsupported,
            "\(path ?? database) uses the unsupported backend \(backend) (named in kv_backend): only LevelDB "
                + "and RocksDB are supported")
    }

    /// Opens the database for writing.
    public func open(options: StoreOptions = StoreOptions()) throws -> any DatabaseStore {
        try engine.open(database, options: options)
    }

    private func firstLine(of name: String) -> String? {
        guard let path, let bytes = contentsIfReadable(of: "\(path)/\(name)") else { return nil }
        return String(cephBytes: bytes).split(separator: "\n").first.map(String.init)
    }
}
