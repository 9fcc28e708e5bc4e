import LevelDBWriter
import SystemSupport

extension MonitorDirectory {
    /// Lets the engine compact a range of a closed store. Nil stands for the start or the end of the store.
    ///
    /// Compression may shrink the logs and tables to a fraction, so no estimate refuses the attempt.
    /// - Throws: ``StoreError``. If it `isOutOfSpace`, every value is unchanged.
    package func compactByEngine(from: [UInt8]?, to: [UInt8]?, options: StoreOptions) throws {
        guard DiskSpace(of: database)?.free ?? .max > CompactionSpace.headroom else {
            throw CompactionSpace(database: database).shortage
        }
        var options = options
        options.rocksdb.rewritesLastLevel = true
        // As in ceph-kvstore-tool, level 0 is first compressed by itself, which frees space for merging it with the last level.
        options.rocksdb.settings += ",level_compaction_dynamic_level_bytes=false"
        // Neither may take the space that the requested compaction needs.
        options.rocksdb.settings += ",disable_auto_compactions=true,allow_fallocate=false"
        guard engine == .leveldb else {
            return try open(options: options).compactWithinFreeSpace(from: from, to: to, isIdle: true)
        }
        do {
            // LevelDB makes small steps by itself.
            try open(options: options).compact(from: from, to: to)
        } catch let error as StoreError where error.isOutOfSpace {
            try? DatabaseRewrite.tidy(path: database)
            throw error
        }
    }
}
