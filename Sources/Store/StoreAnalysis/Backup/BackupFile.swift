import CephEncoding
import MonitorStore
import NIOCore
import SystemSupport

/// A complete store in one file, as `monctl backup` writes it.
///
/// The file is a list of encoded transactions, which rebuild the store when they are applied in order: Ceph's
/// trace format, so
/// `replay-trace` reads it too. Each record has a checksum in its envelope, after the fields that Ceph knows. Later commits
/// follow at the end, one record for each Paxos version. Every prefix of the file that contains the initial
/// copy is therefore the store as it was at some version.
package enum BackupFile {
    /// Precedes the checksum, so that records without a checksum can be recognized.
    private static let mark: UInt32 = 0x7362_636d
    static let headerSize = 6
    private static let tailSize = 8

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

    /// Whether a file begins with a record of a backup.
    package static func isBackup(_ path: String) -> Bool {
        guard isFile(path), let file = try? OpenFile(reading: path),
            let header = try? file.readBuffer(headerSize, at: 0),
            let size = size(ofRecord: header), size > headerSize + tailSize,
            let tail = try? file.readBuffer(4, at: size - tailSize)
        else { return false }
        return tail.getInteger(at: 0, endianness: .little, as: UInt32.self) == mark
    }

    /// Whether a path can be a backup: a file, not a data directory.
    package static func isFile(_ path: String) -> Bool {
        FileSystem.isRegularFile(path)
    }
}
