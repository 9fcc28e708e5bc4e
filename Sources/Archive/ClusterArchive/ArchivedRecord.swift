import CephEncoding
import CephTypes
import MonitorStore
import NIOCore
import StoreAnalysis

/// What an archive knows of a record without reading it: enough to find the newest value of every key at any time.
package struct RecordNote: Equatable, Sendable {
    /// The Paxos version that the record brings; 0 for a part of a copy.
    package var version: UInt64
    /// When it was committed, as closely as this is known.
    package var time: UTime
    /// Of the version's Paxos value; 0 for a part of a copy. A cluster that went another way has others.
    package var checksum: UInt32
    /// Bytes of the record.
    var size: UInt32
    /// The record's operations, without values.
    package var operations: [StoreTransaction.Operation]

    init(version: UInt64, time: UTime, size: Int, _ transaction: StoreTransaction) {
        self.version = version
        self.time = time
        self.size = UInt32(clamping: size)
        checksum = 0
        if version > 0, case .put(_, let value)? = transaction.operations.first {
            checksum = CRC32C.checksum(value, seed: 0)
        }
        operations = transaction.operations.map { operation in
            if case .put(let key, _) = operation { .put(key, ByteBuffer()) } else { operation }
        }
    }
}

extension RecordNote: CephCodable {
    package init(from decoder: inout CephDecoder) throws {
        version = try decoder.decode("version")
        time = try decoder.decode("time")
        checksum = try decoder.decode("checksum")
        size = try decoder.decode("size")
        operations = try decoder.decode("operations")
    }

    package func encode(into encoder: inout CephEncoder) {
        encoder.integer(version)
        encoder.encode(time)
        encoder.integer(checksum)
        encoder.integer(size)
        encoder.encode(operations)
    }
}

/// A record on its way into an archive.
struct ArchivedRecord {
    var note: RecordNote
    /// As a backup has it (``BackupFile``).
    var bytes: ByteBuffer

    /// - Parameters:
    ///   - transaction: for a commit its Paxos value, and then that value's operations.
    ///   - version: 0 for a part of a copy.
    init(_ transaction: StoreTransaction, version: UInt64, time: UTime) {
        bytes = BackupFile.encode(transaction)
        note = RecordNote(version: version, time: time, size: bytes.readableBytes, transaction)
    }

    init(note: RecordNote, bytes: ByteBuffer) {
        self.note = note
        self.bytes = bytes
    }
}
