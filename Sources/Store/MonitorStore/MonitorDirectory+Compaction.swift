import LevelDBWriter
import SystemSupport

extension MonitorDirectory {
    /// Lets the engine compact a range of a closed store. Nil stands for the start or the end of the store.
    ///
    /// Compression may shrink the logs and tables to a fraction, so no estimate refuses the attempt.
    /// - Throws: ``StoreError``. If it `isOutOfSpace`, every value is unchanged.
    package func compactByEngine(from: [UInt8]?, to: [UInt8]?, options: StoreOptions) throws {
        let space = CompactionSpace(database: database)
        if let free = DiskSpace(of: database)?.free, free <= CompactionSpace.headroom { throw space.shortage }
        do {
            switch engine {
            // LevelDB makes small steps by itself.
            case .leveldb: try open(options: options).compact(from: from, to: to)
            case .rocksdb: try compactRocksDB(from: from, to: to, options: options.rocksdb)
            }
        } catch let error as StoreError where error.isOutOfSpace {
            if engine == .leveldb { try? DatabaseRewrite.tidy(path: database) }
            // Only now do the sizes exclude the unfinished tables.
            throw space.shortage
        }
    }

    private func compactRocksDB(from: [UInt8]?, to: [UInt8]?, options: RocksDBOptions) throws {
        var options = options
        // A small range would need the space of a whole table, and gain nothing.
        options.rewritesLastLevel = from == nil && to == nil
        // As in ceph-kvstore-tool, level 0 is first compressed by itself, which frees space for merging it with the last level.
        options.settings += ",level_compaction_dynamic_level_bytes=false"
        // Neither may take the space that the requested compaction needs.
        options.settings += ",disable_auto_compactions=true,allow_fallocate=false"
        try RocksDBStore(path: database, options: options).compactWithinFreeSpace(
            from: from, to: to, isIdle: true)
    }
}
