/// The options that Ceph exposes for a monitor's RocksDB (`rocksdb_*` and `mon_rocksdb_options`), with Ceph's
/// defaults.
public struct RocksDBOptions: Sendable {
    /// RocksDB's own options by its own names (`mon_rocksdb_options`). An option is ignored unless every `ceph-mon` can
    /// read the files that result.
    public var settings =
        "write_buffer_size=33554432,compression=kNoCompression,level_compaction_dynamic_level_bytes=true"
    /// Bytes of uncompressed blocks that are kept for reading.
    public var cacheSize = 512 << 20
    /// The base-2 logarithm of the number of cache shards. Each shard has its own lock.
    public var cacheShardBits = 4
    /// Bloom filter bits per key; 0 for no filter.
    public var bloomBits = 20
    /// Whether many erasures close to each other make RocksDB compact a table.
    public var compactsOnDeletion = true
    /// The number of consecutive entries in which `compactsOnDeletion` counts erasures.
    public var deletionWindow = 32768
    /// The number of erasures within the window that triggers a compaction.
    public var deletionTrigger = 16384
    /// Whether to create the database if it does not exist.
    public var createIfMissing = false
    /// Whether a requested compaction also rewrites the tables that have no newer keys above them, so that they get compressed.
    package var rewritesLastLevel = false
    /// Receives a line before and after a database of a newer RocksDB is rewritten.
    package var reportRewrite: @Sendable (String) -> Void = { _ in }
    /// The number of levels, unless ``settings`` has one. RocksDB refuses a database that has more.
    var levelCount = 7
    /// Options of tables, by RocksDB's names.
    private var table = [
        "block_size": "4096", "metadata_block_size": "4096", "cache_index_and_filter_blocks": "true",
        // These are the newest formats that RocksDB 6.1, and so every Ceph since 14, can read. CRC32C is
        // avoided because portable builds of RocksDB, such as Debian's, compute it in software, which takes a
        // third of a compaction's time.
        "format_version": "4", "checksum": "kxxHash64",
    ]

    /// Ceph's defaults.
    public init() {}

    /// RocksDB's names of the table options among Ceph's options.
    private static let tableSizes = [
        "rocksdb_block_size": "block_size", "rocksdb_metadata_block_size": "metadata_block_size",
    ]
    private static let tableFlags = [
        "rocksdb_cache_index_and_filter_blocks": "cache_index_and_filter_blocks",
        "rocksdb_cache_index_and_filter_blocks_with_high_priority":
            "cache_index_and_filter_blocks_with_high_priority",
        "rocksdb_pin_l0_filter_and_index_blocks_in_cache": "pin_l0_filter_and_index_blocks_in_cache",
        "rocksdb_partition_filters": "partition_filters",
    ]
    private static let indexTypes = ["binary_search": "kBinarySearch", "two_level": "kTwoLevelIndexSearch"]

    /// The names that `set` knows.
    public static let names =
        [
            "mon_rocksdb_options", "rocksdb_cache_size", "rocksdb_cache_shard_bits",
            "rocksdb_bloom_bits_per_key", "rocksdb_index_type", "rocksdb_cf_compact_on_deletion",
            "rocksdb_cf_compact_on_deletion_sliding_window", "rocksdb_cf_compact_on_deletion_trigger",
        ] + tableSizes.keys + tableFlags.keys

    /// Sets one of Ceph's options by its name.
    /// - Returns: false if the option is unknown or the value is invalid.
    public mutating func set(_ name: String, to text: String) -> Bool {
        if let option = Self.tableSizes[name] {
            return setTable(option, Int(cephOption: text).map(String.init))
        }
        if let option = Self.tableFlags[name] {
            return setTable(option, Bool(cephOption: text).map(String.init))
        }
        switch name {
        case "mon_rocksdb_options": return assign(text, to: &settings)
        case "rocksdb_cache_size": return assign(Int(cephOption: text), to: &cacheSize)
        case "rocksdb_cache_shard_bits": return assign(Int(cephOption: text), to: &cacheShardBits)
        case "rocksdb_bloom_bits_per_key": return assign(Int(cephOption: text), to: &bloomBits)
        case "rocksdb_index_type": return setTable("index_type", Self.indexTypes[text])
        case "rocksdb_cf_compact_on_deletion": return assign(Bool(cephOption: text), to: &compactsOnDeletion)
        case "rocksdb_cf_compact_on_deletion_sliding_window":
            return assign(Int(cephOption: text), to: &deletionWindow)
        case "rocksdb_cf_compact_on_deletion_trigger":
            return assign(Int(cephOption: text), to: &deletionTrigger)
        default: return false
        }
    }

    private mutating func setTable(_ option: String, _ value: String?) -> Bool {
        guard let value else { return false }
        table[option] = value
        return true
    }

    /// All options as a text for RocksDB's own parser. The last setting of an option counts.
    var text: String {
        var table = table
        if bloomBits > 0 { table["filter_policy"] = "bloomfilter:\(bloomBits):false" }
        if cacheSize > 0 {
            table["block_cache"] = "{capacity=\(cacheSize);num_shard_bits=\(cacheShardBits)}"
        } else {
            table["no_block_cache"] = "true"
            table["cache_index_and_filter_blocks"] = "false"
        }
        let tableText = table.sorted { $0.key < $1.key }.map { "\($0.key)=\($0.value)" }
        return [
            "block_based_table_factory={\(tableText.joined(separator: ";"))}", "num_levels=\(levelCount)",
            // Newer libraries have other defaults than RocksDB 7.8 and Ceph 20.2.
            "compression=kSnappyCompression", "level_compaction_dynamic_level_bytes=false",
            "write_dbid_to_manifest=false", "fail_if_options_file_error=false",
            // RocksDB's info log is in the database directory, so keep only warnings, in two small files.
            "info_log_level=WARN_LEVEL", "keep_log_file_num=2", "max_log_file_size=1048576",
            "stats_dump_period_sec=0",
            // Without space to compact, level 0 only grows. RocksDB would stop all writes at 36 tables, for ever.
            "level0_slowdown_writes_trigger=1000000", "level0_stop_writes_trigger=1000000",
            entries.filter(\.isPortable).map(\.text).joined(separator: ";"),
        ].joined(separator: ";")
    }

    /// The ignored entries, as a text for RocksDB's parser. Ceph discards the options of tables, whatever they are.
    var ignoredText: String {
        let checked = ignoredEntries.filter { !$0.name.hasPrefix("block_based_table_factory") }
        return checked.map(\.text).joined(separator: ";")
    }

    /// The names of the entries of ``settings`` that are never applied. `disableWAL` would lose acknowledged commits.
    package var settingsWithoutEffect: [String] {
        (isOn("disableWAL") ? ["disableWAL"] : []) + ignoredEntries.map(\.name)
    }

    /// The value of an entry in ``settings``.
    func setting(_ name: String) -> String? { entries.last { $0.name == name }?.value }

    /// Whether ``settings`` turns a flag on.
    package func isOn(_ name: String) -> Bool { setting(name).flatMap { Bool(cephOption: $0) } ?? false }

    /// Checks the options without opening a database.
    /// - Throws: ``StoreError`` if RocksDB rejects them.
    package func validate() throws { _ = try RocksDBResources(self) }

    private var entries: [RocksDBSetting] { RocksDBSetting.all(in: settings) }
    private var ignoredEntries: [RocksDBSetting] {
        entries.filter { !$0.isPortable && !$0.isInterpretedByCeph }
    }
}
