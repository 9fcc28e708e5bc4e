import Glibc

/// A parser checks each offset that it takes from a file, and reports corruption. The span's own checks stop the program
/// only if a parser has left one out.
extension Span<UInt8> {
    /// Returns the little-endian 32-bit number at `offset`.
    @inline(__always)
    func fixed32(at offset: Int) -> UInt32 {
        let bytes = extracting(offset..<offset &+ 4)
        let low = UInt32(bytes[0]) | UInt32(bytes[1]) << 8
        let high = UInt32(bytes[2]) << 16 | UInt32(bytes[3]) << 24
        return low | high
    }

    /// Returns the little-endian 64-bit number at `offset`.
    @inline(__always)
    func fixed64(at offset: Int) -> UInt64 {
        let bytes = extracting(offset..<offset &+ 8)
        return UInt64(bytes.fixed32(at: 0)) | UInt64(bytes.fixed32(at: 4)) << 32
    }

    var isAllZeros: Bool {
        for index in indices where self[index] != 0 { return false }
        return true
    }

    /// The bytes as UTF-8, with invalid sequences replaced.
    var text: String { String(decoding: Array(copying: self), as: UTF8.self) }

    /// A key for messages: printable characters as they are, others as "\x00".
    var readableKey: String {
        Array(copying: extracting(first: 200)).map { byte in
            if (0x20..<0x7f).contains(byte), byte != 0x5c { return String(UnicodeScalar(byte)) }
            return "\\x" + String(byte >> 4, radix: 16) + String(byte & 15, radix: 16)
        }.joined()
    }

    /// Orders byte strings as "leveldb.BytewiseComparator": as unsigned bytes, a prefix first.
    /// Sound because `memcmp` reads no more than the shorter span holds.
    @inline(__always)
    func compare(_ other: Span<UInt8>) -> Int {
        let order = unsafe withUnsafeBufferPointer { left in
            unsafe other.withUnsafeBufferPointer { right -> Int32 in
                guard let first = left.baseAddress, let second = right.baseAddress else { return 0 }
                return unsafe memcmp(first, second, Swift.min(left.count, right.count))
            }
        }
        return order != 0 ? Int(order) : count &- other.count
    }
}

extension [UInt8] {
    /// Sound because the pointer is used only for the copy. The standard library has no such initializer yet.
    init(copying bytes: Span<UInt8>) {
        self = unsafe bytes.withUnsafeBufferPointer { unsafe Array($0) }
    }
}
