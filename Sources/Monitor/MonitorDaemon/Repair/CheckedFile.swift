import CephEncoding
import FoundationEssentials
import NIOCore

/// A small file in the data directory whose contents end with their CRC-32C.
///
/// These files only help to detect and repair corruption. A missing or corrupt one counts as absent.
struct CheckedFile {
    let path: String

    static func sealed(_ contents: ByteBuffer) -> ByteBuffer {
        var bytes = contents
        bytes.writeInteger(CRC32C.checksum(contents, seed: .max), endianness: .little)
        return bytes
    }

    func read() -> ByteBuffer? {
        guard let data = FileManager.default.contents(atPath: path), data.count >= 4 else { return nil }
        let contents = ByteBuffer(bytes: data.dropLast(4))
        return Self.sealed(contents).readableBytesView.elementsEqual(data) ? contents : nil
    }

    func write(_ contents: ByteBuffer) throws {
        try MonitorFolder.write(Self.sealed(contents).readableBytesView, to: path)
    }

    func remove() { try? FileManager.default.removeItem(atPath: path) }
}
