import ByteText

/// Selects members of a JSON object without decoding them. It does not validate the text.
enum JSONFilter {
    /// Returns an object with only the members that contain a string, at any depth, that begins with `prefix`.
    static func object(_ text: Span<UInt8>, withStringsStarting prefix: [UInt8]) -> [UInt8] {
        var kept: [Range<Int>] = []
        var isWanted = false
        var depth = 0
        var start = 0
        var index = 0
        while index < text.count {
            let byte = text[index]
            switch byte {
            case UInt8(ascii: "\""):
                isWanted = isWanted || has(prefix, in: text, at: index + 1)
                index = endOfString(in: text, at: index)
            case UInt8(ascii: "{"), UInt8(ascii: "["):
                depth += 1
                if depth == 1 { start = index + 1 }
            case UInt8(ascii: ","), UInt8(ascii: "}"), UInt8(ascii: "]"):
                if depth == 1 {
                    if isWanted { kept.append(start..<index) }
                    isWanted = false
                    start = index + 1
                }
                if byte != UInt8(ascii: ",") { depth -= 1 }
            default: break
            }
            index += 1
        }
        return object(withMembersAt: kept, in: text)
    }

    private static func object(withMembersAt ranges: [Range<Int>], in text: Span<UInt8>) -> [UInt8] {
        var object = [UInt8(ascii: "{")]
        for (number, range) in ranges.enumerated() {
            if number > 0 { object.append(UInt8(ascii: ",")) }
            object.append(copying: text.extracting(range))
        }
        object.append(UInt8(ascii: "}"))
        return object
    }

    private static func has(_ prefix: [UInt8], in text: Span<UInt8>, at start: Int) -> Bool {
        prefix.count <= text.count - start && prefix.indices.allSatisfy { text[start + $0] == prefix[$0] }
    }

    /// The offset of the quote that ends a string, or an offset beyond the text.
    private static func endOfString(in text: Span<UInt8>, at start: Int) -> Int {
        var index = start + 1
        while index < text.count, text[index] != UInt8(ascii: "\"") {
            index += text[index] == UInt8(ascii: "\\") ? 2 : 1
        }
        return index
    }
}
