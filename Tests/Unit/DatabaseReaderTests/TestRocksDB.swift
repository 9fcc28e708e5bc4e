import CRocksDB
import SeededRandom

@testable import DatabaseReader

/// The options that RocksDB gets for a store.
struct RocksDBForm: CustomStringConvertible {
    /// The compression type in a block's trailer; 0 for none.
    var compression: Int32 = 0
    var format: Int32 = 5
    /// The checksum type in a table's footer.
    var checksum: Int8 = 4
    var indexType: Int32 = 0
    var hasHashTables = false
    var blockSize = 4096
    var restartInterval: Int32 = 16
    var indexRestartInterval: Int32 = 1
    var dictionarySize: Int32 = 0
    var recyclesLogs = false
    var compressesLogs = false
    /// Whether opening a store leaves its logs as they are, so that there are several.
    var keepsLogs = false
    var levels: Int32 = 7
    var writeBuffer = 4 << 20

    init() {}

    init(using random: inout SeededRandom) {
        compression = [0, 1, 2, 3, 4, 5, 7].randomElement(using: &random) ?? 0
        format = Int32.random(in: 0...5, using: &random)
        // Format 0 supports only CRC-32C.
        checksum = format == 0 ? 1 : Int8.random(in: 0...4, using: &random)
        indexType = Int32.random(in: 0...3, using: &random)
        hasHashTables = Bool.random(using: &random)
        blockSize = [200, 1000, 4096, 16384].randomElement(using: &random) ?? 4096
        restartInterval = [1, 2, 16, 100].randomElement(using: &random) ?? 16
        // A hash index allows only 1.
        indexRestartInterval = indexType == 1 ? 1 : [1, 3, 16].randomElement(using: &random) ?? 1
        dictionarySize = [0, 0, 4096].randomElement(using: &random) ?? 0
        recyclesLogs = Bool.random(using: &random)
        compressesLogs = !recyclesLogs && Bool.random(using: &random)
        keepsLogs = Bool.random(using: &random)
        levels = [2, 4, 7, 9].randomElement(using: &random) ?? 7
    }

    var description: String {
        "compression \(compression), format \(format), checksum \(checksum), index \(indexType) "
            + "every \(indexRestartInterval), hash tables \(hasHashTables), blocks of \(blockSize) "
            + "every \(restartInterval), dictionary \(dictionarySize), recycles logs \(recyclesLogs), "
            + "compresses logs \(compressesLogs), keeps logs \(keepsLogs), levels \(levels)"
    }

    func makeOptions() -> OpaquePointer? {
        let options = rocksdb_options_create()
        rocksdb_options_set_create_if_missing(options, 1)
        rocksdb_options_set_compression(options, compression)
        rocksdb_options_set_compression_options(options, -14, 32767, 0, dictionarySize)
        rocksdb_options_set_num_levels(options, levels)
        rocksdb_options_set_write_buffer_size(options, writeBuffer)
        rocksdb_options_set_target_file_size_base(options, 64 << 10)
        rocksdb_options_set_max_bytes_for_level_base(options, 256 << 10)
        rocksdb_options_set_recycle_log_file_num(options, recyclesLogs ? 3 : 0)
        // Select "tolerate corrupted tail records". The other modes are incompatible with recycled logs.
        rocksdb_options_set_wal_recovery_mode(options, 0)
        rocksdb_options_set_wal_compression(options, compressesLogs ? 7 : 0)
        // A hash index requires a prefix extractor, which is optional for other tables.
        if indexType == 1 {
            rocksdb_options_set_prefix_extractor(options, rocksdb_slicetransform_create_fixed_prefix(3))
        }
        let tables = rocksdb_block_based_options_create()
        defer { rocksdb_block_based_options_destroy(tables) }
        rocksdb_block_based_options_set_format_version(tables, format)
        rocksdb_block_based_options_set_checksum(tables, CChar(checksum))
        rocksdb_block_based_options_set_index_type(tables, indexType)
        rocksdb_block_based_options_set_data_block_index_type(tables, hasHashTables ? 1 : 0)
        rocksdb_block_based_options_set_block_size(tables, blockSize)
        rocksdb_block_based_options_set_metadata_block_size(tables, 300)
        rocksdb_block_based_options_set_block_restart_interval(tables, restartInterval)
        rocksdb_block_based_options_set_index_block_restart_interval(tables, indexRestartInterval)
        rocksdb_block_based_options_set_filter_policy(tables, rocksdb_filterpolicy_create_bloom_full(10))
        rocksdb_options_set_block_based_table_factory(options, tables)
        guard keepsLogs else { return options }
        // The C API has no setter for this option.
        defer { rocksdb_options_destroy(options) }
        let changed = rocksdb_options_create()
        var message: UnsafeMutablePointer<CChar>?
        rocksdb_get_options_from_string(options, "avoid_flush_during_recovery=true", changed, &message)
        return changed
    }
}

/// A store opened by RocksDB.
final class TestRocksDB: TestWriter {
    struct Failure: Error { let message: String }

    private let options: OpaquePointer?
    private let readOptions = rocksdb_readoptions_create()
    private let writeOptions = rocksdb_writeoptions_create()
    let handle: OpaquePointer

    init(_ path: String, _ form: RocksDBForm = RocksDBForm(), adjust: (OpaquePointer?) -> Void = { _ in })
        throws
    {
        options = form.makeOptions()
        adjust(options)
        // Iterators must see all prefixes.
        rocksdb_readoptions_set_total_order_seek(readOptions, 1)
        let options = options
        guard let opened = try Self.checked({ rocksdb_open(options, path, &$0) }) else {
            throw Failure(message: "no database")
        }
        handle = opened
    }

    deinit {
        rocksdb_close(handle)
        rocksdb_writeoptions_destroy(writeOptions)
        rocksdb_readoptions_destroy(readOptions)
        rocksdb_options_destroy(options)
    }

    static func checked<R>(_ body: (inout UnsafeMutablePointer<CChar>?) -> R) throws -> R {
        var message: UnsafeMutablePointer<CChar>?
        let result = body(&message)
        guard let message else { return result }
        defer { rocksdb_free(message) }
        throw Failure(message: String(cString: message))
    }

    func write(_ changes: [Change]) throws {
        let batch = rocksdb_writebatch_create()
        defer { rocksdb_writebatch_destroy(batch) }
        for change in changes {
            switch change {
            case .put(let key, let value):
                withCharacters(key) { key, keyCount in
                    withCharacters(value) { rocksdb_writebatch_put(batch, key, keyCount, $0, $1) }
                }
            case .delete(let key):
                withCharacters(key) { rocksdb_writebatch_delete(batch, $0, $1) }
            case .deleteOnlyValue(let key):
                withCharacters(key) { rocksdb_writebatch_singledelete(batch, $0, $1) }
            case .deleteRange(let start, let end):
                withCharacters(start) { start, startCount in
                    withCharacters(end) { rocksdb_writebatch_delete_range(batch, start, startCount, $0, $1) }
                }
            case .remark(let text):
                withCharacters(text) { rocksdb_writebatch_put_log_data(batch, $0, $1) }
            }
        }
        try Self.checked { rocksdb_write(handle, writeOptions, batch, &$0) }
    }

    func put(_ key: [UInt8], _ value: [UInt8]) throws { try write([.put(key, value)]) }

    /// Flushes the memtable to a level-0 table.
    func flush() throws {
        let options = rocksdb_flushoptions_create()
        defer { rocksdb_flushoptions_destroy(options) }
        try Self.checked { rocksdb_flush(handle, options, &$0) }
    }

    func compact() { rocksdb_compact_range(handle, nil, 0, nil, 0) }

    /// Builds an external table of ascending keys, and ingests it.
    func ingest(_ entries: [Entry], by path: String) throws {
        let environment = rocksdb_envoptions_create()
        let writer = rocksdb_sstfilewriter_create(environment, options)
        defer {
            rocksdb_sstfilewriter_destroy(writer)
            rocksdb_envoptions_destroy(environment)
        }
        try Self.checked { rocksdb_sstfilewriter_open(writer, path, &$0) }
        for entry in entries {
            try withCharacters(entry.key) { key, keyCount in
                try withCharacters(entry.value) { value, valueCount in
                    try Self.checked {
                        rocksdb_sstfilewriter_put(writer, key, keyCount, value, valueCount, &$0)
                    }
                }
            }
        }
        try Self.checked { rocksdb_sstfilewriter_finish(writer, &$0) }
        let options = rocksdb_ingestexternalfileoptions_create()
        defer { rocksdb_ingestexternalfileoptions_destroy(options) }
        rocksdb_ingestexternalfileoptions_set_move_files(options, 1)
        try path.withCString { path in
            var paths: UnsafePointer<CChar>? = path
            try Self.checked { rocksdb_ingest_external_file(handle, &paths, 1, options, &$0) }
        }
    }

    func get(_ key: [UInt8]) throws -> [UInt8]? {
        var count = 0
        let value = try withCharacters(key) { key, keyCount in
            try Self.checked { rocksdb_get(handle, readOptions, key, keyCount, &count, &$0) }
        }
        guard let value else { return nil }
        defer { rocksdb_free(value) }
        return Array(UnsafeRawBufferPointer(start: value, count: count))
    }

    func entries() -> [Entry] {
        let iterator = rocksdb_create_iterator(handle, readOptions)
        defer { rocksdb_iter_destroy(iterator) }
        var entries: [Entry] = []
        rocksdb_iter_seek_to_first(iterator)
        while rocksdb_iter_valid(iterator) != 0 {
            var keyCount = 0
            var valueCount = 0
            let key = rocksdb_iter_key(iterator, &keyCount)
            let value = rocksdb_iter_value(iterator, &valueCount)
            entries.append(
                Entry(
                    key: Array(UnsafeRawBufferPointer(start: key, count: keyCount)),
                    value: Array(UnsafeRawBufferPointer(start: value, count: valueCount))))
            rocksdb_iter_next(iterator)
        }
        return entries
    }
}
