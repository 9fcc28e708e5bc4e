import CephCommon
import CephEncoding
import MonitorStore
import NIOCore
import SystemSupport

/// Recognizes backups, and encodes the records of which backups and archives consist.
///
/// A record is a transaction in Ceph's trace format, with a checksum in its envelope, after the fields that Ceph knows. A
/// backup of version 1 is a plain list of records: a full copy, and then one record for each later Paxos version. A backup of
/// version 2, a snapshot, has its records in compressed frames between two labels.
package enum BackupFile {
    /// Precedes the checksum, so that records without a checksum can be recognized.
    private static let mark: UInt32 = 0x7362_636d
    static let headerSize = 6
    private static let tailSize = 8

    /// The magic number of a snapshot's labels. RFC 8878 reserves it for skippable Zstandard frames.
    package static let snapshotMagic: UInt32 = 0x184d_2a5c

    /// The key that marks the initial copy as complete. Monitors do not use this prefix.
    package static let completed = StoreKey("backup", "complete")

    /// Encodes a transaction as a record.
    package static func encode(_ transaction: StoreTransaction) -> ByteBuffer {
        var bytes = transaction.encoded()
        let length = bytes.getInteger(at: bytes.readerIndex + 2, endianness: .little, as: UInt32.self) ?? 0
        bytes.setInteger(length &+ UInt32(tailSize), at: bytes.readerIndex + 2, endianness: .little)
        let checksum = CRC32C.checksum(bytes, seed: mark)
        bytes.writeInteger(mark, endianness: .little)
        bytes.writeInteger(checksum, endianness: .little)
        return bytes
    }

    /// Checks a record and decodes it.
    package static func decode(_ record: ByteBuffer, named name: String) throws -> StoreTransaction {
        let end = record.readerIndex + record.readableBytes
        guard record.readableBytes > headerSize + tailSize,
            record.getInteger(at: end - 8, endianness: .little, as: UInt32.self) == mark,
            let checksum = record.getInteger(at: end - 4, endianness: .little, as: UInt32.self),
            let content = record.getSlice(at: record.readerIndex, length: record.readableBytes - tailSize),
            CRC32C.checksum(content, seed: mark) == checksum
        else { throw StoreError(.corruption, "\(name): checksum mismatch; the backup is corrupt") }
        return try CephDecoder.decode(StoreTransaction.self, from: record, named: name)
    }

    /// The size of the record that begins with these bytes.
    static func size(ofRecord header: ByteBuffer) -> Int? {
        header.getInteger(at: header.readerIndex + 2, endianness: .little, as: UInt32.self)
            .map { headerSize + Int($0) }
    }

    /// Whether a file begins with a record, or begins or ends with the label of a snapshot.
    package static func isBackup(_ path: String) -> Bool {
        guard isFile(path), let file = try? OpenFile(reading: path), let total = try? file.status().size
        else { return false }
        func integer(at offset: Int) -> UInt32? {
            guard offset >= 0 else { return nil }
            return try? file.readBuffer(4, at: offset).getInteger(at: 0, endianness: .little)
        }
        let lastLabel = total - Int(integer(at: total - 4) ?? 0)
        if [integer(at: 0), integer(at: lastLabel)].contains(snapshotMagic) { return true }
        guard let length = integer(at: 2), length > tailSize else { return false }
        return integer(at: headerSize + Int(length) - tailSize) == mark
    }

    /// Whether a path can be a backup: a file, not a data directory.
    package static func isFile(_ path: String) -> Bool {
        FileSystem.isRegularFile(path)
    }
}
