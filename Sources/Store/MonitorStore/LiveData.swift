import CephCommon
import DatabaseReader
import SystemSupport

/// The uncompressed size of a store's keys and values.
package struct LiveData: Sendable {
    package private(set) var bytes: UInt64 = 0
    /// The tables whose data is counted, but was not read.
    package private(set) var keptTables: [CompactTable] = []

    package init() {}

    /// Reads a whole store.
    package init(of reader: any KeyValueReader) throws {
        try reader.forEachKeyAndSize { key, valueSize in bytes += UInt64(key.count + valueSize) }
    }

    package mutating func add(_ key: UnsafeRawBufferPointer, _ value: UnsafeRawBufferPointer) {
        bytes &+= UInt64(key.count + value.count)
    }

    mutating func add(_ other: LiveData) {
        bytes &+= other.bytes
        keptTables += other.keptTables
    }

    mutating func add(keeping table: CompactTable) {
        bytes &+= table.liveBytes
        keptTables.append(table)
    }

    /// Warns if `ceph-mon` could fill the disk by writing this data again without compression, as it does by default.
    /// - Parameter database: the database that holds this data.
    package func expansionWarning(for database: String, engine: StoreEngine) -> String? {
        guard let disk = DiskSpace(of: database), bytes > DatabaseDirectory.size(of: database) else {
            return nil
        }
        // ceph-mon stops at 5 % of free space, and deletes old tables only after it has written the new ones.
        let critical = disk.total / 20
        guard bytes > disk.free - (disk.free > critical ? critical : 0) else { return nil }
        let option =
            switch engine {
            case .leveldb: "leveldb_compression = true"
            case .rocksdb:
                "mon_rocksdb_options = "
                    + RocksDBOptions().settings.replacing("kNoCompression", with: "kSnappyCompression")
            }
        return
            "warning: the store has \(CephUnits.bytes(bytes)) without compression, and \(CephUnits.bytes(disk.free)) is free. "
            + "By default, ceph-mon expands the tables as it rewrites them, which can fill this disk. To prevent that, "
            + "set this option, or change its compression, in the [mon] section of the monitor's configuration file:\n    \(option)"
    }
}
