/// The options that Ceph exposes for a monitor's LevelDB (`leveldb_*`, in older releases
/// `mon_leveldb_*`), with the defaults of 16.2, except `paranoid`. Zero leaves LevelDB's own default.
public struct LevelDBOptions: Sendable {
    /// The bytes kept in memory, and in the write-ahead log, before they are flushed to a table.
    public var writeBufferSize = 8 << 20
    /// Bytes of uncompressed blocks that are kept for reading.
    public var cacheSize = 128 << 20
    /// Bytes of a block before compression.
    public var blockSize = 0
    /// Bloom filter bits per key; 0 for no filter.
    public var bloomSize = 0
    /// Whether blocks are compressed with Snappy.
    public var compression = true
    /// Verify checksums in log replay and compactions. Without it, a compaction gives corrupt data a valid checksum.
    public var paranoid = true
    /// The maximum number of open files.
    public var maxOpenFiles = 0
    /// Whether to create the database if it does not exist.
    public var createIfMissing = false

    /// The defaults of 16.2.
    public init() {}

    /// Sets one of Ceph's options by its name.
    /// - Returns: false if there is no such option, or if it does not accept the value.
    public mutating func set(_ name: String, to text: String) -> Bool {
        let name = name.hasPrefix("mon_leveldb_") ? String(name.dropFirst(4)) : name
        switch name {
        case "leveldb_compression": return assign(Bool(cephOption: text), to: &compression)
        case "leveldb_paranoid": return assign(Bool(cephOption: text), to: &paranoid)
        case "leveldb_write_buffer_size": return assign(Int(cephOption: text), to: &writeBufferSize)
        case "leveldb_cache_size": return assign(Int(cephOption: text), to: &cacheSize)
        case "leveldb_block_size": return assign(Int(cephOption: text), to: &blockSize)
        case "leveldb_bloom_size": return assign(Int(cephOption: text), to: &bloomSize)
        case "leveldb_max_open_files": return assign(Int(cephOption: text), to: &maxOpenFiles)
        default: return false
        }
    }
}
