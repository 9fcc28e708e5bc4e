import CRocksDB
import SystemSupport

/// Builds a RocksDB database from keys in ascending order. No write-ahead log is used, and no key is written
/// twice: RocksDB moves tables that do not overlap to lower levels without rewriting them.
///
/// Ingesting externally written tables would be faster. But such tables do not name their column family, so
/// RocksDB's repair, which Ceph also uses, drops them.
///
/// The database has a temporary name until it is complete.
public final class RocksDBBuilder: DatabaseBuilder {
    /// The number of bytes per write batch.
    private static let batchSize = 1 << 20

    private let directory: UnfinishedDirectory
    private var store: RocksDBStore?
    private let batch: OpaquePointer = rocksdb_writebatch_create()
    private let unlogged: OpaquePointer = rocksdb_writeoptions_create()
    private var size = 0

    /// Starts a new database.
    /// - Parameters:
    ///   - path: the database directory, which must be absent or empty.
    ///   - options: the RocksDB options.
    /// - Throws: ``StoreError`` if the directory is not empty.
    public init(path: String, options: RocksDBOptions = RocksDBOptions()) throws {
        rocksdb_writeoptions_disable_WAL(unlogged, 1)
        directory = try UnfinishedDirectory(for: path)
        var options = options
        options.createIfMissing = true
        // Two of these buffers are in memory at a time. Sorted keys need no large ones.
        options.settings += ",write_buffer_size=\(16 << 20)"
        store = try RocksDBStore(path: directory.path, options: options)
    }

    deinit {
        rocksdb_writeoptions_destroy(unlogged)
        rocksdb_writebatch_destroy(batch)
        // Close the database before its directory is removed.
        store = nil
    }

    public func put(_ key: UnsafeRawBufferPointer, _ value: UnsafeRawBufferPointer) throws {
        try directory.refuseAfterEnd()
        rocksdb_writebatch_put(batch, key.charPointer, key.count, value.charPointer, value.count)
        size += key.count + value.count
        if size >= Self.batchSize { try commit() }
    }

    private func commit() throws {
        guard let store else { return }
        try RocksDB.call { rocksdb_write(store.database, unlogged, batch, $0) }
        rocksdb_writebatch_clear(batch)
        size = 0
    }

    /// Completes the database on the disk.
    public func finish() throws {
        try directory.refuseAfterEnd()
        try commit()
        try store?.flush()
        try store?.compactAll()
        store = nil
        try? FileSystem.remove("\(directory.path)/LOG")
        try directory.finish()
    }
}
