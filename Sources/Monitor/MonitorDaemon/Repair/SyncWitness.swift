import MonitorStore
import NIOCore
import SystemSupport

/// Writes `store_synced` (``SyncedWrites``) after each sync of the database.
///
/// The file is synced only when the database is opened, so its sequence number may be too low after a power loss, but never too high.
final class SyncWitness {
    private let file: OpenFile
    private let database: String
    private var generation: StoreGeneration
    private var sequence: UInt64
    private var logOfLastWrite: UInt64?
    private var logOfLastChange: UInt64 = 0

    /// - Parameter sequence: the last sequence number of the database, which has just been opened.
    init?(in dataDirectory: String, database: String, sequence: UInt64) {
        guard let generation = StoreGeneration(ofDatabase: database) else { return nil }
        guard let file = try? OpenFile(overwriting: "\(dataDirectory)/\(SyncedWrites.fileName)", mode: 0o600)
        else { return nil }
        self.file = file
        self.database = database
        self.generation = generation
        self.sequence = sequence
        record()
        // Without this file, a start after a power loss could not tell an unsynced write from corruption.
        try? self.file.sync()
        try? FileSystem.syncDirectory(dataDirectory)
    }

    /// Both engines give each operation one sequence number.
    /// - Parameter log: the log that has received the write. If it is unknown, an older log stays on record, which raises no false alarm.
    func wrote(_ operations: Int, to log: UInt64?, synced: Bool) {
        if log != logOfLastWrite { followReopening() }
        logOfLastWrite = log
        sequence &+= UInt64(operations)
        // An empty write can be all that a new log holds, and it has no sequence number to look for.
        if let log, operations > 0 { logOfLastChange = log }
        if synced { record() }
    }

    /// LevelDB is opened again after a failed compaction, which voids the note. That has synced all earlier writes.
    private func followReopening() {
        guard let current = StoreGeneration(ofDatabase: database), current != generation else { return }
        generation = current
        logOfLastChange = 0
        record()
        try? file.sync()
    }

    private func record() {
        // If this fails, the older and lower number remains true.
        try? file.writeBuffer(CheckedFile.sealed(generation.note(sequence, logOfLastChange)), at: 0)
    }
}
