import CephEncoding
import MonitorStore
import NIOCore

/// A record's entry in the index of its frame. The index is enough to find any key's value at any time.
package struct RecordIndexEntry: Equatable, Sendable {
    /// The record's Paxos version; 0 for a chunk of a full copy.
    package var version: UInt64
    /// The estimated time of the commit.
    package var time: UTime
    /// The checksum of the Paxos value, which reveals a diverged history; 0 for a chunk of a full copy.
    package var checksum: UInt32
    /// The size of the record in bytes.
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

extension RecordIndexEntry: CephCodable {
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

/// An encoded record with its index entry.
struct ArchivedRecord {
    var entry: RecordIndexEntry
    /// The record in the format of ``BackupFile``.
    var bytes: ByteBuffer

    /// - Parameters:
    ///   - transaction: a chunk of a full copy, or a commit in the format of ``ArchivedCommit``.
    ///   - version: 0 for a chunk of a full copy.
    init(_ transaction: StoreTransaction, version: UInt64, time: UTime) {
        bytes = BackupFile.encode(transaction)
        entry = RecordIndexEntry(version: version, time: time, size: bytes.readableBytes, transaction)
    }

    init(entry: RecordIndexEntry, bytes: ByteBuffer) {
        self.entry = entry
        self.bytes = bytes
    }
}
