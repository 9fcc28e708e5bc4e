import CLinux
import DatabaseReader
import LevelDBWriter
import SystemPackage
import SystemSupport

#if canImport(Glibc)
    import Glibc
#endif

/// Replaces the database of a data directory with a new one, which may use another engine. A crash at any
/// moment leaves a complete store, either the old or the new one.
///
/// A monitor opens its store by two names, `store.db` and `kv_backend`, but Linux exchanges only one pair of
/// names atomically. So `kv_backend` temporarily becomes a symlink into `store.db`, and switches with it:
///
/// 1. The new database is built next to the old one, and renamed to the name that the old one will keep.
/// 2. Each database gets its own `kv_backend`, and the outer file becomes a symlink to `store.db/kv_backend`.
/// 3. The two directories are exchanged.
/// 4. `kv_backend` becomes a regular file again.
///
/// The old database is locked from the start, so that no monitor can write to it.
public final class StoreExchange {
    /// The path at which to make the new database. Nothing is there yet.
    public let newDatabase: String
    /// The path of the old database after the exchange.
    public let oldDatabase: String
    let directory: MonitorDirectory
    private let engine: StoreEngine
    private let lock: DatabaseLock
    /// Called before every step. Tests copy the directory here to see what a crash at this moment would
    /// leave.
    package var willStep: () throws -> Void = {}

    /// Locks the old database and prepares the exchange.
    /// - Parameters:
    ///   - directory: the data directory.
    ///   - engine: the engine of the new database.
    ///   - reason: part of the old database's new name, `store.db.before-REASON-N`.
    /// - Throws: ``StoreError`` if a monitor is running on the directory, or its file system cannot exchange
    ///   names.
    public init(
        _ directory: MonitorDirectory, by engine: StoreEngine, reason: String = "conversion"
    ) throws {
        self.directory = directory
        self.engine = engine
        let database = directory.database
        newDatabase = Self.newDatabase(of: database)
        oldDatabase = Self.freeName("\(database).before-\(reason)")
        try StoreHolder.refuse(database)
        try DatabaseDirectory.refuseMountPoint(database)
        if directory.engine == engine { try DatabaseDirectory.refuseOther(than: engine, database) }
        lock = try Self.lock(database)
        // An interrupted exchange may have left a partial new database at these paths, but never the old
        // database.
        DatabaseDirectory.remove(newDatabase)
        DatabaseDirectory.remove(Self.unfinishedCopy(of: database))
        try refuseWithoutExchange()
    }

    static func lock(_ database: String) throws -> DatabaseLock {
        do {
            if let lock = try DatabaseLock.take(database) { return lock }
        } catch let error as LevelDBWriterError {
            throw StoreError(.inputOutput, error.description)
        }
        throw StoreError(.locked, "\(database) is open in another process; stop it first")
    }

    private static func newDatabase(of database: String) -> String { "\(database).converting" }

    /// The directory in which the new database is built until it is complete.
    public static func unfinishedCopy(of database: String) -> String {
        UnfinishedDirectory.path(for: newDatabase(of: database))
    }

    /// Returns `START-N`, with a number above all that are in use.
    package static func freeName(_ start: String) -> String {
        "\(start)-\((numbers(after: start).last ?? 0) + 1)"
    }

    /// The numbers of the names `START-N` that are taken, in order. Some may have been removed.
    static func numbers(after start: String) -> [UInt32] {
        let name = (start.split(separator: "/").last ?? "") + "-"
        return DatabaseDirectory.names(FileSystem.parent(of: start)).compactMap { found in
            found.hasPrefix(name) ? UInt32(found.dropFirst(name.count)) : nil
        }.filter { $0 < .max }.sorted()
    }

    /// Verifies that the file system can exchange names before the copy is made, which can take long.
    private func refuseWithoutExchange() throws {
        let names = ["\(newDatabase).unfinished", newDatabase]
        defer { for name in names { try? FileSystem.removeDirectory(name) } }
        for name in names { try translated { try FileSystem.makeDirectory(name, mode: 0o755) } }
        do {
            try Self.exchange(names[0], names[1])
        } catch {
            throw StoreError(
                .unsupported,
                "the file system of \(directory.database) cannot exchange two directories (\(error.code)): convert into a "
                    + "new directory instead (--into)")
        }
    }

    /// Exchanges the databases. The new one must be complete and closed.
    public func run() throws {
        try StoreAccess(ofDatabase: directory.database).apply(toDatabase: newDatabase)
        try step { try FileSystem.rename(newDatabase, to: oldDatabase) }
        if let dataDirectory = directory.path, directory.backend != engine.rawValue {
            try exchangeWithBackend(dataDirectory)
        } else {
            try step { try Self.exchange(directory.database, oldDatabase) }
            try sync(FileSystem.parent(of: directory.database))
        }
    }

    private func exchangeWithBackend(_ dataDirectory: String) throws {
        let backend = "\(dataDirectory)/kv_backend"
        let marks = ["\(directory.database)/kv_backend", "\(oldDatabase)/kv_backend"]
        do {
            try step { try write(directory.engine, to: marks[0]) }
            try step { try write(engine, to: marks[1]) }
            try step { try replace(backend) { try FileSystem.makeSymlink($0, to: "store.db/kv_backend") } }
            try step { try Self.exchange(directory.database, oldDatabase) }
        } catch {
            // Roll back to the old state.
            try? write(directory.engine, to: backend)
            for mark in marks { try? FileSystem.remove(mark) }
            DatabaseDirectory.remove(oldDatabase)
            throw error
        }
        // From here on the new database is the live one, even if a later step fails.
        try sync(dataDirectory)
        try step { try write(engine, to: backend) }
        try step { for mark in marks { try? FileSystem.remove(mark) } }
    }

    private func step(_ body: () throws -> Void) throws {
        try willStep()
        try translated(body)
    }

    /// Atomically swaps two names.
    static func exchange(_ one: String, _ other: String) throws(SystemError) {
        let exchangeNames: UInt32 = 2
        guard renameat2(AT_FDCWD, one.cephCString, AT_FDCWD, other.cephCString, exchangeNames) != 0 else {
            return
        }
        let code = Errno.last
        throw SystemError("exchange \(one) with", other, code)
    }

    private func write(_ engine: StoreEngine, to path: String) throws {
        let mode = directory.path.flatMap { try? FileStatus(of: "\($0)/kv_backend").mode } ?? 0o600
        try replace(path) { path in
            let file = try OpenFile(overwriting: path, mode: 0o666)
            try file.write("\(engine.rawValue)\n".utf8)
            try file.sync()
            if let owner { try? file.setOwner(owner) }
            try? file.setMode(mode)
            try file.close()
        }
    }

    /// Makes a file or link under a temporary name, then renames it.
    private func replace(_ path: String, make: (String) throws -> Void) throws {
        let temporary = "\(path).new"
        try? FileSystem.remove(temporary)
        try make(temporary)
        try FileSystem.rename(temporary, to: path)
        try sync(FileSystem.parent(of: path))
    }

    private func sync(_ path: String) throws { try translated { try FileSystem.sync(path) } }

    private var owner: FileOwner? { try? FileStatus(of: directory.database).owner }
}
