import ByteText
import CRocksDB
import CRocksDBFiles

/// Owns the native RocksDB options built from ``RocksDBOptions``.
final class RocksDBResources {
    let options: OpaquePointer
    private(set) var files: OpaquePointer?
    private var space: CompactionSpace?

    /// - Throws: ``StoreError`` with RocksDB's message if RocksDB rejects a setting.
    init(_ settings: RocksDBOptions) throws {
        let base: OpaquePointer = rocksdb_options_create()
        defer { rocksdb_options_destroy(base) }
        options = rocksdb_options_create()
        do {
            // A mistyped entry is an error, as in ceph-mon. The second call replaces the result of the first.
            try RocksDB.call { rocksdb_get_options_from_string(base, settings.ignoredText, options, $0) }
            try RocksDB.call { rocksdb_get_options_from_string(base, settings.text, options, $0) }
        } catch {
            throw StoreError(.unsupported, "RocksDB rejects these options: \(error)")
        }
        try Self.sizeThreadPools(settings)
        rocksdb_options_set_create_if_missing(options, settings.createIfMissing ? 1 : 0)
        if settings.compactsOnDeletion {
            rocksdb_options_add_compact_on_deletion_collector_factory(
                options, settings.deletionWindow, settings.deletionTrigger)
        }
    }

    /// Applies Ceph's settings for the thread pools, which all databases of the process share.
    private static func sizeThreadPools(_ settings: RocksDBOptions) throws {
        func count(_ name: String) throws -> Int32? {
            guard let text = settings.setting(name) else { return nil }
            guard let count = Int32(text), (0...1024).contains(count) else {
                throw StoreError(
                    .unsupported, "mon_rocksdb_options: \(name)=\(text) is not a number from 0 to 1024")
            }
            return count
        }
        let environment = rocksdb_create_default_env()
        defer { rocksdb_env_destroy(environment) }
        if let count = try count("compaction_threads") {
            rocksdb_env_set_background_threads(environment, count)
        }
        if let count = try count("flusher_threads") {
            rocksdb_env_set_high_priority_background_threads(environment, count)
        }
    }

    /// Makes every compaction stop before it exceeds the available space.
    func limitCompactions(to space: CompactionSpace) {
        self.space = space
        let disk = rocksdb_files_disk(
            context: Unmanaged.passUnretained(space).toOpaque(),
            available: {
                $0.map { Unmanaged<CompactionSpace>.fromOpaque($0).takeUnretainedValue().available } ?? 0
            },
            refused: {
                $0.map { Unmanaged<CompactionSpace>.fromOpaque($0).takeUnretainedValue().noteShortage() }
            })
        files = rocksdb_files_install(UnsafeMutableRawPointer(options), disk)
    }

    deinit {
        rocksdb_options_destroy(options)
        rocksdb_files_destroy(files)
    }
}

/// Error handling for RocksDB's C interface.
enum RocksDB {
    /// Calls a function of the C interface, and throws the error that it reports.
    static func call<R>(_ body: (UnsafeMutablePointer<UnsafeMutablePointer<CChar>?>) -> R) throws -> R {
        var error: UnsafeMutablePointer<CChar>?
        let result = body(&error)
        guard let error else { return result }
        defer { rocksdb_free(error) }
        throw StoreError(rocksDBMessage: String(cephCString: error))
    }
}

extension StoreError {
    /// Classifies RocksDB's own messages: «Corruption: …», «IO error: …», «Invalid argument: …».
    init(rocksDBMessage message: String) {
        if message.hasPrefix("Corruption") {
            self.init(.corruption, message)
        } else if message.contains("does not exist (create_if_missing is false)") {
            self.init(.notAStore, message)
        } else if message.contains("Column families not opened") {
            self.init(
                .unsupported,
                "\(message): a monitor's store has no column families; this may be an OSD's database")
        } else if message.contains("lock hold by current process") {
            self.init(.locked, message)
        } else {
            self.init(engineFailure: message)
        }
    }
}
