import Glibc
import NIOCore

/// Identifies the time from one opening of a database for writing to the next.
///
/// Both engines replace CURRENT whenever they open a database, and so do all repair tools. A note about one
/// generation therefore expires as soon as the operator, or Ceph's monitor, has replaced or opened the store.
package struct StoreGeneration {
    private var bytes = ByteBuffer()

    package init?(ofDatabase path: String) {
        var status = stat()
        guard stat("\(path)/CURRENT", &status) == 0 else { return nil }
        bytes.writeMultipleIntegers(
            UInt64(status.st_ino), Int64(status.st_mtim.tv_sec), Int64(status.st_mtim.tv_nsec),
            endianness: .little)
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
