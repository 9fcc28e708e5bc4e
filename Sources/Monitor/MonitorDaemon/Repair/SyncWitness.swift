import DatabaseReader
import Glibc
import MonitorStore
import NIOCore

/// Records, outside the database, the sequence number up to which its writes are durable.
///
/// A truncated or deleted write-ahead log looks just like a log that a crash has ended. Only this record shows that
/// acknowledged writes are missing. It is written after each sync and never synced itself, so it may be too low after a
/// power loss, but never too high.
final class SyncWitness {
    private static let name = "store_synced"

    private let descriptor: Int32
    private let generation: StoreGeneration
    private var sequence: UInt64

    /// - Parameter sequence: the last sequence number of the database, which has just been opened.
    init?(in dataDirectory: String, database: String, sequence: UInt64) {
        guard let generation = StoreGeneration(ofDatabase: database) else { return nil }
        let descriptor = open(
            "\(dataDirectory)/\(Self.name)", O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else { return nil }
        (self.descriptor, self.generation, self.sequence) = (descriptor, generation, sequence)
        wrote(0, synced: true)
    }

    deinit { close(descriptor) }

    /// Both engines give each operation one sequence number.
    func wrote(_ operations: Int, synced: Bool) {
        sequence &+= UInt64(operations)
        guard synced else { return }
        // If this fails, the older and lower number remains true.
        CheckedFile.sealed(generation.note(sequence)).withUnsafeReadableBytes {
            _ = pwrite(descriptor, $0.baseAddress, $0.count, 0)
        }
    }

    /// - Throws: ``StoreError`` if the database ends before a write that was synced.
    static func verify(_ files: DatabaseSnapshot, at database: String, in dataDirectory: String) throws {
        let file = CheckedFile(path: "\(dataDirectory)/\(name)")
        guard let synced = StoreGeneration(ofDatabase: database)?.number(in: file.read()) else { return }
        let advice = "(to accept the loss, remove \(file.path))"
        // Both engines always have a log once they have opened a database.
        guard !files.logs.isEmpty else {
            throw StoreError(.corruption, "the write-ahead log is missing \(advice)")
        }
        guard synced > files.lastStoredSequence else { return }
        throw StoreError(
            .corruption,
            "\(synced - files.lastStoredSequence) synced changes are missing from the end of the write-ahead log \(advice)"
        )
    }
}
