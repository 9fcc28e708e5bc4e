/// The libraries whose stores can be read.
public enum DatabaseEngine: Sendable {
    case levelDB, rocksDB
}

/// A file of a store.
public struct DatabaseFileInfo: Sendable, Equatable {
    /// The file name, without the directory.
    public let name: String
    /// In bytes.
    public let size: UInt64
}

/// A live table of a store.
public struct DatabaseTableInfo: Sendable, Equatable {
    /// The file number in the table's name.
    public let number: UInt64
    /// "000042.ldb", or "000042.sst" in old stores and RocksDB's.
    public let name: String
    /// The table's level: 0 to 6, unless RocksDB is configured with more levels.
    public let level: Int
    /// The size in bytes, according to the MANIFEST.
    public let size: UInt64
    /// The first key in the table, including deleted keys.
    public let smallestKey: [UInt8]
    /// The last key in the table, including deleted keys.
    public let largestKey: [UInt8]

    init(_ table: TableFile) {
        number = table.meta.number
        name = table.name
        level = table.level
        size = UInt64(table.meta.size)
        smallestKey = table.meta.smallest.userKey
        largestKey = table.meta.largest.userKey
    }
}
