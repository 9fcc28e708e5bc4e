/// Reads LevelDB's basic encodings from borrowed bytes, front to back. Every method returns nil, and leaves
/// the position undefined, if the bytes are truncated or malformed.
struct ByteReader: ~Escapable {
    private let source: Span<UInt8>
    /// The offset of the next byte.
    private(set) var position: Int

    @_lifetime(copy source)
    init(_ source: Span<UInt8>, from position: Int = 0) {
        self.source = source
        self.position = position
    }

    var remaining: Int { source.count - position }

    mutating func byte() -> UInt8? {
        guard position < source.count else { return nil }
        let byte = source[position]
        position += 1
        return byte
    }

    /// Seven bits a byte, least significant first, the high bit set on all but the last.
    mutating func varint64() -> UInt64? {
        var result: UInt64 = 0
        var shift: UInt64 = 0
        while shift < 64, let byte = byte() {
            let bits = UInt64(byte & 0x7f)
            guard shift < 63 || bits <= 1 else { return nil }
            result |= bits << shift
            if byte < 0x80 { return result }
            shift += 7
        }
        return nil
    }

    mutating func varint32() -> UInt32? {
        guard let value = varint64() else { return nil }
        return UInt32(exactly: value)
    }

    mutating func fixed32() -> UInt32? {
        guard let range = skip(4) else { return nil }
        return source.fixed32(at: range.lowerBound)
    }

    mutating func fixed64() -> UInt64? {
        guard let range = skip(8) else { return nil }
        return source.fixed64(at: range.lowerBound)
    }

    /// Passes the next `count` bytes, and returns their range.
    mutating func skip(_ count: Int) -> Range<Int>? {
        guard count >= 0, count <= remaining else { return nil }
        position += count
        return position - count..<position
    }

    /// Passes a 32-bit varint length and that many bytes, and returns the range of the bytes.
    mutating func lengthPrefixed() -> Range<Int>? {
        guard let count = varint32() else { return nil }
        return skip(Int(count))
    }

    /// Returns the bytes of a range that this reader has passed.
    @_lifetime(copy self)
    func bytes(in range: Range<Int>) -> Span<UInt8> { source.extracting(range) }
}
