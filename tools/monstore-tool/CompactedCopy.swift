import MonitorStore
import SystemSupport

/// Compacts a closed RocksDB database by replacing it with a copy.
///
/// RocksDB's compaction rewrites a key once per level. A sorted copy writes it only once, but needs free
/// space for a second store. The original is unchanged until the copy is synced.
struct CompactedCopy {
    private static let reason = "compaction"
    /// The space to leave for other users of the disk.
    private static let spaceToSpare: UInt64 = 8 << 20

    let directory: MonitorDirectory

    /// - Returns: false, with nothing changed, if free space is insufficient or the file system cannot
    ///   exchange the directories.
    func replaceOriginal() throws -> Bool {
        let exchange: StoreExchange
        do {
            exchange = try StoreExchange(directory, by: directory.engine, reason: Self.reason)
        } catch let error as StoreError where error.kind == .unsupported {
            return false
        }
        // Remove the leftovers of a compaction that was killed after the exchange.
        for old in StoreExchange.kept(of: directory, reason: Self.reason) { StoreExchange.discard(old) }
        guard try hasFreeSpace() else { return false }
        var output = Output()
        var copier = StoreCopier(writesDataDirectory: false, keysPerTransaction: 128, reportsProgress: false)
        try Interruption.whileCatching {
            let cursor = try SnapshotStore(path: directory.database).makeCursor()
            try copier.run(from: cursor, to: exchange.newDatabase, directory.engine, output: &output)
        }
        try exchange.run()
        StoreExchange.discard(exchange.oldDatabase)
        return true
    }

    private func hasFreeSpace() throws -> Bool {
        let size = try StoreArgument.size(of: directory.database)
        return try FileSystemSpace(of: directory.database).available >= size + size / 8 + Self.spaceToSpare
    }
}
