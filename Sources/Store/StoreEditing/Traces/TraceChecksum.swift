import CephEncoding
import MonitorStore
import NIOCore
import ToolAdvice

/// The checksum of one transaction in an undo trace.
///
/// Ceph's trace format has none. A marker and a CRC-32C therefore follow the transaction's fields, inside its
/// envelope, where other readers skip them.
enum TraceChecksum {
    private static let marker = ByteBuffer(cephText: "UNDO-CRC")
    static let trailerSize = marker.readableBytes + 4
    /// The envelope: version, compat, length.
    static let (lengthOffset, envelopeSize) = (2, 6)

    static func appended(to transaction: ByteBuffer) throws -> ByteBuffer {
        var bytes = transaction.slice()
        guard let length = UInt32(exactly: bytes.readableBytes - envelopeSize + trailerSize) else {
            throw ToolError(
                .inputOutput,
                "cannot write the undo trace: the old values exceed 4 GiB; back up the store and pass --no-undo"
            )
        }
        bytes.setInteger(length, at: lengthOffset, endianness: .little)
        bytes.writeImmutableBuffer(marker)
        return CheckedFile.sealed(bytes)
    }

    /// Whether the bytes end with a checksum. Traces of Ceph and of earlier versions have none.
    static func isPresent(in bytes: ByteBuffer) -> Bool {
        let start = bytes.writerIndex - trailerSize
        return start >= bytes.readerIndex && bytes.getSlice(at: start, length: marker.readableBytes) == marker
    }

    /// Whether a transaction has a checksum that does not match.
    static func isWrong(in transaction: ByteBuffer) -> Bool {
        guard isPresent(in: transaction),
            let covered = transaction.getSlice(
                at: transaction.readerIndex, length: transaction.readableBytes - 4)
        else { return false }
        return CheckedFile.sealed(covered) != transaction
    }
}
