import CephCommon
import CephEncoding
import NIOCore

/// An OSD's encoded metadata. It has about 70 fields, and decoding all of them for thousands of OSDs would stall the monitor.
struct StoredOSDMetadata: Sendable {

    let osd: Int32
    let bytes: ByteBuffer

    func decoded() throws -> CephMap<String, String> {
        try CephDecoder.decode(
            CephMap<String, String>.self, from: bytes, named: "\(StorePrefix.osdMetadata)/\(osd)")
    }

    /// Decodes only the named fields.
    func fields(_ names: [String]) throws -> CephMap<String, String> {
        // The full decoder describes any corruption.
        try bytes.withUnsafeReadableBytes { Self.fields(names, in: $0) } ?? decoded()
    }

    private static func fields(_ names: [String], in bytes: UnsafeRawBufferPointer) -> CephMap<
        String, String
    >? {
        var (offset, found) = (0, CephMap<String, String>())
        func take(_ count: Int) -> UnsafeRawBufferPointer? {
            guard count <= bytes.count - offset else { return nil }
            defer { offset += count }
            return UnsafeRawBufferPointer(rebasing: bytes[offset..<offset + count])
        }
        func number() -> Int? { take(4).map { Int(UInt32(littleEndian: $0.loadUnaligned(as: UInt32.self))) } }
        guard let count = number() else { return nil }
        let wanted = names.map { Array($0.utf8) }
        for _ in 0..<count {
            guard let key = number().flatMap(take), let value = number().flatMap(take) else { return nil }
            if let index = wanted.firstIndex(where: { $0.count == key.count && $0.elementsEqual(key) }) {
                found[names[index]] = String(cephBytes: value)
            }
        }
        return found
    }
}
