import CRocksDB
import Testing

/// RocksDB's own backup engine, which `ceph-mon` 21 uses.
struct BackupEngine {
    let directory: String

    /// Adds a backup of a database that no process has open.
    func add(database path: String) throws {
        try withEngine { engine, options in
            let database = try call { rocksdb_open(options, path, $0) }
            defer { rocksdb_close(database) }
            try call { rocksdb_backup_engine_create_new_backup_flush(engine, database, 1, $0) }
        }
    }

    func restore(_ number: UInt32, to path: String) throws {
        try withEngine { engine, _ in
            let options = rocksdb_restore_options_create()
            defer { rocksdb_restore_options_destroy(options) }
            try call { rocksdb_backup_engine_restore_db_from_backup(engine, path, path, options, number, $0) }
        }
    }

    private func withEngine(_ body: (OpaquePointer?, OpaquePointer?) throws -> Void) throws {
        let options = rocksdb_options_create()
        defer { rocksdb_options_destroy(options) }
        let engine = try call { rocksdb_backup_engine_open(options, directory, $0) }
        defer { rocksdb_backup_engine_close(engine) }
        try body(engine, options)
    }

    private func call<Result>(_ body: (UnsafeMutablePointer<UnsafeMutablePointer<CChar>?>) -> Result) throws
        -> Result
    {
        var error: UnsafeMutablePointer<CChar>?
        let result = body(&error)
        let message = error.map { String(cString: $0) }
        try #require(message == nil)
        return result
    }
}
