/// An on-disk database that is open for writing, with either engine.
///
/// Any thread may read and write.
public protocol DatabaseStore: KeyValueStore, Sendable {
    /// The database directory.
    var path: String { get }
    /// The store's counters since it was opened.
    var counters: StoreCounters { get }
    /// Returns a property of the engine, such as `leveldb.stats` or `rocksdb.stats`; nil for an unknown name.
    func property(_ name: String) -> String?
}

/// Builds a new database from keys in ascending order. The database exists only once `finish` returns.
public protocol DatabaseBuilder: AnyObject {
    /// Adds a key and its value.
    /// - Parameters:
    ///   - key: a combined key (prefix, zero byte, key) that sorts after the previous one.
    ///   - value: the bytes of the value.
    func put(_ key: UnsafeRawBufferPointer, _ value: UnsafeRawBufferPointer) throws
    /// Completes the database on the disk.
    func finish() throws
}
