/// Builds a LevelDB database whose tables have Bloom filters, which only the LevelDB library can write.
final class FilteredLevelDBBuilder: DatabaseBuilder {
    /// The number of bytes per write batch.
    private static let batchSize = 1 << 20

    private let directory: UnfinishedDirectory
    private var writer: LevelDBStore.BatchWriter?
    private var size = 0

    init(path: String, options: LevelDBOptions) throws {
        directory = try UnfinishedDirectory(for: path)
        var options = options
        options.createIfMissing = true
        writer = try LevelDBStore(path: directory.path, options: options).makeBatchWriter()
    }

    func put(_ key: UnsafeRawBufferPointer, _ value: UnsafeRawBufferPointer) throws {
        try directory.refuseAfterEnd()
        writer?.put(key, value)
        size += key.count + value.count
        guard size >= Self.batchSize else { return }
        size = 0
        try writer?.commit(sync: false)
    }

    func finish() throws {
        try directory.refuseAfterEnd()
        // An unfinished database is useless, so only the last batch is synced.
        try writer?.commit(sync: true)
        writer = nil
        try directory.finish()
    }
}
