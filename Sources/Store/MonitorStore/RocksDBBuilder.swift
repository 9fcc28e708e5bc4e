import DatabaseReader
import SystemSupport

/// Builds a RocksDB database from keys in ascending order. Each key is written once, straight into a table of the last level.
///
/// The database has a temporary name until it is complete.
public final class RocksDBBuilder: DatabaseBuilder {
    private let directory: UnfinishedDirectory
    private var store: RocksDBStore?
    private var writer: RocksDBTableWriter?

    /// Starts a new database.
    /// - Parameters:
    ///   - path: the database directory, which must be absent or empty.
    ///   - options: the RocksDB options.
    /// - Throws: ``StoreError`` if the directory is not empty.
    public init(path: String, options: RocksDBOptions = RocksDBOptions()) throws {
        directory = try UnfinishedDirectory(for: path)
        var options = options
        options.createIfMissing = true
        let store = try RocksDBStore(path: directory.path, options: options)
        self.store = store
        writer = RocksDBTableWriter(store, part: 0)
    }

    deinit {
        // Close the database before its directory is removed.
        writer = nil
        store = nil
    }

    public func put(_ key: UnsafeRawBufferPointer, _ value: UnsafeRawBufferPointer) throws {
        try directory.refuseAfterEnd()
        try writer?.put(key, value)
    }

    /// Completes the database on the disk.
    public func finish() throws {
        try directory.refuseAfterEnd()
        try writer?.finish()
        try store.map(RocksDBTableWriter.ingest)
        writer = nil
        store = nil
        try? FileSystem.remove("\(directory.path)/LOG")
        try directory.finish()
    }
}

extension RocksDBBuilder {
    /// Adds all keys of a snapshot, in place of ``put(_:_:)``. Several threads read and compress parts of it.
    /// - Parameters:
    ///   - database: the snapshot's directory, if its compact tables may become part of the new database as hard links.
    ///   - check: called by each thread at its start and after each MiB. An error ends the copy.
    @discardableResult
    package func copy(
        _ snapshot: DatabaseSnapshot, linkingFrom database: String? = nil,
        check: @escaping @Sendable () throws -> Void = {}
    ) throws -> LiveData {
        try directory.refuseAfterEnd()
        var live = LiveData()
        guard let store else { return live }
        let kept = try database.map { try linkCompactTables(of: snapshot, in: $0) } ?? []
        for table in kept { live.add(keeping: table) }
        // Each part ends a table, so a large store gets large parts. No new table may span a kept one.
        let partSize = min(max(snapshot.totalBytes / 16, 16 << 20), 256 << 20)
        let parts = KeyRange.all.split(
            at: snapshot.splitKeys(every: Int(partSize)) + kept.map(\.smallest.key))
        let writers = parts.indices.lazy.map { RocksDBTableWriter(store, part: $0 + 1) }
        try OrderedWork.run(
            zip(parts, writers),
            produce: { part, writer in
                let cursor = snapshot.makeCursor(before: part.end, skipping: kept)
                return try translated { try Self.write(cursor, from: part.start, to: writer, check: check) }
            }, consume: { live.add($0) })
        return live
    }

    /// - Returns: the tables that were linked. A file system may refuse hard links, and the table is then copied.
    private func linkCompactTables(of snapshot: DatabaseSnapshot, in database: String) throws
        -> [CompactTable]
    {
        try translated { try snapshot.compactTables() }.filter { table in
            let link = "\(directory.path)/\(RocksDBTableWriter.name(of: table.name))"
            return (try? FileSystem.hardLink("\(database)/\(table.name)", as: link)) != nil
        }
    }

    private static func write(
        _ cursor: DatabaseCursor, from start: [UInt8], to writer: RocksDBTableWriter, check: () throws -> Void
    ) throws -> LiveData {
        var live = LiveData()
        var nextCheck: UInt64 = 0
        try cursor.seek(start)
        while cursor.isValid {
            if live.bytes >= nextCheck {
                try check()
                nextCheck = live.bytes + 1 << 20
            }
            try cursor.withEntry { key, _, value in
                try writer.put(key, value)
                live.add(key, value)
            }
            try cursor.next()
        }
        try writer.finish()
        return live
    }
}
