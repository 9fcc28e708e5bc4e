import CephEncoding
import DatabaseReader
import NIOCore

/// A small file in the data directory whose contents end with their CRC-32C.
///
/// These files only help to detect and repair corruption. A missing or corrupt one counts as absent.
package struct CheckedFile {
    /// The largest of these files holds a monmap.
    private static let largestSize = 1 << 20

    package let path: String

    package init(path: String) { self.path = path }

    /// Returns `contents` followed by their checksum.
    package static func sealed(_ contents: ByteBuffer) -> ByteBuffer {
        var bytes = contents
        bytes.writeInteger(CRC32C.checksum(contents, seed: .max), endianness: .little)
        return bytes
    }

    package func read() -> ByteBuffer? {
        guard let data = contentsIfReadable(of: path, limit: Self.largestSize), data.count >= 4 else {
            return nil
        }
        let contents = ByteBuffer(bytes: data.dropLast(4))
        return Self.sealed(contents).readableBytesView.elementsEqual(data) ? contents : nil
    }
}
