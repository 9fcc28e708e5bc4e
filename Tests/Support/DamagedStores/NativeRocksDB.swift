import CRocksDB
import TestSupport

/// Writes to a monitor's store with any of RocksDB's options, as version 0.11.0 did.
package enum NativeRocksDB {
    /// Sets a config-key.
    /// - Parameters:
    ///   - settings: options for RocksDB's parser, separated by semicolons.
    ///   - rewritesTables: whether to move all keys into new tables. Otherwise the key stays in the log.
    package static func set(
        _ key: String, to value: String, in directory: String, settings: String, rewritesTables: Bool = false
    ) throws {
        let base = rocksdb_options_create()
        let options = rocksdb_options_create()
        let writing = rocksdb_writeoptions_create()
        defer {
            [base, options].forEach(rocksdb_options_destroy)
            rocksdb_writeoptions_destroy(writing)
        }
        let tables = "block_based_table_factory={format_version=4;checksum=kCRC32c}"
        try call { rocksdb_get_options_from_string(base, "\(tables);\(settings)", options, $0) }
        let database = try call { rocksdb_open(options, "\(directory)/store.db", $0) }
        defer { rocksdb_close(database) }
        let name = "mon_config_key\0\(key)"
        try call { rocksdb_put(database, writing, name, name.utf8.count, value, value.utf8.count, $0) }
        guard rewritesTables else { return }
        let compaction = rocksdb_compactoptions_create()
        defer { rocksdb_compactoptions_destroy(compaction) }
        let force: UInt8 = 2
        rocksdb_compactoptions_set_bottommost_level_compaction(compaction, force)
        rocksdb_compact_range_opt(database, compaction, nil, 0, nil, 0)
    }

    private static func call<R>(_ body: (UnsafeMutablePointer<UnsafeMutablePointer<CChar>?>) -> R) throws -> R
    {
        var error: UnsafeMutablePointer<CChar>?
        let result = body(&error)
        guard let error else { return result }
        defer { rocksdb_free(error) }
        throw ClusterHarness.Failure(description: String(cString: error))
    }
}
