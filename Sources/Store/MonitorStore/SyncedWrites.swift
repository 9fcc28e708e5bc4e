import DatabaseReader
import SystemSupport

/// The contents of `store_synced`: how far a database's writes were durable when the monitor last synced it.
///
/// A truncated or deleted write-ahead log looks just like a log that a crash has ended. Only this record shows that
/// acknowledged writes are missing.
package struct SyncedWrites {
    package static let fileName = "store_synced"

    private let sequence: UInt64
    /// The number of the log that received the last synced write; nil if it is not known.
    private let log: UInt64?

    /// Returns nil if the file is missing or corrupt, or if another program has opened the database since.
    package init?(in dataDirectory: String, database: String) {
        let note = CheckedFile(path: "\(dataDirectory)/\(Self.fileName)").read()
        guard let numbers = StoreGeneration(ofDatabase: database)?.numbers(in: note),
            let sequence = numbers.first
        else { return nil }
        self.sequence = sequence
        // No log has the number 0.
        log = numbers.dropFirst().first { $0 != 0 }
    }

    /// Reads the record in the data directory of a database.
    init?(beside database: String) {
        self.init(in: FileSystem.parent(of: FileSystem.absolute(database)), database: database)
    }

    /// Describes the synced writes that a database has lost; nil if it has them all.
    /// - Parameter files: a snapshot that was taken after this record was read.
    package func loss(in files: DatabaseSnapshot) -> String? {
        // Both engines always have a log once they have opened a database.
        guard !files.logs.isEmpty else { return "the write-ahead log is missing" }
        // A compaction writes the newest sequence number to the MANIFEST even if only a log has that change. So the
        // MANIFEST counts only if the logs are empty, and the last synced write was flushed to a table.
        guard let stored = files.lastLoggedSequence ?? (isLogNeeded(by: files) ? nil : files.lastSequence)
        else { return "the write-ahead log is empty, but changes were synced to it" }
        guard sequence > stored else { return nil }
        return "\(sequence - stored) synced changes are missing from the end of the write-ahead log"
    }

    /// Whether every synced write comes before a hole.
    func precede(_ hole: LogHole) -> Bool {
        if let lastBeforeHole = hole.lastSequence { return sequence <= lastBeforeHole }
        return (log ?? 0) < hole.number
    }

    private func isLogNeeded(by files: DatabaseSnapshot) -> Bool {
        guard let log else { return false }
        return log >= files.oldestLogNumber
    }
}
