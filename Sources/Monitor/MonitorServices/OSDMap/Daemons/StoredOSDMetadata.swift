import CephEncoding
import NIOCore

/// An OSD's encoded metadata. It has about 70 fields, and decoding all of them for thousands of OSDs would stall the monitor.
struct StoredOSDMetadata: Sendable {
    static let prefix = "osd_metadata"

    let osd: Int32
    let bytes: ByteBuffer

    func decoded() throws -> CephMap<String, String> {
        try CephDecoder.decode(CephMap<String, String>.self, from: bytes, named: "\(Self.prefix)/\(osd)")
    }

    /// Decodes only the named fields.
    func fields(_ names: [String]) throws -> CephMap<String, String> {
        var (rest, found) = (bytes, CephMap<String, String>())
        func next() -> ByteBuffer? { rest.readLengthPrefixedSlice(endianness: .little, as: UInt32.self) }
        // The full decoder describes any corruption.
        guard let count = rest.readInteger(endianness: .little, as: UInt32.self) else { return try decoded() }
        for _ in 0..<count {
            guard let key = next(), let value = next() else { return try decoded() }
            for name in names
            where name.utf8.count == key.readableBytes && key.readableBytesView.elementsEqual(name.utf8) {
                found[name] = value.withUnsafeReadableBytes { String(cephBytes: $0) }
            }
        }
        return found
    }
}
