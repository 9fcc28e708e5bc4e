/// A scanner that parses bytes exactly as the C library's functions do.
struct CText {
    let bytes: [UInt8]
    var position = 0

    /// Creates a scanner that, like a C string, ends at the first NUL byte.
    init(_ text: some StringProtocol) {
        bytes = Array(text.utf8.prefix { $0 != 0 })
    }

    /// The next byte; zero at the end, as in C.
    var next: UInt8 { position < bytes.count ? bytes[position] : 0 }
    var isAtEnd: Bool { position >= bytes.count }
    var rest: String { String(decoding: bytes[position...], as: UTF8.self) }

    static func isSpace(_ byte: UInt8) -> Bool { byte == 0x20 || (0x09...0x0d).contains(byte) }
    static func isDigit(_ byte: UInt8) -> Bool { (0x30...0x39).contains(byte) }

    mutating func skip(_ text: String) -> Bool {
        guard bytes[position...].starts(with: text.utf8) else { return false }
        position += text.utf8.count
        return true
    }

    mutating func take(while condition: (UInt8) -> Bool) -> ArraySlice<UInt8> {
        let start = position
        while position < bytes.count, condition(bytes[position]) { position += 1 }
        return bytes[start..<position]
    }

    mutating func skipSpaces() { _ = take(while: Self.isSpace) }

    /// `strtoll(…, 10)`.
    /// - Returns: nil, consuming nothing, if there is no number. A number that overflows is clamped.
    mutating func decimal() -> (value: Int64, overflows: Bool)? {
        let start = position
        skipSpaces()
        let isNegative = next == UInt8(ascii: "-")
        if isNegative || next == UInt8(ascii: "+") { position += 1 }
        let digits = take(while: Self.isDigit)
        guard !digits.isEmpty else {
            position = start
            return nil
        }
        let text = (isNegative ? "-" : "") + String(decoding: digits, as: UTF8.self)
        if let value = Int64(text) { return (value, false) }
        return (isNegative ? .min : .max, true)
    }

    /// `atoi`, without advancing: 0 if there is no number, and the low 32 bits of a number that is too large.
    func integer() -> Int32 {
        var copy = self
        return Int32(truncatingIfNeeded: copy.decimal()?.value ?? 0)
    }
}
