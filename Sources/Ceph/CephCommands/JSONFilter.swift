/// Selects members of a JSON object without decoding them. It does not validate the text.
enum JSONFilter {
    /// Returns an object with only the members that contain a string, at any depth, that begins with `prefix`.
    static func object(_ text: UnsafeRawBufferPointer, withStringsStarting prefix: [UInt8]) -> [UInt8] {
        var kept: [Slice<UnsafeRawBufferPointer>] = []
        var isWanted = false
        var depth = 0
        var start = 0
        var index = 0
        while index < text.count {
            let byte = text[index]
            switch byte {
            case UInt8(ascii: "\""):
                isWanted = isWanted || text[(index + 1)...].starts(with: prefix)
                index = endOfString(in: text, at: index)
            case UInt8(ascii: "{"), UInt8(ascii: "["):
                depth += 1
                if depth == 1 { start = index + 1 }
            case UInt8(ascii: ","), UInt8(ascii: "}"), UInt8(ascii: "]"):
                if depth == 1 {
                    if isWanted { kept.append(text[start..<index]) }
                    isWanted = false
                    start = index + 1
                }
                if byte != UInt8(ascii: ",") { depth -= 1 }
            default: break
            }
            index += 1
        }
        return Array("{".utf8) + kept.joined(separator: ",".utf8) + "}".utf8
    }

    /// The offset of the quote that ends a string, or an offset beyond the text.
    private static func endOfString(in text: UnsafeRawBufferPointer, at start: Int) -> Int {
        var index = start + 1
        while index < text.count, text[index] != UInt8(ascii: "\"") {
            index += text[index] == UInt8(ascii: "\\") ? 2 : 1
        }
        return index
    }
}
