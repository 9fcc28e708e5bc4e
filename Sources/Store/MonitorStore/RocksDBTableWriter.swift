import CRocksDB
import CRocksDBFiles

/// Writes ascending keys as tables that an empty database will ingest. Several writers may work at once, on different ranges
/// of keys. Each belongs to one thread at a time.
final class RocksDBTableWriter: @unchecked Sendable {
    /// The store is retained because it must outlive `tables`.
    private let store: RocksDBStore
    private let tables: OpaquePointer

    /// - Parameter part: a number that no other writer of this database has.
    init(_ store: RocksDBStore, part: Int) {
        self.store = store
        let name = Self.name(of: "\(part)-")
        tables = rocksdb_tables_create(UnsafeMutableRawPointer(store.database), name)
    }

    deinit { rocksdb_tables_destroy(tables) }

    /// The name under which ``ingest(into:)`` finds a table in the database's directory.
    static func name(of table: String) -> String { "table-\(table)" }

    func put(_ key: UnsafeRawBufferPointer, _ value: UnsafeRawBufferPointer) throws {
        try RocksDB.call {
            $0.pointee = rocksdb_tables_put(
                tables, key.charPointer, key.count, value.charPointer, value.count)
        }
    }

    /// Completes and syncs the last table.
    func finish() throws { try RocksDB.call { $0.pointee = rocksdb_tables_finish(tables) } }

    /// Durably adds the tables of all writers to the database.
    static func ingest(into store: RocksDBStore) throws {
        try RocksDB.call {
            $0.pointee = rocksdb_ingest_tables(UnsafeMutableRawPointer(store.database), name(of: ""))
        }
    }
}
