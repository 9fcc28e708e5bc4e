import NIOCore

// A std::string holds arbitrary bytes, while a Swift String holds Unicode. To lose nothing, each byte that is
// not part of valid UTF-8 is mapped to one of 128 private-use scalars at the very end of Unicode, and mapped
// back when the string is encoded. A scalar of that range in the input is escaped byte by byte in the same
// way, so every byte sequence round-trips.

private let escapeBase: UInt32 = 0x10FF00

extension String {
    /// - Parameter bytes: arbitrary bytes. Valid UTF-8 is kept; other bytes are escaped as private-use
    ///   scalars.
    public init(cephBytes bytes: UnsafeRawBufferPointer) {
        // Most strings are ASCII and need no validation.
        if bytes.isASCII {
            self = bytes.isEmpty ? "" : String(decoding: bytes, as: UTF8.self)
            return
        }
        // Every escape scalar starts with 0xF4. Nearly every string is valid UTF-8 without that byte.
        let suspicious = bytes.contains(0xF4)
        if !suspicious, let plain = String(validating: bytes, as: UTF8.self) {
            self = plain
        } else {
            self = String.escaping(bytes)
        }
    }

    public init(cephBytes bytes: [UInt8]) {
        self = bytes.withUnsafeBytes { String(cephBytes: $0) }
    }

    private static func escaping(_ bytes: UnsafeRawBufferPointer) -> String {
        // Build the UTF-8 first and convert it once; appending scalars to a string copies it each time.
        var text: [UInt8] = []
        text.reserveCapacity(bytes.count + bytes.count / 4)
        // The start of the run of bytes that need no escaping and have not been copied yet.
        var plain = 0
        var index = 0
        while index < bytes.count {
            let length = plainLength(bytes, at: index)
            if length > 0 {
                index += length
                continue
            }
            text.append(contentsOf: UnsafeRawBufferPointer(rebasing: bytes[plain..<index]))
            // Append the UTF-8 encoding of the scalar `escapeBase + byte`.
            let byte = bytes[index]
            text.append(contentsOf: [0xF4, 0x8F, 0xBC | byte >> 6, 0x80 | byte & 0x3F])
            index += 1
            plain = index
        }
        text.append(contentsOf: UnsafeRawBufferPointer(rebasing: bytes[plain...]))
        return String(decoding: text, as: UTF8.self)
    }

    /// Returns the length of the scalar at `index`, or 0 if the byte there must be escaped.
    private static func plainLength(_ bytes: UnsafeRawBufferPointer, at index: Int) -> Int {
        let first = bytes[index]
        guard first >= 0x80 else { return 1 }
        let length: Int
        // The valid second bytes: no overlong forms, no surrogates, and nothing above U+10FFFF.
        var second: ClosedRange<UInt8> = 0x80...0xBF
        switch first {
        case 0xC2..<0xE0: length = 2
        case 0xE0..<0xF0:
            length = 3
            if first == 0xE0 { second = 0xA0...0xBF }
            if first == 0xED { second = 0x80...0x9F }
        case 0xF0...0xF4:
            length = 4
            if first == 0xF0 { second = 0x90...0xBF }
            if first == 0xF4 { second = 0x80...0x8F }
        default: return 0
        }
        guard index + length <= bytes.count, second.contains(bytes[index + 1]),
            bytes[(index + 2)..<(index + length)].allSatisfy({ $0 & 0xC0 == 0x80 })
        else { return 0 }
        // A scalar in the escape range must itself be escaped.
        let isReserved = first == 0xF4 && bytes[index + 1] == 0x8F && bytes[index + 2] >= 0xBC
        return isReserved ? 0 : length
    }

    /// Whether a string's UTF-8 certainly contains no escaped bytes, and so can be encoded as it is.
    static func isPlain(_ utf8: UnsafeBufferPointer<UInt8>) -> Bool {
        UnsafeRawBufferPointer(utf8).isASCII || !utf8.contains(0xF4)
    }

    /// The bytes that this string has on disk and on the wire.
    public var cephBytes: [UInt8] {
        var text = self
        if let plain = text.withUTF8({ String.isPlain($0) ? Array($0) : nil }) { return plain }
        var bytes: [UInt8] = []
        for scalar in unicodeScalars {
            if scalar.value >= escapeBase, scalar.value <= escapeBase + 0xFF {
                bytes.append(UInt8(scalar.value - escapeBase))
            } else {
                bytes.append(contentsOf: UTF8.encode(scalar) ?? UTF8.encodedReplacementCharacter)
            }
        }
        return bytes
    }

    /// The number of bytes in ``cephBytes``.
    public var cephByteCount: Int {
        var text = self
        return text.withUTF8 { String.isPlain($0) ? $0.count : nil } ?? cephBytes.count
    }
}

extension UnsafeRawBufferPointer {
    /// Whether all bytes are ASCII. Checks eight bytes at a time.
    fileprivate var isASCII: Bool {
        var (bits, index) = (UInt64(0), 0)
        while index &+ 8 <= count {
            bits |= loadUnaligned(fromByteOffset: index, as: UInt64.self)
            index &+= 8
        }
        while index < count {
            bits |= UInt64(self[index])
            index &+= 1
        }
        return bits & 0x8080_8080_8080_8080 == 0
    }
}

/// Encoded as a u32 length and the bytes.
extension String: CephCodable {
    public init(from decoder: inout CephDecoder) throws {
        let count = try decoder.count()
        guard count > 0 else {
            self.init()
            return
        }
        self = try decoder.withBytes(count) { String(cephBytes: $0) }
    }

    public func encode(into encoder: inout CephEncoder) {
        var text = self
        let written: Void? = text.withUTF8 { utf8 in
            guard String.isPlain(utf8) else { return nil }
            encoder.buffer.append(count: 4 + utf8.count) { room in
                room.storeBytes(of: UInt32(utf8.count).littleEndian, as: UInt32.self)
                if let start = utf8.baseAddress { (room + 4).copyMemory(from: start, byteCount: utf8.count) }
            }
            return ()
        }
        guard written == nil else { return }
        let bytes = cephBytes
        encoder.count(bytes.count)
        encoder.raw(bytes)
    }
}
