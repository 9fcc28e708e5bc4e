import ByteText
import CRocksDBFiles
import CephCommon
import DatabaseReader
import SystemPackage
import SystemSupport
import ToolAdvice

/// Rewrites a database that is too new for the linked RocksDB, in the formats that every library and `ceph-mon` can open.
///
/// No key or value changes: a verified copy replaces the database through a ``StoreExchange``, as in an offline compaction. The
/// copy needs free space and every block, so a database that the library can open is never rewritten.
package struct RocksDBRewrite {
    package static let library = RocksDBVersion(
        major: Int(rocksdb_library_major()), minor: Int(rocksdb_library_minor()))

    /// Describes the file that makes the rewrite necessary.
    package let cause: String
    private let path: String

    /// Returns nil if the library can open the database as it is.
    /// - Throws: ``StoreError`` of the kind `unsupported` if the database is too new to be read.
    package init?(of store: SnapshotStore, at path: String) throws {
        guard store.snapshot.engine == .rocksDB else { return nil }
        do {
            guard let cause = try translated({ try store.snapshot.file(tooNewFor: Self.library) }) else {
                return nil
            }
            self.cause = cause
        } catch let error as StoreError where error.kind == .unsupported {
            throw Self.refusal(of: path, because: error.description)
        }
        self.path = path
    }

    /// The error for a database with a feature that neither the reader nor the library supports.
    static func refusal(of path: String, because reason: String) -> StoreError {
        StoreError(.unsupported, "cannot open \(path): \(reason); keep the ceph-mon that wrote this store")
    }

    /// Fails unless the disk has space for the copy. An eighth more allows for filters that the old tables may lack.
    package func requireSpace() throws {
        let size = DatabaseDirectory.size(of: path)
        let needed = size + size / 8 + CompactionSpace.headroom
        guard let free = DiskSpace(of: path)?.free, free < needed else { return }
        throw StoreError(
            .inputOutput,
            "cannot rewrite \(path), where \(cause): \(Errno.noSpace) (\(CephUnits.bytes(needed)) are needed, and "
                + "\(CephUnits.bytes(free)) are free); free some space, or stop the monitor and run "
                + "'\(ToolCommand.compactThroughScratch.on(path))' with a directory on another disk",
            code: .noSpace)
    }

    /// - Parameter report: receives a line before the rewrite, and a line after it.
    func run(report: (String) -> Void) throws {
        let exchange = try StoreExchange(compacting: MonitorDirectory(path: path))
        exchange.discardEarlierCompactions()
        try requireSpace()
        report("rewriting \(path), because \(cause)")
        do {
            try copy(to: exchange.newDatabase)
        } catch {
            StoreExchange.discard(exchange.newDatabase)
            throw error
        }
        try exchange.runAndDiscardOld()
        report("rewrote and verified \(path); no key or value has changed")
    }

    private func copy(to newPath: String) throws {
        // Only a snapshot that is taken under the exchange's lock is sure to have every write.
        let source = try SnapshotStore(path: path)
        let builder = try RocksDBBuilder(path: newPath, options: StoreOptions(rewriting: path).rocksdb)
        try builder.copy(source.snapshot)
        try builder.finish()
        guard let key = try source.firstDifference(from: SnapshotStore(path: newPath)) else { return }
        throw StoreError(
            .inputOutput,
            "cannot rewrite \(path): the copy differs at \(key); the store is unchanged, check the disk")
    }
}
