import LevelDBWriter
import SystemSupport

/// Replaces the database of a data directory with a new one, which may use another engine, and keeps the old one.
///
/// Usually the two directories are exchanged, so that a crash at any moment leaves a complete store. A monitor opens its store by two
/// names, `store.db` and `kv_backend`, but Linux exchanges only one pair of names atomically. So `kv_backend` temporarily becomes a
/// symlink into `store.db`, and switches with it:
///
/// 1. The new database is built next to the old one, marked as unused, and renamed to the name that the old one will keep.
/// 2. Each database gets its own `kv_backend`, and the outer file becomes a symlink to `store.db/kv_backend`.
/// 3. The two directories are exchanged, and the mark is removed.
/// 4. `kv_backend` becomes a regular file again.
///
/// A `store.db` that must stay in its place, such as a link, a mount point or a directory with other files, holds the new and the kept database as subdirectories,
/// and only its files are replaced. If a crash interrupts that, `monstore-tool compact` or the monitor's start finishes it.
///
/// The old database is locked from the start, so that no monitor can write to it.
public final class StoreExchange {
    static let innerBackend = "store.db/kv_backend"
    /// The file by which a database with a kept name shows that it has never been the store.
    static let unusedMark = "NEVER-USED"

    /// The path at which to make the new database. Nothing is there yet.
    public let newDatabase: String
    /// The path of the old database after the exchange.
    public let oldDatabase: String
    /// Whether the directories will be exchanged, as opposed to their files.
    package let isAtomic: Bool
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
    /// - Throws: ``StoreError`` if a monitor is running on the directory.
    public convenience init(
        _ directory: MonitorDirectory, by engine: StoreEngine, reason: String = "conversion"
    ) throws {
        if directory.engine == engine, directory.unfinishedMove == nil {
            try DatabaseDirectory.refuseOther(than: engine, directory.database)
        }
        try self.init(directory, by: engine, newSuffix: "converting", keptSuffix: "before-\(reason)")
    }

    /// - Parameters:
    ///   - newSuffix: `converting` or `incoming`, the end of the new database's name.
    ///   - keptSuffix: the old database becomes `store.db.SUFFIX-N`.
    package init(_ directory: MonitorDirectory, by engine: StoreEngine, newSuffix: String, keptSuffix: String)
        throws
    {
        self.directory = directory
        self.engine = engine
        let database = directory.database
        lock = try DatabaseDirectory.lock(database)
        // Only a store whose move can never be finished may be replaced.
        if let record = directory.unfinishedMove, record.source.map(FileSystem.exists) != false {
            throw StoreError(.notAStore, record.description)
        }
        // An interrupted exchange may have left a partial new database at these paths, but never the old
        // database.
        for new in Self.stems(of: database).map({ "\($0).\(newSuffix)" }) {
            DatabaseDirectory.remove(new)
            DatabaseDirectory.remove(UnfinishedDirectory.path(for: new))
        }
        // An exchange may have been killed right after it took effect.
        try Self.removeUnusedMark(from: database)
        isAtomic = DatabaseDirectory.canBeExchanged(database)
        let stem = isAtomic ? database : Self.innerStem(of: database)
        newDatabase = "\(stem).\(newSuffix)"
        oldDatabase =
            "\(stem).\(keptSuffix)-\((Self.numbered(keptSuffix, of: database).last?.number ?? 0) + 1)"
    }

    /// Exchanges the databases. The new one must be complete and closed. If the old one stays, the new one is removed.
    public func run() throws {
        defer { if directory.unfinishedMove == nil { DatabaseDirectory.remove(newDatabase) } }
        try StoreAccess(ofDatabase: directory.database).apply(toDatabase: newDatabase)
        if isAtomic, try exchangeDirectories() { return }
        try replaceFiles()
    }

    /// - Returns: false, with nothing changed, if the file system cannot exchange them. NFS and overlayfs are examples.
    private func exchangeDirectories() throws -> Bool {
        let parent = FileSystem.parent(of: directory.database)
        // An interrupted exchange may have left the link, whose target would leave with the old database.
        let isLinked =
            directory.path.flatMap { FileSystem.linkTarget(of: "\($0)/kv_backend") } == Self.innerBackend
        let dataDirectory = directory.backend == engine.rawValue && !isLinked ? nil : directory.path
        let oldEngine = directory.engine
        let marks = ["\(directory.database)/kv_backend", "\(oldDatabase)/kv_backend"]
        func settleBackend(as engine: StoreEngine) throws {
            guard let dataDirectory else { return }
            try step { try directory.writeBackend(engine, to: "\(dataDirectory)/kv_backend") }
            try step { for mark in marks { try? FileSystem.remove(mark) } }
        }
        try step {
            try FileSystem.write([], to: "\(newDatabase)/\(Self.unusedMark)", mode: 0o644)
            try FileSystem.syncDirectory(newDatabase)
            try FileSystem.rename(newDatabase, to: oldDatabase)
        }
        do {
            if let dataDirectory {
                try step { try directory.writeBackend(oldEngine, to: marks[0]) }
                try step { try directory.writeBackend(engine, to: marks[1]) }
                try step { try linkBackend(in: dataDirectory) }
            }
            try willStep()
            try DatabaseDirectory.exchange(directory.database, oldDatabase)
        } catch {
            try? settleBackend(as: oldEngine)
            try translated { try FileSystem.rename(oldDatabase, to: newDatabase) }
            try Self.removeUnusedMark(from: newDatabase)
            guard error is SystemError else { throw error }
            return false
        }
        // From here on the new database is the live one, even if a later step fails.
        try translated { try FileSystem.syncDirectory(parent) }
        try Self.removeUnusedMark(from: directory.database)
        try settleBackend(as: engine)
        return true
    }

    private static func removeUnusedMark(from database: String) throws {
        guard FileSystem.exists("\(database)/\(unusedMark)") else { return }
        try translated {
            try FileSystem.remove("\(database)/\(unusedMark)")
            try FileSystem.syncDirectory(database)
        }
    }

    private func linkBackend(in dataDirectory: String) throws {
        let temporary = "\(dataDirectory)/kv_backend.new"
        try? FileSystem.remove(temporary)
        try FileSystem.makeSymlink(temporary, to: Self.innerBackend)
        try FileSystem.rename(temporary, to: "\(dataDirectory)/kv_backend")
        try FileSystem.syncDirectory(dataDirectory)
    }

    private func replaceFiles() throws {
        try step(keepOldFiles)
        let move = StoreMove(directory, lock: lock)
        move.willStep = willStep
        let name = newDatabase.split(separator: "/").last ?? ""
        try move.run(from: isAtomic ? "../\(name)" : String(name))
    }

    /// The kept database gets its name only when it is complete, because an undo trusts that name.
    private func keepOldFiles() throws {
        let unfinished = UnfinishedDirectory.path(for: newDatabase)
        try FileSystem.makeDirectory(unfinished, mode: 0o700)
        defer { DatabaseDirectory.remove(unfinished) }
        for name in try DatabaseDirectory.names(directory.database)
        where DatabaseDirectory.isData(name) || name == "CURRENT" {
            try DatabaseDirectory.linkOrCopy(name, from: directory.database, to: unfinished)
        }
        try StoreAccess.copy(from: directory.database, to: unfinished)
        try FileSystem.syncDirectory(unfinished)
        try FileSystem.rename(unfinished, to: oldDatabase)
        try FileSystem.syncDirectory(newDatabase)
        try FileSystem.syncDirectory(FileSystem.parent(of: oldDatabase))
    }

    private func step(_ body: () throws -> Void) throws {
        try willStep()
        try translated(body)
    }
}
