import DatabaseReader
import MonitorStore
import TestSupport
import Testing

/// The entries of `mon_rocksdb_options` that are applied, and those that are ignored.
@Suite struct RocksDBSettingTests {
    @Test(arguments: [
        "wal_compression=kZSTD", "compression=kZSTD", "bottommost_compression = kBZip2Compression",
        "compression_per_level=kNoCompression:kZSTD", "enable_blob_files=true", "persist_stats_to_disk=true",
        "table_factory={id=BlockBasedTable;format_version=5}", "table_factory=nullptr",
        "comparator=rocksdb.ReverseBytewiseComparator",
    ])
    func `an entry whose files a ceph-mon may not read is named, and changes no file`(entry: String) throws {
        let directory = try TemporaryDirectory()
        let path = "\(directory.path)/store.db"
        var options = RocksDBOptions()
        options.createIfMissing = true
        options.settings += ",\(entry)"
        #expect(options.settingsWithoutEffect == [String(entry.prefix { $0 != "=" && $0 != " " })])

        let store = try RocksDBStore(path: path, options: options)
        for key in ["table", "log"] {
            try store.compactAll()
            var transaction = StoreTransaction()
            transaction.put("p", key, version: 7)
            try store.apply(transaction, sync: true)
        }
        let written = try DatabaseSnapshot(path: path)
        #expect(!written.hasCompressedLog)
        #expect(written.bytesByCompression.keys.map(\.name) == ["NoCompression"])
        #expect(try SnapshotStore(path: path).keys(of: "p") == ["log", "table"])
    }

    @Test(arguments: [
        "compression=kLZ4HCCompression", "compression_per_level={kNoCompression:kZlibCompression}",
        "compression_opts.level=3", "wal_dir=/fast", "max_background_jobs=4,compaction_threads=2",
    ])
    func `an entry that every ceph-mon can follow is not named`(entry: String) {
        var options = RocksDBOptions()
        options.settings += ",\(entry)"
        #expect(options.settingsWithoutEffect == [])
    }
}
