import CRocksDB
import CRocksDBFiles
import Dispatch
import Synchronization

/// Writes ascending keys as tables of an empty database. Batches are compressed on another thread while the next ones are filled.
///
/// A batch belongs to the queue from its submission until its slot is free again.
final class RocksDBTableWriter: @unchecked Sendable {
    private static let batchSize = 1 << 20
    /// With several batches waiting, the compressing thread never has to be woken up.
    private static let batchCount = 4

    /// The store is retained because it must outlive `tables`.
    private let store: RocksDBStore
    private let tables: OpaquePointer
    private let queue = DispatchQueue(label: "tables")
    private let batches: [OpaquePointer] = (0..<batchCount).map { _ in rocksdb_writebatch_create() }
    private let freeSlots = DispatchSemaphore(value: batchCount - 1)
    private let failure = Mutex<(any Error)?>(nil)
    /// The index of the batch that is being filled.
    private var slot = 0
    private var size = 0

    init(_ store: RocksDBStore) {
        self.store = store
        tables = rocksdb_tables_create(UnsafeMutableRawPointer(store.database))
    }

    deinit {
        rocksdb_tables_destroy(tables)
        batches.forEach(rocksdb_writebatch_destroy)
    }

    func put(_ key: UnsafeRawBufferPointer, _ value: UnsafeRawBufferPointer) throws {
        rocksdb_writebatch_put(batches[slot], key.charPointer, key.count, value.charPointer, value.count)
        size += key.count + value.count
        guard size >= Self.batchSize else { return }
        submit()
        try throwFailure()
    }

    /// Makes all entries durable.
    func finish() throws {
        submit()
        wait()
        try throwFailure()
        try RocksDB.call { $0.pointee = rocksdb_tables_finish(tables) }
    }

    /// Waits for the submitted batches. The owner must call this before it releases the writer.
    func wait() { queue.sync {} }

    private func submit() {
        queue.async { [unowned self, slot] in write(batches[slot]) }
        freeSlots.wait()
        slot = (slot + 1) % Self.batchCount
        size = 0
    }

    private func write(_ batch: OpaquePointer) {
        do {
            try throwFailure()
            try RocksDB.call { $0.pointee = rocksdb_tables_add(tables, UnsafeMutableRawPointer(batch)) }
        } catch {
            failure.withLock { $0 = error }
        }
        rocksdb_writebatch_clear(batch)
        freeSlots.signal()
    }

    private func throwFailure() throws {
        if let error = failure.withLock({ $0 }) { throw error }
    }
}
