import CLevelDB
import CephCommon
import CephEncoding
import NIOCore

/// A store that is open for writing through the LevelDB library, which holds the directory's lock meanwhile.
///
/// Any thread may read and write: nothing here changes after `init`, and the instances do their own locking.
public final class LevelDBStore: DatabaseStore, @unchecked Sendable {
    private let instances: LevelDBSuccession
    private let readOptions: OpaquePointer
    private let asyncWrite: OpaquePointer
    private let syncedWrite: OpaquePointer
    public let path: String
    public let counters: StoreCounters

    /// Opens the database.
    /// - Parameters:
    ///   - path: the database directory (`…/store.db`).
    ///   - options: the LevelDB options.
    /// - Throws: ``StoreError``; its kind is `locked` if another process has the store open.
    public init(path: String, options: LevelDBOptions = LevelDBOptions()) throws {
        self.path = path
        counters = StoreCounters(.leveldb, database: path)
        try StoreHolder.refuse(path)
        try MoveRecord.refuse(path)
        try DatabaseDirectory.refuseOther(than: .leveldb, path)
        instances = try LevelDBSuccession(path: path, options: options, fault: counters.compactionFault)
        readOptions = leveldb_readoptions_create()
        leveldb_readoptions_set_verify_checksums(readOptions, 1)
        asyncWrite = leveldb_writeoptions_create()
        syncedWrite = leveldb_writeoptions_create()
        leveldb_writeoptions_set_sync(syncedWrite, 1)
    }

    deinit {
        leveldb_writeoptions_destroy(syncedWrite)
        leveldb_writeoptions_destroy(asyncWrite)
        leveldb_readoptions_destroy(readOptions)
    }

    public func value(of key: StoreKey) throws -> ByteBuffer? {
        let combined = key.combined
        var length = 0
        let instance = instances.current
        defer { withExtendedLifetime(instance) {} }
        let found = try counters.gets.measure {
            try LevelDB.call { error in
                combined.withUnsafeBytes { bytes in
                    leveldb_get(
                        instance.database, readOptions, bytes.charPointer, bytes.count, &length, error)
                }
            }
        }
        guard let found else { return nil }
        defer { leveldb_free(found) }
        return ByteBuffer(bytes: UnsafeRawBufferPointer(start: found, count: length))
    }

    public func write(_ batch: borrowing WriteBatch, sync: Bool) throws {
        let native = leveldb_writebatch_create()
        defer { leveldb_writebatch_destroy(native) }
        var size = LevelDBSuccession.Batch(operations: batch.operations.count)
        for operation in batch.operations {
            switch operation {
            case .put(let key, let value):
                size.bytes += key.count + value.readableBytes
                key.withUnsafeBytes { key in
                    value.withUnsafeReadableBytes { value in
                        leveldb_writebatch_put(
                            native, key.charPointer, key.count, value.charPointer, value.count)
                    }
                }
            case .erase(let key):
                size.bytes += key.count
                key.withUnsafeBytes { leveldb_writebatch_delete(native, $0.charPointer, $0.count) }
            }
        }
        try write(native, of: size, sync: sync)
    }

    private func write(_ batch: OpaquePointer?, of size: LevelDBSuccession.Batch, sync: Bool) throws {
        func write() throws {
            try instances.write(size) { database in
                try LevelDB.call { leveldb_write(database, sync ? syncedWrite : asyncWrite, batch, $0) }
            }
        }
        if sync {
            try counters.syncedWrites.measure(write)
        } else {
            try counters.writes.measure(write)
        }
    }

    /// Returns a writer that fills LevelDB's batch without an intermediate copy, for moving many keys.
    public func makeBatchWriter() -> BatchWriter { BatchWriter(self) }

    /// Collects puts inside LevelDB until they are committed.
    public final class BatchWriter {
        private let store: LevelDBStore
        private let batch: OpaquePointer = leveldb_writebatch_create()
        private var size = LevelDBSuccession.Batch()

        init(_ store: LevelDBStore) { self.store = store }

        deinit { leveldb_writebatch_destroy(batch) }

        /// Adds a put. Key and value are copied.
        /// - Parameters:
        ///   - key: a combined key (prefix, zero byte, key).
        ///   - value: the bytes of the value.
        public func put(_ key: UnsafeRawBufferPointer, _ value: UnsafeRawBufferPointer) {
            leveldb_writebatch_put(batch, key.charPointer, key.count, value.charPointer, value.count)
            size.operations += 1
            size.bytes += key.count + value.count
        }

        /// Writes the puts added since the last commit.
        public func commit(sync: Bool) throws {
            try store.write(batch, of: size, sync: sync)
            leveldb_writebatch_clear(batch)
            size = LevelDBSuccession.Batch()
        }
    }

    public func compact(from: [UInt8]?, to: [UInt8]?) throws {
        if from == nil && to == nil { counters.compactions.add() } else { counters.rangeCompactions.add() }
        try counters.compactionFault.throwIfCorrupt()
        try instances.resume().use { database in
            from.withOptionalBytes { from in
                to.withOptionalBytes { to in
                    leveldb_compact_range(
                        database, from?.charPointer, from?.count ?? 0, to?.charPointer, to?.count ?? 0)
                }
            }
        }
        // LevelDB reports a failed compaction with the next write.
        try write(WriteBatch(), sync: true)
        try instances.confirmCompaction(endsFault: to == nil)
    }

    public func approximateSize(from: [UInt8], to: [UInt8]) -> UInt64 {
        var size: UInt64 = 0
        from.withUnsafeBytes { from in
            to.withUnsafeBytes { to in
                var starts: [UnsafePointer<CChar>?] = [from.charPointer]
                var ends: [UnsafePointer<CChar>?] = [to.charPointer]
                var startCounts = [from.count]
                var endCounts = [to.count]
                instances.current.use {
                    leveldb_approximate_sizes($0, 1, &starts, &startCounts, &ends, &endCounts, &size)
                }
            }
        }
        return size
    }

    public func property(_ name: String) -> String? {
        guard let text = instances.current.use({ leveldb_property_value($0, name) }) else { return nil }
        defer { leveldb_free(text) }
        return String(cString: text)
    }

    public func makeCursor() throws -> any StoreCursor { Cursor(instances.current) }

    public func makeCursor(before limit: [UInt8]) throws -> any StoreCursor {
        LevelDBRangeCursor(Cursor(instances.current), before: limit, in: path)
    }

    private final class Cursor: StoreCursor {
        private let instance: LevelDBInstance
        private let snapshot: OpaquePointer
        private let options: OpaquePointer
        private let iterator: OpaquePointer

        init(_ instance: LevelDBInstance) {
            self.instance = instance
            snapshot = leveldb_create_snapshot(instance.database)
            options = leveldb_readoptions_create()
            leveldb_readoptions_set_verify_checksums(options, 1)
            leveldb_readoptions_set_fill_cache(options, 0)
            leveldb_readoptions_set_snapshot(options, snapshot)
            iterator = leveldb_create_iterator(instance.database, options)
        }

        deinit {
            leveldb_iter_destroy(iterator)
            leveldb_readoptions_destroy(options)
            leveldb_release_snapshot(instance.database, snapshot)
        }

        var isValid: Bool { leveldb_iter_valid(iterator) != 0 }

        func seekToFirst() throws {
            leveldb_iter_seek_to_first(iterator)
            try check()
        }

        func seek(_ key: [UInt8]) throws {
            key.withUnsafeBytes { leveldb_iter_seek(iterator, $0.charPointer, $0.count) }
            try check()
        }

        func next() throws {
            guard isValid else { return }
            leveldb_iter_next(iterator)
            try check()
        }

        /// LevelDB's iterator skips a corrupt block and stays valid, so its status is checked after every move.
        private func check() throws {
            try LevelDB.call { leveldb_iter_get_error(iterator, $0) }
        }

        var rawKey: UnsafeRawBufferPointer {
            var count = 0
            return UnsafeRawBufferPointer(start: leveldb_iter_key(iterator, &count), count: count)
        }

        var rawValue: UnsafeRawBufferPointer {
            var count = 0
            return UnsafeRawBufferPointer(start: leveldb_iter_value(iterator, &count), count: count)
        }
    }
}

extension StoreError {
    /// Classifies LevelDB's own messages: «Corruption: …», «IO error: …».
    init(levelDBMessage message: String) {
        if message.hasPrefix("Corruption") {
            self.init(.corruption, message)
        } else if message.contains("does not exist") {
            self.init(.notAStore, message)
        } else {
            self.init(engineFailure: message)
        }
    }
}
