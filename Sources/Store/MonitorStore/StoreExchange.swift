import CLinux
import DatabaseReader
import LevelDBWriter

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
    private let lock: FolderLock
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
        if directory.engine == engine { try FolderContents.refuseOther(than: engine, database) }
        do {
            guard let lock = try FolderLock.take(database) else {
                throw StoreError(.locked, "\(database) is open in another process; stop it first")
            }
            self.lock = lock
        } catch let error as LevelDBWriterError {
            throw StoreError(.inputOutput, error.description)
        }
        // An interrupted exchange may have left a partial new database at these paths, but never the old
        // database.
        FolderContents.remove(newDatabase)
        FolderContents.remove(Self.unfinishedCopy(of: database))
        try refuseWithoutExchange()
    }

    private static func newDatabase(of database: String) -> String { "\(database).converting" }

    /// The directory in which the new database is built until it is complete.
    public static func unfinishedCopy(of database: String) -> String {
        UnfinishedFolder.path(for: newDatabase(of: database))
    }

    /// Returns `START-N`, with a number above all that are in use.
    package static func freeName(_ start: String) -> String {
        "\(start)-\((numbers(after: start).last ?? 0) + 1)"
    }

    /// The numbers of the names `START-N` that are taken, in order. Some may have been removed.
    static func numbers(after start: String) -> [UInt32] {
        let name = (start.split(separator: "/").last ?? "") + "-"
        return FolderContents.names(parent(of: start)).compactMap { found in
            found.hasPrefix(name) ? UInt32(found.dropFirst(name.count)) : nil
        }.filter { $0 < .max }.sorted()
    }

    /// Verifies that the file system can exchange names before the copy is made, which can take long.
    private func refuseWithoutExchange() throws {
        let names = ["\(newDatabase).unfinished", newDatabase]
        defer { for name in names { rmdir(name) } }
        for name in names where mkdir(name, 0o755) != 0 { throw Self.failure(name) }
        guard Self.exchange(names[0], names[1]) else {
            let reason = String(cString: strerror(errno))
            throw StoreError(
                .unsupported,
                "the file system of \(directory.database) cannot exchange two directories (\(reason)): convert into a "
                    + "new directory instead (--into)")
        }
    }

    /// Exchanges the databases. The new one must be complete and closed.
    public func run() throws {
        try adoptOwner()
        try step { try Self.rename(newDatabase, oldDatabase) }
        if let folder = directory.path, directory.backend != engine.rawValue {
            try exchangeWithBackend(folder)
        } else {
            try step { try exchangeDatabases() }
            try sync(Self.parent(of: directory.database))
        }
    }

    private func exchangeWithBackend(_ folder: String) throws {
        let backend = "\(folder)/kv_backend"
        let marks = ["\(directory.database)/kv_backend", "\(oldDatabase)/kv_backend"]
        do {
            try step { try write(directory.engine, to: marks[0]) }
            try step { try write(engine, to: marks[1]) }
            try step { try replace(backend) { symlink("store.db/kv_backend", $0) == 0 } }
            try step { try exchangeDatabases() }
        } catch {
            // Roll back to the old state.
            try? write(directory.engine, to: backend)
            for mark in marks { unlink(mark) }
            FolderContents.remove(oldDatabase)
            throw error
        }
        // From here on the new database is the live one, even if a later step fails.
        try sync(folder)
        try step { try write(engine, to: backend) }
        try step { for mark in marks { unlink(mark) } }
    }

    private func step(_ body: () throws -> Void) throws {
        try willStep()
        try body()
    }

    private func exchangeDatabases() throws {
        guard Self.exchange(directory.database, oldDatabase) else { throw Self.failure(directory.database) }
    }

    static func exchange(_ one: String, _ other: String) -> Bool {
        let exchangeNames: UInt32 = 2
        return renameat2(AT_FDCWD, one, AT_FDCWD, other, exchangeNames) == 0
    }

    static func rename(_ old: String, _ new: String) throws {
        guard Glibc.rename(old, new) == 0 else { throw failure(new) }
    }

    private func write(_ engine: StoreEngine, to path: String) throws {
        try replace(path) { path in
            guard let file = fopen(path, "w") else { return false }
            let written = fputs("\(engine.rawValue)\n", file) >= 0 && fflush(file) == 0
            let synced = written && fsync(fileno(file)) == 0
            let own = owner
            _ = own.map { fchown(fileno(file), $0.user, $0.group) }
            fchmod(fileno(file), 0o600)
            return fclose(file) == 0 && synced
        }
    }

    /// Makes a file or link under a temporary name, then renames it.
    private func replace(_ path: String, make: (String) -> Bool) throws {
        let temporary = "\(path).new"
        unlink(temporary)
        guard make(temporary) else { throw Self.failure(temporary) }
        try Self.rename(temporary, path)
        try sync(Self.parent(of: path))
    }

    private func sync(_ path: String) throws {
        do {
            try DurableFolder.sync(path)
        } catch let error as LevelDBWriterError {
            throw StoreError(.inputOutput, error.description)
        }
    }

    /// Gives the new database the old one's owner, because the monitor may run as a different user than this
    /// program.
    private func adoptOwner() throws {
        guard let owner, owner.user != geteuid() || owner.group != getegid() else { return }
        for path in [newDatabase] + FolderContents.names(newDatabase).map({ "\(newDatabase)/\($0)" }) {
            guard chown(path, owner.user, owner.group) == 0 else { throw Self.failure(path) }
        }
    }

    private var owner: (user: uid_t, group: gid_t)? {
        var status = stat()
        return stat(directory.database, &status) == 0 ? (status.st_uid, status.st_gid) : nil
    }

    static func parent(of path: String) -> String {
        guard let slash = path.lastIndex(of: "/") else { return "." }
        return slash == path.startIndex ? "/" : String(path[..<slash])
    }

    static func failure(_ path: String) -> StoreError {
        StoreError(.inputOutput, "\(path): \(String(cString: strerror(errno)))")
    }
}
