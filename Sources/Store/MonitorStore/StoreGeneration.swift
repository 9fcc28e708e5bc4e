import NIOCore
import SystemSupport

/// Identifies the time from one opening of a database for writing to the next.
///
/// Both engines replace CURRENT whenever they open a database, and so do all repair tools. A note about one
/// generation therefore expires as soon as the operator, or Ceph's monitor, has replaced or opened the store.
package struct StoreGeneration: Equatable {
    private var bytes = ByteBuffer()

    package init?(ofDatabase path: String) {
        guard let status = try? FileStatus(of: "\(path)/CURRENT") else { return nil }
        bytes.writeMultipleIntegers(
            status.identity.inode, status.modified.seconds, status.modified.nanoseconds, endianness: .little)
    }

    /// Encodes numbers into a note that is valid only for this generation.
    package func note(_ numbers: UInt64...) -> ByteBuffer {
        var note = bytes
        for number in numbers { note.writeInteger(number, endianness: .little) }
        return note
    }

    /// The numbers in a note; none if the note is about another generation.
    package func numbers(in note: ByteBuffer?) -> [UInt64] {
        guard var note, note.readSlice(length: bytes.readableBytes) == bytes else { return [] }
        return Array(AnyIterator { note.readInteger(endianness: .little) })
    }
}
