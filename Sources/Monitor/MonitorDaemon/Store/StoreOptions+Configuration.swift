import CephCluster
import Monitor
import MonitorServices
import MonitorStore

extension StoreOptions {

    /// The store's options in a daemon's configuration.
    init(_ configuration: MonitorOptions) {
        self.init()
        let largestCache = MemoryBudget(configuration).storeCache
        leveldb.writeBufferSize = configuration.int(.leveldb_write_buffer_size)
        leveldb.cacheSize = min(configuration.int(.leveldb_cache_size), largestCache)
        leveldb.blockSize = configuration.int(.leveldb_block_size)
        leveldb.compression = configuration.bool(.leveldb_compression)
        for name in RocksDBOptions.names { _ = rocksdb.set(name, to: configuration.string(name)) }
        // Successive full osdmaps make up most of the bytes, and compress well. Every build of Ceph includes Snappy.
        if !configuration.isSet(.mon_rocksdb_options) {
            rocksdb.settings += ",compression=kSnappyCompression"
            // Each compaction of level 0 rewrites the next level. Twelve compressed tables are as large as Ceph's four.
            rocksdb.settings += ",level0_file_num_compaction_trigger=12"
        }
        rocksdb.cacheSize = min(rocksdb.cacheSize, largestCache)
    }
}
