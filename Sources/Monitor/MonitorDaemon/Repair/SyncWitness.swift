import Glibc
import MonitorStore
import NIOCore

/// Writes `store_synced` (``SyncedWrites``) after each sync of the database.
///
/// The file is never synced itself, so its sequence number may be too low after a power loss, but never too high.
final class SyncWitness {
    private let descriptor: Int32
    private let generation: StoreGeneration
    private var sequence: UInt64
    private var log: CurrentLog
    private var logOfLastChange: UInt64 = 0

    /// - Parameter sequence: the last sequence number of the database, which has just been opened.
    init?(in dataDirectory: String, database: String, sequence: UInt64) {
        guard let generation = StoreGeneration(ofDatabase: database) else { return nil }
        let descriptor = open(
            "\(dataDirectory)/\(SyncedWrites.fileName)", O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else { return nil }
        (self.descriptor, self.generation, self.sequence) = (descriptor, generation, sequence)
        log = CurrentLog(of: database)
        record()
    }

    deinit { close(descriptor) }

    /// Both engines give each operation one sequence number.
    func wrote(_ operations: Int, synced: Bool) {
        sequence &+= UInt64(operations)
        log.update()
        // An empty write can be all that a new log holds, and it has no sequence number to look for.
        if operations > 0 { logOfLastChange = log.number }
        if synced { record() }
    }

    private func record() {
        // If this fails, the older and lower number remains true.
        CheckedFile.sealed(generation.note(sequence, logOfLastChange)).withUnsafeReadableBytes {
            _ = pwrite(descriptor, $0.baseAddress, $0.count, 0)
        }
    }
}
