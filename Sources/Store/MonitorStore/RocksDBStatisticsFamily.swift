import CRocksDB
import CephEncoding

/// The column family in which RocksDB keeps its own statistics under `persist_stats_to_disk`, which 0.11.0 applied.
/// It holds none of the monitor's data, and `ceph-mon` cannot open a database that has it.
enum RocksDBStatisticsFamily {
    private static let names = ["default", "___rocksdb_stats_history___"]

    /// Removes the column family from a closed database, if the database has it and no other.
    static func drop(from path: String, options: RocksDBOptions) throws {
        let resources = try RocksDBResources(options)
        var count = 0
        // Opening the database reports any error.
        let listed = try? RocksDB.call {
            rocksdb_list_column_families(resources.options, path.cephCString, &count, $0)
        }
        guard let listed else { return }
        defer { rocksdb_list_column_families_destroy(listed, count) }
        let found = (0..<count).map { UnsafePointer(listed[$0]) }
        guard found.compactMap({ $0.map { String(cephCString: $0) } }) == names else { return }

        let familyOptions: [OpaquePointer?] = names.map { _ in resources.options }
        var handles: [OpaquePointer?] = names.map { _ in nil }
        let database = try RocksDB.call {
            rocksdb_open_column_families(
                resources.options, path.cephCString, Int32(count), found, familyOptions, &handles, $0)
        }
        defer {
            handles.forEach(rocksdb_column_family_handle_destroy)
            rocksdb_close(database)
        }
        try RocksDB.call { rocksdb_drop_column_family(database, handles[1], $0) }
    }
}
