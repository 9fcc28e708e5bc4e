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
        try bytes.withReadableSpan { Self.fields(names, in: $0) } ?? decoded()
    }

    private static func fields(_ names: [String], in bytes: Span<UInt8>) -> CephMap<String, String>? {
        guard bytes.count >= 4 else { return nil }
        let wanted = names.map { Array($0.utf8) }
        var found = CephMap<String, String>()
        var offset = 4
        for _ in 0..<bytes.littleEndian(at: 0, as: UInt32.self) {
            guard let key = text(at: offset, in: bytes), let value = text(at: key.upperBound, in: bytes)
            else { return nil }
            offset = value.upperBound
            for index in wanted.indices where isEqual(wanted[index], bytes.extracting(key)) {
                found[names[index]] = String(cephBytes: bytes.extracting(value))
            }
        }
        return found
    }

    /// The position of the string whose length is at `offset`; nil if the bytes end too early.
    private static func text(at offset: Int, in bytes: Span<UInt8>) -> Range<Int>? {
        let start = offset + 4
        guard start <= bytes.count else { return nil }
        let end = start + Int(bytes.littleEndian(at: offset, as: UInt32.self))
        return end <= bytes.count ? start..<end : nil
    }

    private static func isEqual(_ name: [UInt8], _ key: Span<UInt8>) -> Bool {
        guard name.count == key.count else { return false }
        for index in key.indices where name[index] != key[index] { return false }
        return true
    }
}
