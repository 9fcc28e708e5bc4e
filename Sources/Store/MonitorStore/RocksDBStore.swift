import CRocksDB
import CRocksDBFiles
import CephCommon
import CephEncoding
import NIOCore

/// A store that is open for writing through the RocksDB library, which holds the directory's lock meanwhile.
///
/// Any thread may read and write: nothing here changes after `init`, and RocksDB does its own locking.
public final class RocksDBStore: DatabaseStore, @unchecked Sendable {
    let database: OpaquePointer
    private let resources: RocksDBResources
    private let readOptions: OpaquePointer
    private let asyncWrite: OpaquePointer
    private let syncedWrite: OpaquePointer
    private let rewritesLastLevel: Bool
    public let path: String
    public let counters: StoreCounters

    /// Opens the database. If it is too new for the library, it is first rewritten with the same keys and values.
    /// - Parameters:
    ///   - path: the database directory (`…/store.db`).
    ///   - options: the RocksDB options.
    /// - Throws: ``StoreError``; its kind is `locked` if another process has the store open.
    public init(path: String, options: RocksDBOptions = RocksDBOptions()) throws {
        self.path = path
        rewritesLastLevel = options.rewritesLastLevel
        counters = StoreCounters(.rocksdb, database: path)
        try StoreHolder.refuse(path)
        try MoveRecord.refuse(path)
        try DatabaseDirectory.refuseOther(than: .rocksdb, path)
        let opening = RocksDBOpening(path: path, options: options)
        let resources = try RocksDBResources(opening.prepareFiles())
        resources.limitCompactions(to: counters.compactionSpace)
        let opened = try opening.open(with: resources)
        database = opened
        self.resources = resources
        rocksdb_files_opened(resources.files, UnsafeMutableRawPointer(opened))
        readOptions = rocksdb_readoptions_create()
        asyncWrite = rocksdb_writeoptions_create()
        syncedWrite = rocksdb_writeoptions_create()
        rocksdb_writeoptions_set_sync(syncedWrite, 1)
    }

    deinit {
        rocksdb_writeoptions_destroy(syncedWrite)
        rocksdb_writeoptions_destroy(asyncWrite)
        rocksdb_readoptions_destroy(readOptions)
        rocksdb_files_prepare_to_close(resources.files)
        rocksdb_close(database)
    }

    /// The sequence number of the last change.
    package var lastSequence: UInt64 { rocksdb_get_latest_sequence_number(database) }

    public func value(of key: StoreKey) throws -> ByteBuffer? {
        let combined = key.combined
        let found = try counters.gets.measure {
            try RocksDB.call { error in
                combined.withUnsafeBytes { bytes in
                    rocksdb_get_pinned(database, readOptions, bytes.charPointer, bytes.count, error)
                }
            }
        }
        guard let found else { return nil }
        defer { rocksdb_pinnableslice_destroy(found) }
        var length = 0
        let value = rocksdb_pinnableslice_value(found, &length)
        return ByteBuffer(bytes: UnsafeRawBufferPointer(start: value, count: length))
    }

    public func write(_ batch: borrowing WriteBatch, sync: Bool) throws {
        let native: OpaquePointer = rocksdb_writebatch_create()
        defer { rocksdb_writebatch_destroy(native) }
        for operation in batch.operations {
            switch operation {
            case .put(let key, let value):
                key.withUnsafeBytes { key in
                    value.withUnsafeReadableBytes { value in
                        rocksdb_writebatch_put(
                            native, key.charPointer, key.count, value.charPointer, value.count)
                    }
                }
            case .erase(let key):
                key.withUnsafeBytes { rocksdb_writebatch_delete(native, $0.charPointer, $0.count) }
            }
        }
        func write() throws {
            try RocksDB.call { rocksdb_write(database, sync ? syncedWrite : asyncWrite, native, $0) }
        }
        try sync ? counters.syncedWrites.measure(write) : counters.writes.measure(write)
        noteCompactionFault()
    }

    private func noteCompactionFault() {
        guard let text = rocksdb_files_take_compaction_fault(resources.files) else { return }
        defer { rocksdb_free(text) }
        counters.compactionFault.note(StoreError(rocksDBMessage: String(cephCString: text)))
    }

    public func compact(from: [UInt8]?, to: [UInt8]?) throws {
        if from == nil && to == nil { counters.compactions.add() } else { counters.rangeCompactions.add() }
        noteCompactionFault()
        try counters.compactionFault.throwIfCorrupt()
        let wasStopped = counters.compactionFault.error != nil
        defer { noteCompactionFault() }
        try RocksDB.call { error in
            error.pointee = from.withOptionalBytes { from in
                to.withOptionalBytes { to in
                    rocksdb_files_compact(
                        resources.files, UnsafeMutableRawPointer(database), from?.charPointer,
                        from?.count ?? 0,
                        to?.charPointer, to?.count ?? 0, rewritesLastLevel)
                }
            }
        }
        if wasStopped, to == nil {
            counters.compactionFault.clear()
            rocksdb_files_resume_compactions(resources.files)
        }
        try write(WriteBatch(), sync: true)
    }

    public func approximateSize(from: [UInt8], to: [UInt8]) throws -> UInt64 {
        var size: UInt64 = 0
        try from.withUnsafeBytes { from in
            try to.withUnsafeBytes { to in
                var starts: [UnsafePointer<CChar>?] = [from.charPointer]
                var ends: [UnsafePointer<CChar>?] = [to.charPointer]
                var startCounts = [from.count]
                var endCounts = [to.count]
                try RocksDB.call {
                    rocksdb_approximate_sizes(
                        database, 1, &starts, &startCounts, &ends, &endCounts, &size, $0)
                }
            }
        }
        return size
    }

    public func property(_ name: String) -> String? {
        guard let text = rocksdb_property_value(database, name) else { return nil }
        defer { rocksdb_free(text) }
        return String(cString: text)
    }

    public func makeCursor() throws -> any StoreCursor { RocksDBCursor(self) }

    public func makeCursor(before limit: [UInt8]) throws -> any StoreCursor {
        RocksDBCursor(self, before: limit)
    }
}

/// RocksDB's iterators see the store as it was when they were made, without a snapshot.
private final class RocksDBCursor: StoreCursor {
    /// The store is retained because it must outlive the iterator.
    private let store: RocksDBStore
    private let options: OpaquePointer
    private let iterator: OpaquePointer
    /// RocksDB keeps a pointer to these bytes.
    private var limit: UnsafeMutableRawBufferPointer?

    init(_ store: RocksDBStore, before limit: [UInt8]? = nil) {
        self.store = store
        options = rocksdb_readoptions_create()
        rocksdb_readoptions_set_fill_cache(options, 0)
        if let limit {
            let copy = UnsafeMutableRawBufferPointer.allocate(byteCount: limit.count, alignment: 1)
            copy.copyBytes(from: limit)
            self.limit = copy
            rocksdb_readoptions_set_iterate_upper_bound(
                options, UnsafeRawBufferPointer(copy).charPointer, copy.count)
        }
        iterator = rocksdb_create_iterator(store.database, options)
    }

    deinit {
        rocksdb_iter_destroy(iterator)
        rocksdb_readoptions_destroy(options)
        limit?.deallocate()
    }

    var isValid: Bool { rocksdb_iter_valid(iterator) != 0 }

    func seekToFirst() throws {
        rocksdb_iter_seek_to_first(iterator)
        try check()
    }

    func seek(_ key: [UInt8]) throws {
        key.withUnsafeBytes { rocksdb_iter_seek(iterator, $0.charPointer, $0.count) }
        try check()
    }

    func next() throws {
        guard isValid else { return }
        rocksdb_iter_next(iterator)
        try check()
    }

    /// RocksDB's iterator becomes invalid at the first error, just as at the end of the data.
    private func check() throws {
        guard !isValid else { return }
        try RocksDB.call { rocksdb_iter_get_error(iterator, $0) }
    }

    var rawKey: UnsafeRawBufferPointer {
        var count = 0
        return UnsafeRawBufferPointer(start: rocksdb_iter_key(iterator, &count), count: count)
    }

    var rawValue: UnsafeRawBufferPointer {
        var count = 0
        return UnsafeRawBufferPointer(start: rocksdb_iter_value(iterator, &count), count: count)
    }
}
