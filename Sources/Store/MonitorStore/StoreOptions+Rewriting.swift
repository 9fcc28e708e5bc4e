import DatabaseReader

/// The options with which tools write a store, so that it is no larger than Ceph's tools would leave it.
extension StoreOptions {
    /// The algorithms that pack a monitor's data more tightly than Snappy, by their names in tables and in options.
    /// zlib replaces the two that `ceph-mon` cannot read.
    private static let strongerCompressions = [
        "LZ4": "kLZ4Compression", "LZ4HC": "kLZ4HCCompression", "Zlib": "kZlibCompression",
        "BZip2": "kZlibCompression", "ZSTD": "kZlibCompression",
    ]

    /// Small values compress better in larger blocks, but one bad bit makes a whole block unreadable. With Ceph's 4 KiB, the
    /// version of Snappy would decide which tool leaves the smaller store.
    private static let rocksDBBlockSize: UInt32 = 16 << 10

    /// Compresses with Snappy, which Ceph's build requires. It gets LZ4 only optionally, so a stronger algorithm is used only
    /// for a store whose tables already have one.
    /// - Parameter database: the store that is rewritten or copied, if there is one.
    package init(rewriting database: String?) {
        self.init()
        // ceph-mon's own block size.
        leveldb.blockSize = 64 << 10
        rocksdb.settings += ",compression=kSnappyCompression"
        let blockSize = max(Self.rocksDBBlockSize, database.flatMap(Self.recordedBlockSize) ?? 0)
        _ = rocksdb.set("rocksdb_block_size", to: String(blockSize))
        guard let database, (try? DatabaseDirectory.engine(of: database)) == .rocksdb else { return }
        // Opening the store for its real use reports any error.
        let sizes = (try? SnapshotStore(path: database).snapshot.bytesByCompression) ?? [:]
        let stronger = sizes.filter { Self.strongerCompressions[$0.key.name] != nil }
        guard let own = stronger.max(by: { $0.value < $1.value })?.key,
            let name = Self.strongerCompressions[own.name]
        else { return }
        rocksdb.settings += ",compression=\(name)"
        // Each algorithm has its own range of levels.
        guard own.isReadByCeph, let level = own.level else { return }
        rocksdb.settings += ",compression_opts={level=\(level)}"
    }

    /// The block size in RocksDB's newest record of its options.
    private static func recordedBlockSize(of database: String) -> UInt32? {
        let names = DatabaseDirectory.readableNames(database).filter { $0.hasPrefix("OPTIONS-") }
        guard let name = names.max(),
            let text = contentsIfReadable(of: "\(database)/\(name)", limit: 64 << 10),
            let start = text.firstRange(of: Array(" block_size=".utf8))?.upperBound
        else { return nil }
        return UInt32(String(decoding: text[start...].prefix { $0 != UInt8(ascii: "\n") }, as: UTF8.self))
    }
}
