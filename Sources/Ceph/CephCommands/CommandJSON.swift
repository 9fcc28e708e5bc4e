import CephEncoding

/// Reads the JSON of a command: one object whose values are strings, numbers, booleans, or lists of strings
/// or of numbers (src/common/cmdparse.cc, `cmdmap_from_json`). Every client's requests pass through here, so
/// it builds no tree of values first.
///
/// Programs build commands by hand, so the grammar is as lenient as Ceph's: it allows extra commas, text after
/// the object, C's spellings of numbers, any byte in a string, and unknown escapes.
package struct CommandJSON {
    /// The input is not a JSON object of that shape. Like Ceph, the parser reports no details.
    package struct Malformed: Error {}

    private let bytes: [UInt8]
    private var index = 0

    private init(_ bytes: [UInt8]) { self.bytes = bytes }

    /// - Parameter bytes: the JSON. If a name occurs twice, the last value counts.
    package static func values(in bytes: [UInt8]) throws(Malformed) -> [String: CommandValue] {
        var reader = CommandJSON(bytes)
        return try reader.object()
    }

    /// The next byte that is not white space.
    private var next: UInt8? {
        mutating get {
            while index < bytes.count {
                switch bytes[index] {
                case 0x20, 0x09...0x0D: index += 1
                default: return bytes[index]
                }
            }
            return nil
        }
    }

    private mutating func take(_ wanted: Unicode.Scalar) throws(Malformed) {
        guard next == UInt8(ascii: wanted) else { throw Malformed() }
        index += 1
    }

    /// - Returns: whether there was any comma.
    private mutating func skipCommas() -> Bool {
        guard next == UInt8(ascii: ",") else { return false }
        while next == UInt8(ascii: ",") { index += 1 }
        return true
    }

    private mutating func object() throws(Malformed) -> [String: CommandValue] {
        var values = [String: CommandValue](minimumCapacity: 6)
        try take("{")
        while next != UInt8(ascii: "}") {
            let name = try text()
            try take(":")
            values[name] = try value()
            guard skipCommas() else { break }
        }
        try take("}")
        return values
    }

    private mutating func value() throws(Malformed) -> CommandValue {
        switch next {
        case UInt8(ascii: "\""): return .string(try text())
        case UInt8(ascii: "["): return try list()
        case UInt8(ascii: "t"): return .bool(try word("true", is: true))
        case UInt8(ascii: "f"): return .bool(try word("false", is: false))
        default: return try number()
        }
    }

    private mutating func word(_ word: String, is value: Bool) throws(Malformed) -> Bool {
        guard bytes[index...].starts(with: word.utf8) else { throw Malformed() }
        index += word.utf8.count
        return value
    }

    private mutating func list() throws(Malformed) -> CommandValue {
        var items: [CommandValue] = []
        try take("[")
        while next != UInt8(ascii: "]") {
            items.append(next == UInt8(ascii: "\"") ? .string(try text()) : try number())
            guard skipCommas() else { break }
        }
        try take("]")
        let texts = items.compactMap { if case .string(let text) = $0 { text } else { nil } }
        if texts.count == items.count { return .strings(texts) }
        guard texts.isEmpty else { throw Malformed() }
        let whole = items.compactMap { if case .int(let number) = $0 { number } else { nil } }
        if whole.count == items.count { return .ints(whole) }
        return .floats(
            items.compactMap { item in
                switch item {
                case .int(let number): Double(number)
                case .float(let number): number
                default: nil
                }
            })
    }

    // MARK: Numbers

    /// An integer if the text has neither a point nor an exponent; otherwise a double.
    private mutating func number() throws(Malformed) -> CommandValue {
        _ = next
        let start = index
        skip(anyOf: "+-")
        var hasDigits = skipDigits()
        var isWhole = true
        if skip(anyOf: ".") {
            isWhole = false
            hasDigits = skipDigits() || hasDigits
        }
        guard hasDigits else { throw Malformed() }
        if skip(anyOf: "eE") {
            isWhole = false
            skip(anyOf: "+-")
            guard skipDigits() else { throw Malformed() }
        }
        let spelling = String(decoding: bytes[start..<index], as: UTF8.self)
        if isWhole, let whole = Int64(spelling) { return .int(whole) }
        guard let number = Double(spelling), number.isFinite else { throw Malformed() }
        return .float(number)
    }

    private var peek: UInt8? { index < bytes.count ? bytes[index] : nil }

    @discardableResult
    private mutating func skip(anyOf choices: String) -> Bool {
        guard let byte = peek, choices.utf8.contains(byte) else { return false }
        index += 1
        return true
    }

    private mutating func skipDigits() -> Bool {
        let start = index
        while let byte = peek, byte >= UInt8(ascii: "0"), byte <= UInt8(ascii: "9") { index += 1 }
        return index > start
    }

    // MARK: Strings

    private mutating func text() throws(Malformed) -> String {
        try take("\"")
        let start = index
        index = Self.endOfPlainText(in: bytes.span, from: start)
        if peek == UInt8(ascii: "\"") {
            // Most strings are ASCII without escapes, and need no temporary copy.
            index += 1
            return String(cephBytes: bytes.span.extracting(start..<index - 1))
        }
        var plain = Array(bytes[start..<index])
        while let byte = peek, byte != UInt8(ascii: "\"") {
            index += 1
            if byte == UInt8(ascii: "\\") { try unescape(into: &plain) } else { plain.append(byte) }
        }
        try take("\"")
        return String(cephBytes: plain)
    }

    /// The offset of the next quote, backslash, control character or non-ASCII byte; the end if there is
    /// none.
    private static func endOfPlainText(in bytes: Span<UInt8>, from start: Int) -> Int {
        let (quote, backslash) = (UInt8(ascii: "\""), UInt8(ascii: "\\"))
        func each(_ byte: UInt8) -> UInt64 { UInt64(byte) &* 0x0101_0101_0101_0101 }
        var index = start
        while index + 8 <= bytes.count {
            let word = bytes.littleEndian(at: index, as: UInt64.self)
            // Tests eight bytes at once: if all are ASCII, a subtraction sets a high bit only when a byte
            // underflows.
            let controls = word &- each(0x20)
            let (quotes, backslashes) = ((word ^ each(quote)) &- each(1), (word ^ each(backslash)) &- each(1))
            guard (word | controls | quotes | backslashes) & each(0x80) == 0 else { break }
            index += 8
        }
        while index < bytes.count {
            let byte = bytes[index]
            if byte < 0x20 || byte >= 0x80 || byte == quote || byte == backslash { break }
            index += 1
        }
        return index
    }

    private mutating func unescape(into text: inout [UInt8]) throws(Malformed) {
        guard let letter = peek else { throw Malformed() }
        index += 1
        switch letter {
        case UInt8(ascii: "\""), UInt8(ascii: "\\"), UInt8(ascii: "/"): text.append(letter)
        case UInt8(ascii: "b"): text.append(0x08)
        case UInt8(ascii: "f"): text.append(0x0C)
        case UInt8(ascii: "n"): text.append(0x0A)
        case UInt8(ascii: "r"): text.append(0x0D)
        case UInt8(ascii: "t"): text.append(0x09)
        case UInt8(ascii: "x"):
            guard let first = hexDigit(at: index) else { throw Malformed() }
            // Ceph reads the digits into a signed char.
            guard first < 8 || hexDigit(at: index + 1) == nil else { throw Malformed() }
            if let value = hexNumber(digits: 2) { text.append(UInt8(value)) }
        case UInt8(ascii: "u"): if let value = hexNumber(digits: 4) { append(joined(value), to: &text) }
        // Ceph drops an unknown escape with its letter.
        default: break
        }
    }

    /// Joins a surrogate with the `\u` escape of its partner, if that follows.
    private mutating func joined(_ high: UInt32) -> UInt32 {
        guard (0xD800..<0xDC00).contains(high) else { return high }
        var ahead = self
        guard ahead.skip(anyOf: "\\"), ahead.skip(anyOf: "u"), let low = ahead.hexNumber(digits: 4),
            (0xDC00..<0xE000).contains(low)
        else { return high }
        index = ahead.index
        return 0x1_0000 + (high - 0xD800) << 10 + (low - 0xDC00)
    }

    /// Appends a code point as UTF-8. Like Ceph, it encodes a lone surrogate as if it were a character.
    private func append(_ value: UInt32, to text: inout [UInt8]) {
        if let scalar = Unicode.Scalar(value) { return text.append(contentsOf: String(scalar).utf8) }
        text += [0xED, 0x80 | UInt8(value >> 6 & 0x3F), 0x80 | UInt8(value & 0x3F)]
    }

    /// Takes a number of bytes as hexadecimal digits; other bytes count as 0, as in Ceph.
    /// - Returns: nil, with nothing taken, if a quote or a backslash is among them.
    private mutating func hexNumber(digits count: Int) -> UInt32? {
        let places = index..<index + count
        guard places.upperBound <= bytes.count, !bytes[places].contains(where: #""\"#.utf8.contains) else {
            return nil
        }
        index += count
        return places.reduce(0) { $0 << 4 | (hexDigit(at: $1) ?? 0) }
    }

    private func hexDigit(at place: Int) -> UInt32? {
        guard place < bytes.count, bytes[place] < 0x80 else { return nil }
        return Character(Unicode.Scalar(bytes[place])).hexDigitValue.map(UInt32.init)
    }
}
