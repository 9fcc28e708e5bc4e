import CephEncoding
import CephTypes

/// Sanitizes log text, so that untrusted input cannot break a line or inject terminal controls.
enum LogText {
    /// The length in bytes at which a line is truncated.
    static let longest = 8 << 10

    /// The text with control characters escaped, truncated to ``longest`` bytes.
    static func line(_ text: String) -> String {
        let count = text.utf8.count
        guard count > longest else { return escaped(text) }
        return escaped(String(decoding: text.utf8.prefix(longest), as: UTF8.self)) + "… (\(count) bytes)"
    }

    /// Replaces the contents of `text` with an entry's log line, including the newline.
    static func write(_ entry: LogEntry, over text: inout [UInt8]) {
        text.removeAll(keepingCapacity: true)
        entry.write(to: &text)
        if text.withUnsafeBufferPointer(mayHaveControls) { text = escaped(entry.description).cephBytes }
        text.append(UInt8(ascii: "\n"))
    }

    private static func mayHaveControls(_ bytes: UnsafeBufferPointer<UInt8>) -> Bool {
        // The loop has no branches, so that the compiler can vectorize it.
        var found: UInt8 = 0
        for byte in bytes { found |= (byte < 0x20 ? 1 : 0) | (byte == 0x7f ? 1 : 0) | (byte == 0xc2 ? 1 : 0) }
        return found != 0
    }

    /// Escapes all control characters except tab, for example a newline as `\x0a`.
    static func escaped(_ text: String) -> String {
        var text = text
        guard text.withUTF8(mayHaveControls) else { return text }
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
