/// Finds the end of Snappy data, which the library needs to be told (Snappy's format_description.txt).
enum SnappyStream {
    /// Follows the elements until they yield the length that the stream declares.
    /// - Returns: the bytes that were passed, and whether they are a complete stream.
    static func extent(of bytes: Span<UInt8>) -> (size: Int, isComplete: Bool) {
        let count = bytes.count
        var reader = ByteReader(bytes)
        guard let declared = reader.varint32() else { return (0, false) }
        let length = Int(declared)
        var position = reader.position
        var produced = 0
        while produced < length, position < count {
            let tag = Int(bytes[position])
            let (kind, bits) = (tag & 3, tag >> 2)
            if kind == 0 {
                // A literal's length, minus one, is in the tag or in up to four bytes after it.
                let extra = bits > 59 ? bits - 59 : 0
                guard extra < count - position else { return (position, false) }
                let literal = 1 + (extra == 0 ? bits : number(in: bytes, at: position + 1, count: extra))
                guard literal <= count - position - 1 - extra else { return (position, false) }
                position += 1 + extra + literal
                produced += literal
            } else {
                // A copy has an offset of one, two or four bytes, and needs earlier data.
                guard produced > 0 else { return (position, false) }
                position += kind == 3 ? 5 : 1 + kind
                produced += kind == 1 ? 4 + bits & 7 : 1 + bits
            }
        }
        return (position, produced == length && position <= count)
    }

    private static func number(in bytes: Span<UInt8>, at offset: Int, count: Int) -> Int {
        (0..<count).reduce(0) { $0 | Int(bytes[offset + $1]) << (8 * $1) }
    }
}
