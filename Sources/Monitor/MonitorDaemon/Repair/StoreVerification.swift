import DatabaseReader
import MonitorStore
import SystemSupport

/// Verifies a store at start, before its engine opens and changes it.
enum StoreVerification {
    /// How long a start may spend on tables. Reads, compactions and scrubs verify the rest of a large store.
    static let tableTime = Duration.seconds(5)

    /// Corruption in a table. Every read verifies its block, so a monitor can run until it needs that block.
    struct BadTable: Error, CustomStringConvertible {
        let cause: StoreError
        var description: String { cause.description }
    }

    /// A hole in writes that were not synced, and so not acknowledged, when the power failed or the log was copied.
    static func unsyncedTail(of directory: MonitorDirectory, in dataDirectory: String) -> LogHole? {
        guard let files = try? SnapshotStore(path: directory.database).snapshot else { return nil }
        let synced = SyncedWrites(in: dataDirectory, database: directory.database)
        return synced?.loss(in: files) == nil ? files.hole : nil
    }

    /// Cuts off the log at an unsynced tail. The bytes are kept in the data directory.
    /// - Returns: a line for the log.
    static func trim(at hole: LogHole, of directory: MonitorDirectory, in dataDirectory: String) throws
        -> String
    {
        let path = "\(directory.database)/\(hole.name)"
        let kept = try hole.keepTail(of: directory.database, in: dataDirectory)
        try FileSystem.truncate(path, to: hole.intactSize)
        return
            "\(path) has an incomplete, unsynced write at byte \(hole.intactSize); moved the rest of the log to \(kept)"
    }

    /// - Returns: the store's last sequence number; nil if only the engine can read this store.
    /// - Throws: ``BadTable``, ``StoreError`` of the kind `corruption`, or another kind if the store cannot be examined.
    static func run(on directory: MonitorDirectory, in dataDirectory: String, tableTime: Duration = tableTime)
        throws -> UInt64?
    {
        do {
            guard let logs = try LogReplayCheck.run(on: directory.database) else {
                let missing =
                    directory.unfinishedMkfs
                    ?? StoreError(.notAStore, "\(directory.database)/CURRENT is missing")
                if directory.canBeSalvaged(after: missing),
                    StoreGeneration(ofDatabase: directory.database) == nil
                {
                    throw StoreError(.corruption, missing.description)
                }
                return nil
            }
            let files = logs.snapshot.snapshot
            try refuseLostLog(in: files)
            if let loss = SyncedWrites(in: dataDirectory, database: directory.database)?.loss(in: files) {
                throw StoreError(
                    .corruption,
                    "\(loss) (to accept the loss, remove \(dataDirectory)/\(SyncedWrites.fileName))")
            }
            // The start keeps the rest of the log before the engine drops it.
            if let hole = files.hole {
                throw StoreError(
                    .corruption, "\(hole.name) has an incomplete write at byte \(hole.intactSize)")
            }
            if tableTime > .zero { try readTables(of: logs.snapshot, until: .now + tableTime) }
            return files.lastSequence
        } catch let error as StoreError where error.meansLostData {
            throw error.asUnusable
        } catch let error as StoreError where error.kind == .unsupported {
            return nil
        }
    }

    /// The engine would start a new log, and the store would then pass for intact.
    private static func refuseLostLog(in files: DatabaseSnapshot) throws {
        guard files.hasLostLog else { return }
        throw StoreError(
            .corruption,
            "the write-ahead log is missing, and with it the last commits (if you have the *.log file, put it back)"
        )
    }

    /// The first part of a store that is corrupt or unreadable; nil if none is found in time.
    static func fault(in dataDirectory: String) -> StoreError? {
        do {
            try readTables(of: SnapshotStore(path: "\(dataDirectory)/store.db"), until: .now + tableTime)
            return nil
        } catch {
            let cause = (error as? BadTable)?.cause ?? error as? StoreError
            return cause?.meansLostData == true ? cause : nil
        }
    }

    private static func readTables(of store: SnapshotStore, until deadline: ContinuousClock.Instant) throws {
        do {
            try store.forEach { _, _, _ in ContinuousClock.now < deadline }
        } catch let error as StoreError where error.meansLostData {
            throw BadTable(cause: error)
        }
    }
}
