/// A line of a log is one line, whatever names and words from outside are in it.
enum LogText {
    /// Longer lines are cut off.
    static let longest = 8 << 10

    /// Without control characters, and not too long.
    static func line(_ text: String) -> String {
        let count = text.utf8.count
        guard count > longest else { return escaped(text) }
        return escaped(String(decoding: text.utf8.prefix(longest), as: UTF8.self)) + "… (\(count) bytes)"
    }

    /// Control characters as `\\x0a`: those that end a line, and those that a terminal obeys.
    static func escaped(_ text: String) -> String {
        var text = text
        guard text.withUTF8({ $0.contains { $0 < 0x20 || $0 == 0x7f || $0 == 0xc2 } }) else { return text }
        var escaped = ""
        for scalar in text.unicodeScalars {
            guard scalar.properties.generalCategory == .control, scalar != "\t" else {
                escaped.unicodeScalars.append(scalar)
                continue
            }
            let digits = String(scalar.value, radix: 16)
            escaped += "\\x" + (digits.utf8.count < 2 ? "0" : "") + digits
        }
        return escaped
    }
}
