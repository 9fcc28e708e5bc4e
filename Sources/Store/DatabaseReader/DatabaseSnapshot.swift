/// A point-in-time view of a LevelDB or RocksDB directory. Reading never changes the directory: no lock is
/// taken, no file is written, and no access time is updated (except on other users' files, where only root
/// can prevent that). Read-only mounts, and stores that a running process writes to, can therefore be read.
///
/// The snapshot keeps its files open until it and all of its cursors are released.
///
/// The libraries cannot read this way. LevelDB always takes the lock and replays its log into a new table, and
/// RocksDB fails while a writer deletes files. A snapshot reads CURRENT and the MANIFEST, opens every live
/// file, and starts again if the MANIFEST has grown meanwhile.
public final class DatabaseSnapshot: Sendable {
    private static let mostTries = 50
    /// The total read-ahead memory of one cursor, shared by its child cursors.
    private static let readaheadBudget = 64 << 20

    /// The newest sequence number in the snapshot.
    public let lastSequence: UInt64
    /// The number that the MANIFEST gives to the next file.
    package let nextFileNumber: UInt64
    /// The lowest number of a log whose contents are not in tables yet.
    package let oldestLogNumber: UInt64
    /// Whether the write-ahead log has been deleted. Both engines have a log once they have opened a database, which adds
    /// an edit to the MANIFEST. An offline copy has only one edit, and an engine's repair sets the log number to 0.
    package let hasLostLog: Bool
    /// Whether the log that the MANIFEST expects is missing, while older ones exist. It may have been deleted, but a failed start
    /// of RocksDB 6 leaves the same files, and loses nothing.
    package let hasOnlyObsoleteLogs: Bool
    /// The logs whose last record a power loss has filled with zeros, with the offset of that record.
    package let zeroFilledTails: [String: Int]
    /// The hole at which the logs end, if there is one: in a log's padding, or in writes that were never synced.
    package let hole: LogHole?
    /// Which library wrote the store last.
    public let engine: DatabaseEngine
    /// The live tables, by level: at least seven lists.
    public let levels: [[DatabaseTableInfo]]
    /// The logs whose contents are in no table yet, ascending by number.
    public let logs: [DatabaseFileInfo]
    /// The MANIFEST in use, with the number of bytes that were read.
    public let manifest: DatabaseFileInfo
    /// Every file in the directory, sorted by name, including leftovers and the engine's info log.
    public let files: [DatabaseFileInfo]

    /// The live tables of all levels.
    public var tableFiles: [DatabaseTableInfo] { levels.flatMap { $0 } }
    /// The total size in bytes of all files in the directory.
    public var totalBytes: UInt64 { files.reduce(0) { $0 &+ $1.size } }
    /// The names of the files that make up the store. Any other file may be deleted.
    package var namesInUse: Set<String> {
        Set([FileNames.current, manifest.name] + logs.map(\.name) + tableFiles.map(\.name))
    }

    /// The sequence number of the last change in the logs; nil if they are empty.
    package var lastLoggedSequence: UInt64? { memTable.lastSequence > 0 ? memTable.lastSequence : nil }

    /// Whether a log was written with `wal_compression`.
    package let hasCompressedLog: Bool

    let tables: [[TableFile]]
    let deletedRanges: DeletedRangeSource
    /// The name of a log with a record that a reader may skip.
    let logWithIgnorableRecord: String?
    private let memTable: MemTable
    private let cache: TableCache

    /// Opens the store in the directory `path`, which contains CURRENT. With `verifyChecksums`, every table
    /// block is verified when it is read; logs and the MANIFEST always are.
    /// - Throws: ``DatabaseReaderError``.
    public convenience init(path: String, verifyChecksums: Bool = true) throws {
        try self.init(path: path, verifyChecksums: verifyChecksums, maximumTables: nil)
    }

    /// Opens a store whose newest log may have a hole that a power loss has left.
    package convenience init(path: String, verifyChecksums: Bool, isUnsynced: LogHole.Witness) throws {
        try self.init(
            path: path, verifyChecksums: verifyChecksums, maximumTables: nil, isUnsynced: isUnsynced)
    }

    /// Opens a store whose lock the caller holds, so that no other process can change it.
    package convenience init(lockedPath path: String) throws {
        try self.init(path: path, verifyChecksums: true, maximumTables: nil, isLocked: true)
    }

    /// `maximumTables` stands in for the process's limit of open files.
    init(
        path: String, verifyChecksums: Bool, maximumTables: Int?, isLocked: Bool = false,
        isUnsynced: LogHole.Witness = { _ in false }
    ) throws {
        let directory = try OpenDirectory(path: path)
        let opener = StoreOpener(directory, maximumTables: maximumTables, isLocked: isLocked)
        let (store, logContents) = try Self.read(opener, directory, isUnsynced: isUnsynced)
        memTable = logContents.table
        logs = logContents.files
        zeroFilledTails = logContents.zeroFilledTails
        hole = logContents.hole
        logWithIgnorableRecord = logContents.logWithIgnorableRecord
        hasCompressedLog = logContents.hasCompressedLog
        tables = store.tables
        levels = store.tables.map { $0.map(DatabaseTableInfo.init) }
        lastSequence = max(store.version.lastSequence, memTable.lastSequence)
        nextFileNumber = store.version.nextFileNumber
        oldestLogNumber = store.version.logNumber
        manifest = store.manifest
        files = try directory.names().sorted().compactMap { name in
            try directory.status(of: name).map { DatabaseFileInfo(name: name, size: UInt64($0.size)) }
        }
        cache = TableCache(verifyChecksums: verifyChecksums)
        engine =
            store.version.isOfRocksDB || files.contains { $0.name == FileNames.identity }
            ? .rocksDB : .levelDB
        deletedRanges = DeletedRangeSource(
            logged: memTable.deletedRanges, tables: engine == .rocksDB ? Array(tables.joined()) : [],
            lastSequence: lastSequence, verifyChecksums: verifyChecksums)
        // A backup has its logs, wherever the database kept them.
        if engine == .rocksDB, logs.isEmpty, directory.backup == nil {
            try OptionsFile.requireLogs(in: directory, names: files.map(\.name))
        }
        let lacksLog = logs.isEmpty && store.version.editCount > 1 && oldestLogNumber > 0
        hasOnlyObsoleteLogs =
            lacksLog && engine == .rocksDB && files.contains { FileNames.logNumber($0.name) != nil }
        // A backup leaves out an empty log. Its restore has OPTIONS but no IDENTITY, until RocksDB opens it.
        let names = files.map(\.name)
        let isFreshlyRestored =
            !names.contains(FileNames.identity) && names.contains { $0.hasPrefix("OPTIONS-") }
        hasLostLog = lacksLog && !hasOnlyObsoleteLogs && !isFreshlyRestored
    }

    /// Opens the files and reads the logs. Everything is read again if a writer may have interfered: RocksDB can rename an
    /// obsolete log and overwrite it, and a record that is replacing a log's padding looks corrupt until it is complete.
    private static func read(
        _ opener: StoreOpener, _ directory: OpenDirectory, isUnsynced: LogHole.Witness
    ) throws -> (StoreFiles, LogContents) {
        var suspect: String?
        var suspectedCorruption: String?
        for _ in 0..<mostTries {
            let store = try opener.open()
            let result = Result { try LogContents(store.logs, in: directory, isUnsynced: isUnsynced) }
            let isOverwritten = try store.logs.contains { try directory.hasRenamed($0.file, from: $0.name) }
            if isOverwritten { continue }
            if case .failure(let error as DatabaseReaderError) = result, error.kind == .corruption,
                error.description != suspectedCorruption
            {
                suspectedCorruption = error.description
                for log in store.logs { log.file.waitForWrite() }
                continue
            }
            let logs = try result.get()
            guard let table = try ForgottenTables.first(beside: store, logs, in: directory) else {
                try logs.requireStart(after: store.version.lastSequence, in: directory)
                return (store, logs)
            }
            // A writer may have just created the table, in which case the next attempt finds it in the
            // MANIFEST.
            if table == suspect { throw ForgottenTables.failure(table, store, in: directory) }
            suspect = table
        }
        throw DatabaseReaderError(
            .changing, file: directory.displayName,
            reason: "a writer changed the logs during each of \(mostTries) attempts to read them")
    }

    /// Returns an unpositioned cursor. Any number of cursors may be in use at a time.
    public func makeCursor() -> DatabaseCursor { makeCursor(before: nil) }

    /// Returns an unpositioned cursor that ends before `limit`, and opens no table that begins there or later.
    /// - Parameter compact: tables of ``compactTables()`` whose entries the cursor leaves out.
    package func makeCursor(before limit: [UInt8]?, skipping compact: [CompactTable] = []) -> DatabaseCursor {
        let children = makeChildCursors(before: limit, skipping: Set(compact.map(\.number)))
        return DatabaseCursor(children, lastSequence: lastSequence, deletedRanges, before: limit)
    }

    /// Returns a cursor for the logs, for each table of level 0, and for each further level.
    func makeChildCursors(before limit: [UInt8]?, skipping numbers: Set<UInt64>) -> [EntrySource] {
        let tables = numbers.isEmpty ? tables : tables.map { $0.filter { !numbers.contains($0.meta.number) } }
        let count = tables[0].count + tables.count
        let readahead = max(32 << 10, min(ReadWindow.usualReadahead, Self.readaheadBudget / count))
        var children: [EntrySource] = []
        if !memTable.entries.isEmpty { children.append(MemTableCursor(memTable)) }
        let runs = tables[0].map { [$0] } + tables.dropFirst().filter { !$0.isEmpty }
        for run in runs {
            children.append(TableRunCursor(run, cache: cache, maximumReadahead: readahead, before: limit))
        }
        return children
    }

    /// The newest value of `key`; nil if it has none.
    /// - Throws: ``DatabaseReaderError`` if a block that the lookup needs is corrupt or unreadable.
    public func get(_ key: [UInt8]) throws -> [UInt8]? {
        guard let hit = try find(key) else { return nil }
        return Array(copying: hit.entry.value)
    }

    /// Calls `body` with the newest value of `key`, which is valid only during the call. Returns nil if there is none.
    package func withValue<Result>(of key: [UInt8], _ body: (UnsafeRawBufferPointer) -> Result) throws
        -> Result?
    {
        guard let hit = try find(key) else { return nil }
        // Sound because `hit` owns the bytes, and outlives the call.
        defer { extendLifetime(hit) }
        return unsafe body(hit.entry.lent.value)
    }

    private func find(_ key: [UInt8]) throws -> InternalCursor? {
        // A type byte of 0xff sorts before both puts and deletions with the same sequence number.
        let target = InternalKey(userKey: key, trailer: lastSequence << 8 | 0xff)
        return try PointLookup(target: target, cache: cache, deletedRanges: deletedRanges.ranges())
            .find(memTable: memTable, tables: tables)
    }

    /// About how many bytes on disk the keys from `from` up to and not including `to` take, to the
    /// accuracy of a block. Only tables count, as for LevelDB's GetApproximateSizes. An unreadable table counts
    /// as empty.
    public func approximateSize(from: [UInt8], to: [UInt8]) -> UInt64 {
        let start = approximateOffset(of: from)
        let end = approximateOffset(of: to)
        return end > start ? end - start : 0
    }

    /// Bytes in tables before `key`.
    private func approximateOffset(of key: [UInt8]) -> UInt64 {
        let target = InternalKey(userKey: key, trailer: .max)
        var total: UInt64 = 0
        for table in tables.joined() where table.meta.smallest.compare(target) <= 0 {
            if table.meta.largest.compare(target) <= 0 {
                total &+= UInt64(table.meta.size)
            } else {
                let offset = try? cache.reader(for: table).approximateOffset(of: target)
                total &+= UInt64(offset ?? 0)
            }
        }
        return total
    }
}
