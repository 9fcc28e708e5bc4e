import CRocksDB
import CephEncoding
import DatabaseReader

/// The steps that let the RocksDB library open every database that ``SnapshotStore`` reads.
struct RocksDBOpening {
    let path: String
    let options: RocksDBOptions

    /// Verifies the logs, and rewrites a database of a newer RocksDB.
    /// - Returns: the options with which to open the database.
    func prepareFiles() throws -> RocksDBOptions {
        // An operator who chooses a recovery mode has decided what happens to a corrupt log.
        let isLogLeftToLibrary = options.settings.contains("wal_recovery_mode")
        let check = isLogLeftToLibrary ? try? LogReplayCheck.run(on: path) : try LogReplayCheck.run(on: path)
        guard let check else {
            try RocksDBStatisticsFamily.drop(from: path, options: options)
            return options
        }
        if let rewrite = try RocksDBRewrite(of: check.snapshot, at: path) {
            // Invalid options must not cost a rewrite.
            try options.validate()
            try rewrite.run(report: options.reportRewrite)
            return options
        }
        if !isLogLeftToLibrary { try check.trimTornTails() }
        var fitting = options
        fitting.levelCount = check.snapshot.snapshot.levels.count
        return fitting
    }

    /// - Returns: the `rocksdb_t`.
    func open(with resources: RocksDBResources) throws -> OpaquePointer {
        do {
            let opened = try RocksDB.call { rocksdb_open(resources.options, path.cephCString, $0) }
            guard let opened else {
                throw StoreError(.inputOutput, "\(path): RocksDB failed to open the database")
            }
            return opened
        } catch let error as StoreError where error.kind == .corruption {
            // RocksDB calls every feature that it does not know corruption.
            throw unsupportedFeature() ?? error
        }
    }

    private func unsupportedFeature() -> StoreError? {
        do {
            _ = try SnapshotStore(path: path)
            return nil
        } catch {
            guard let error = error as? StoreError, error.kind == .unsupported else { return nil }
            return RocksDBRewrite.refusal(of: path, because: error.description)
        }
    }
}
