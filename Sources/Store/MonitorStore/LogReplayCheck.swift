import DatabaseReader
import SystemSupport

/// Verifies a database's MANIFEST and write-ahead logs before its engine replays them.
///
/// Both engines skip some corrupt records silently, and delete the logs after the replay. Acknowledged writes
/// and the evidence of their loss would be gone. Only a torn tail is harmless: that write was never synced.
package struct LogReplayCheck {
    private let path: String
    package let snapshot: SnapshotStore

    /// Reads the logs, and changes nothing.
    /// - Returns: nil if there is no database yet, or if it uses features that only the engine reads.
    /// - Throws: ``StoreError`` of the kind `corruption` if a replay would lose writes.
    package static func run(on path: String) throws -> LogReplayCheck? {
        do {
            return LogReplayCheck(path: path, snapshot: try SnapshotStore(path: path))
        } catch let error as StoreError where error.kind == .notAStore || error.kind == .unsupported {
            return nil
        }
    }

    /// Truncates each log at a last record whose end a power loss replaced with zeros. A paranoid engine
    /// would report that record as corrupt.
    func trimTornTails() throws {
        try snapshot.keepUnsyncedTail(of: path)
        for (name, offset) in snapshot.snapshot.zeroFilledTails {
            try translated { try FileSystem.truncate("\(path)/\(name)", to: Int(offset)) }
        }
    }
}

extension SnapshotStore {
    /// Call this before a tool drops the log's bytes after a hole. It does nothing outside a monitor's data directory.
    package func keepUnsyncedTail(of database: String) throws {
        guard let hole = snapshot.hole, SyncedWrites(beside: database) != nil else { return }
        _ = try hole.keepTail(of: database, in: FileSystem.parent(of: FileSystem.absolute(database)))
    }
}

extension LogHole {
    /// Copies the rest of the log into the data directory. After a power loss, `store_synced` may not know the last syncs, so those
    /// bytes are never just dropped.
    /// - Returns: the path of the copy.
    package func keepTail(of database: String, in dataDirectory: String) throws -> String {
        let kept = "\(dataDirectory)/unsynced_tail"
        try translated {
            try FileSystem.replace(
                kept, with: FileSystem.contents(of: "\(database)/\(name)", limit: .max).dropFirst(intactSize))
        }
        return kept
    }
}
