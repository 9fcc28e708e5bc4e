import CRocksDB
import CRocksDBFiles
import Dispatch

/// Writes ascending keys as tables of an empty database. One batch is compressed on another thread while the next is filled.
///
/// The queue's work is always awaited before the state that it uses is touched.
final class RocksDBTableWriter: @unchecked Sendable {
    private static let batchSize = 1 << 20

    /// The store is retained because it must outlive `tables`.
    private let store: RocksDBStore
    private let tables: OpaquePointer
    private let queue = DispatchQueue(label: "tables")
    private var filling: OpaquePointer = rocksdb_writebatch_create()
    private var writing: OpaquePointer = rocksdb_writebatch_create()
    private var size = 0
    private var failure: (any Error)?

    init(_ store: RocksDBStore) {
        self.store = store
        tables = rocksdb_tables_create(UnsafeMutableRawPointer(store.database))
    }

    deinit {
        rocksdb_tables_destroy(tables)
        rocksdb_writebatch_destroy(filling)
        rocksdb_writebatch_destroy(writing)
    }

    func put(_ key: UnsafeRawBufferPointer, _ value: UnsafeRawBufferPointer) throws {
        rocksdb_writebatch_put(filling, key.charPointer, key.count, value.charPointer, value.count)
        size += key.count + value.count
        if size >= Self.batchSize { try submit() }
    }

    /// Makes all entries durable.
    func finish() throws {
        try submit()
        try wait()
        try RocksDB.call { $0.pointee = rocksdb_tables_finish(tables) }
    }

    /// Waits for the batch that is being written. The owner must call this before it releases the writer.
    func wait() throws {
        if let error = queue.sync(execute: { failure }) { throw error }
    }

    private func submit() throws {
        try wait()
        swap(&filling, &writing)
        rocksdb_writebatch_clear(filling)
        size = 0
        queue.async { [unowned self] in
            do {
                try RocksDB.call { $0.pointee = rocksdb_tables_add(tables, UnsafeMutableRawPointer(writing)) }
            } catch {
                failure = error
            }
        }
    }
}
