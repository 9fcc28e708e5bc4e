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
    private var log: CurrentLog
    private var logOfLastChange: UInt64 = 0

    /// - Parameter sequence: the last sequence number of the database, which has just been opened.
    init?(in dataDirectory: String, database: String, sequence: UInt64) {
        guard let generation = StoreGeneration(ofDatabase: database) else { return nil }
        guard let file = try? OpenFile(overwriting: "\(dataDirectory)/\(SyncedWrites.fileName)", mode: 0o600)
        else { return nil }
        self.file = file
        (self.database, self.generation, self.sequence) = (database, generation, sequence)
        log = CurrentLog(of: database)
        record()
        // Without this file, a start after a power loss could not tell an unsynced write from corruption.
        try? self.file.sync()
        try? FileSystem.syncDirectory(dataDirectory)
    }

    /// Both engines give each operation one sequence number.
    func wrote(_ operations: Int, synced: Bool) {
        let previousLog = log.number
        log.update()
        if log.number != previousLog { followReopening() }
        sequence &+= UInt64(operations)
        // An empty write can be all that a new log holds, and it has no sequence number to look for.
        if operations > 0 { logOfLastChange = log.number }
        if synced { record() }
    }

    /// LevelDB is opened again after a failed compaction, which voids the note. That has synced all earlier writes.
    private func followReopening() {
        guard let current = StoreGeneration(ofDatabase: database), current != generation else { return }
        (generation, logOfLastChange) = (current, 0)
        record()
        try? file.sync()
    }

    private func record() {
        // If this fails, the older and lower number remains true.
        try? file.writeBuffer(CheckedFile.sealed(generation.note(sequence, logOfLastChange)), at: 0)
    }
}
