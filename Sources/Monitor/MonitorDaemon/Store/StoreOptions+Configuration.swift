import CephTypes
import MonitorStore

extension StoreOptions {
    /// A monitor seldom reads a value twice, so a large cache would only take memory.
    private static let largestCache = 64 << 20

    /// The store's options in a daemon's configuration.
    init(_ configuration: MonitorOptions) {
        self.init()
        leveldb.writeBufferSize = configuration.int("leveldb_write_buffer_size")
        leveldb.cacheSize = min(configuration.int("leveldb_cache_size"), Self.largestCache)
        leveldb.blockSize = configuration.int("leveldb_block_size")
        leveldb.compression = configuration.bool("leveldb_compression")
        for name in RocksDBOptions.names { _ = rocksdb.set(name, to: configuration.string(name)) }
        rocksdb.cacheSize = min(rocksdb.cacheSize, Self.largestCache)
    }
}
