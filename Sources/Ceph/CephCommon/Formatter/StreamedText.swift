import CephEncoding
import Glibc
import NIOCore

extension CephFormatter {
    /// Applies the changes that Ceph makes to a reply collected in a stringstream, as for `ceph mon dump` and
    /// most other commands. bufferlist's `append(istream)` copies line by line, drops empty lines, and
    /// terminates the last line. This is why `ceph fs dump` prints a space on lines that are meant to be
    /// empty.
    public static func streamed(_ text: consuming ByteBuffer) -> ByteBuffer {
        let newline = UInt8(ascii: "\n")
        if text.withUnsafeReadableBytes(hasEmptyLine) {
            text = ByteBuffer(bytes: text.byteArray.split(separator: newline).joined(separator: [newline]))
        }
        if text.readableBytes > 0, text.readableBytesView.last != newline { text.writeInteger(newline) }
        return text
    }

    public static func streamed(_ text: [UInt8]) -> [UInt8] { streamed(ByteBuffer(bytes: text)).byteArray }

    private static func hasEmptyLine(_ bytes: UnsafeRawBufferPointer) -> Bool {
        let newline = UInt8(ascii: "\n")
        guard var place = bytes.baseAddress, bytes.first != newline else { return !bytes.isEmpty }
        let end = place + bytes.count
        while let found = memchr(place, Int32(newline), end - place) {
            place = UnsafeRawPointer(found) + 1
            guard place < end else { return false }
            if place.load(as: UInt8.self) == newline { return true }
        }
        return false
    }
}
