import CephEncoding
import CephTypes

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

    /// Replaces `text` by a line of the cluster log, with its end.
    static func write(_ entry: LogEntry, over text: inout [UInt8]) {
        text.removeAll(keepingCapacity: true)
        entry.write(to: &text)
        if text.withUnsafeBufferPointer(mayHaveControls) { text = escaped(entry.description).cephBytes }
        text.append(UInt8(ascii: "\n"))
    }

    private static func mayHaveControls(_ bytes: UnsafeBufferPointer<UInt8>) -> Bool {
        // Without a branch, so that many bytes are looked at at once.
        var found: UInt8 = 0
        for byte in bytes { found |= (byte < 0x20 ? 1 : 0) | (byte == 0x7f ? 1 : 0) | (byte == 0xc2 ? 1 : 0) }
        return found != 0
    }

    /// Control characters as `\\x0a`: those that end a line, and those that a terminal obeys.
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
