import ByteText
import CephCommon
import SystemSupport

/// The uncompressed size of a store's keys and values.
package struct LiveData {
    package private(set) var bytes: UInt64 = 0
    /// Each prefix with its zero byte, and the value of ``bytes`` before its first key.
    private var starts: [(prefix: [UInt8], offset: UInt64)] = []

    package init() {}

    /// Reads a whole store.
    package init(of reader: any KeyValueReader) throws {
        let cursor = try reader.makeCursor()
        try cursor.seekToFirst()
        while cursor.isValid {
            add(cursor.rawKey, cursor.rawValue)
            try cursor.next()
        }
    }

    /// - Parameter key: a combined key that sorts after the previous one.
    package mutating func add(_ key: UnsafeRawBufferPointer, _ value: UnsafeRawBufferPointer) {
        if starts.last.map({ key.starts(with: $0.prefix) }) != true {
            starts.append((key.prefix { $0 != 0 } + [0], bytes))
        }
        bytes += UInt64(key.count + value.count)
    }

    package var bytesByPrefix: [String: UInt64] {
        // Each prefix ends where the next begins.
        let ends = starts.dropFirst().map(\.offset) + [bytes]
        let sizes = zip(starts, ends).map { start, end in
            (String(cephBytes: start.prefix.dropLast()), end - start.offset)
        }
        return Dictionary(sizes, uniquingKeysWith: +)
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
