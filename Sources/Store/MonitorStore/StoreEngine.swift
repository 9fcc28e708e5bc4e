/// The library of a database, by its name in `kv_backend`.
public enum StoreEngine: String, CaseIterable, Sendable {
    case leveldb
    case rocksdb

    /// The engine's name for messages.
    public var name: String {
        switch self {
        case .leveldb: "LevelDB"
        case .rocksdb: "RocksDB"
        }
    }

    /// Opens a database for writing.
    /// - Parameters:
    ///   - path: the database directory (`…/store.db`).
    ///   - options: only this engine's options are used.
    /// - Throws: ``StoreError``; its kind is `locked` if another process has the store open.
    public func open(_ path: String, options: StoreOptions = StoreOptions()) throws -> any DatabaseStore {
        switch self {
        case .leveldb: try LevelDBStore(path: path, options: options.leveldb)
        case .rocksdb: try RocksDBStore(path: path, options: options.rocksdb)
        }
    }

    /// Returns a builder for a new database, which takes keys in ascending order.
    /// - Parameter path: an empty directory, or one that does not exist yet.
    public func build(_ path: String, options: StoreOptions = StoreOptions()) throws -> any DatabaseBuilder {
        switch self {
        case .leveldb where options.leveldb.bloomSize > 0:
            try FilteredLevelDBBuilder(path: path, options: options.leveldb)
        case .leveldb: try StoreBuilder(path: path, options: options.leveldb)
        case .rocksdb: try RocksDBBuilder(path: path, options: options.rocksdb)
        }
    }
}

/// The options of all engines. A store uses those of its own engine.
public struct StoreOptions: Sendable {
    /// The `leveldb_*` options.
    public var leveldb = LevelDBOptions()
    /// The `rocksdb_*` options.
    public var rocksdb = RocksDBOptions()

    /// Whether to create the database if it does not exist.
    public var createIfMissing: Bool {
        get { leveldb.createIfMissing }
        set {
            leveldb.createIfMissing = newValue
            rocksdb.createIfMissing = newValue
        }
    }

    /// Ceph's defaults.
    public init() {}

    /// Whether an option's name has the prefix of an engine.
    public static func mayHave(_ name: String) -> Bool {
        ["leveldb_", "mon_leveldb_", "rocksdb_", "mon_rocksdb_"].contains { name.hasPrefix($0) }
    }

    /// Sets one of Ceph's options by its name.
    /// - Returns: false if the option is unknown or the value is invalid.
    public mutating func set(_ name: String, to text: String) -> Bool {
        name.contains("rocksdb_") ? rocksdb.set(name, to: text) : leveldb.set(name, to: text)
    }
}
