import CLevelDB
import CLevelDBFiles
import CephEncoding

/// One opening of a database by the LevelDB library. It is closed when its last reader releases it.
final class LevelDBInstance: @unchecked Sendable {
    // Unchecked: nothing here changes after `init`, and LevelDB does its own locking.
    let database: OpaquePointer
    private let resources: LevelDBResources

    /// - Parameters:
    ///   - predecessor: the open instance that this one replaces. Opening turns its log into a table.
    ///   - isPaused: whether the successor keeps all its writes in the log and in memory, and never compacts.
    init(
        path: String, options: LevelDBOptions, succeeding predecessor: LevelDBInstance? = nil,
        isPaused: Bool = false
    ) throws {
        var options = options
        // With a full write buffer, LevelDB would wait for a flush forever. This is the largest size that it accepts.
        if isPaused { options.writeBufferSize = 1 << 30 }
        let resources = LevelDBResources(options, path: path)
        if let predecessor { leveldb_files_succeed(resources.files, predecessor.resources.files, isPaused) }
        let opened = try LevelDB.call { leveldb_open(resources.options, path.cephCString, $0) }
        guard let opened else {
            throw StoreError(.inputOutput, "\(path): LevelDB failed to open the database")
        }
        database = opened
        self.resources = resources
    }

    deinit {
        leveldb_files_prepare_to_close(resources.files)
        leveldb_close(database)
    }

    /// Frees the output of a failed compaction. An instance that is not paused does this by itself.
    func removeObsoleteTables() { leveldb_files_remove_obsolete_tables(resources.files) }

    /// Calls `body` with the database, which stays open meanwhile.
    func use<Result>(_ body: (OpaquePointer) throws -> Result) rethrows -> Result {
        try withExtendedLifetime(self) { try body(database) }
    }
}

/// LevelDB's options and the objects that they point to, which must outlive the database.
private final class LevelDBResources {
    let options: OpaquePointer = leveldb_options_create()
    private var cache: OpaquePointer?
    private var filter: OpaquePointer?
    let files: OpaquePointer

    init(_ settings: LevelDBOptions, path: String) {
        files = leveldb_files_install(UnsafeMutableRawPointer(options), path.cephCString)
        leveldb_options_set_create_if_missing(options, settings.createIfMissing ? 1 : 0)
        leveldb_options_set_paranoid_checks(options, settings.paranoid ? 1 : 0)
        leveldb_options_set_compression(
            options, Int32(settings.compression ? leveldb_snappy_compression : leveldb_no_compression))
        if settings.writeBufferSize > 0 {
            leveldb_options_set_write_buffer_size(options, settings.writeBufferSize)
        }
        if settings.blockSize > 0 { leveldb_options_set_block_size(options, settings.blockSize) }
        if settings.maxOpenFiles > 0 {
            leveldb_options_set_max_open_files(options, Int32(clamping: settings.maxOpenFiles))
        }
        if settings.cacheSize > 0 {
            cache = leveldb_cache_create_lru(settings.cacheSize)
            leveldb_options_set_cache(options, cache)
        }
        if settings.bloomSize > 0 {
            filter = leveldb_filterpolicy_create_bloom(Int32(clamping: settings.bloomSize))
            leveldb_options_set_filter_policy(options, filter)
        }
    }

    deinit {
        leveldb_options_destroy(options)
        leveldb_files_destroy(files)
        if let cache { leveldb_cache_destroy(cache) }
        if let filter { leveldb_filterpolicy_destroy(filter) }
    }
}

/// Error handling for LevelDB's C interface.
enum LevelDB {
    /// Runs a function of the C interface and throws what it reports.
    static func call<R>(_ body: (UnsafeMutablePointer<UnsafeMutablePointer<CChar>?>) -> R) throws -> R {
        var error: UnsafeMutablePointer<CChar>?
        let result = body(&error)
        guard let error else { return result }
        defer { leveldb_free(error) }
        throw StoreError(levelDBMessage: String(cephCString: error))
    }
}
