import SystemSupport

/// Builds a RocksDB database from keys in ascending order. Each key is written once, straight into a table of the last level.
///
/// The database has a temporary name until it is complete.
public final class RocksDBBuilder: DatabaseBuilder {
    private let directory: UnfinishedDirectory
    private var writer: RocksDBTableWriter?

    /// Starts a new database.
    /// - Parameters:
    ///   - path: the database directory, which must be absent or empty.
    ///   - options: the RocksDB options.
    /// - Throws: ``StoreError`` if the directory is not empty.
    public init(path: String, options: RocksDBOptions = RocksDBOptions()) throws {
        directory = try UnfinishedDirectory(for: path)
        var options = options
        options.createIfMissing = true
        writer = RocksDBTableWriter(try RocksDBStore(path: directory.path, options: options))
    }

    deinit {
        // Close the database before its directory is removed.
        writer?.wait()
        writer = nil
    }

    public func put(_ key: UnsafeRawBufferPointer, _ value: UnsafeRawBufferPointer) throws {
        try directory.refuseAfterEnd()
        try writer?.put(key, value)
    }

    /// Completes the database on the disk.
    public func finish() throws {
        try directory.refuseAfterEnd()
        try writer?.finish()
        writer = nil
        try? FileSystem.remove("\(directory.path)/LOG")
        try directory.finish()
    }
}
