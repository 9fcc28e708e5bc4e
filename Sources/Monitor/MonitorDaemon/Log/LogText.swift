import ByteText
import CephCluster
import CephEncoding

/// Sanitizes log text, so that untrusted input cannot break a line or inject terminal controls.
enum LogText {
    /// The length in bytes at which a line is truncated.
    static let longest = 8 << 10

    /// The text with control characters escaped, truncated to ``longest`` bytes.
    static func line(_ text: String) -> String {
        let count = text.cephByteCount
        guard count > longest else { return Escape.logLine(text) }
        return Escape.logLine(text.bytePrefix(longest)) + "… (\(count) bytes)"
    }

    /// Replaces the contents of `text` with an entry's log line, including the newline. As in Ceph's log, invalid
    /// UTF-8 is kept unless the line has control characters.
    static func write(_ entry: LogEntry, over text: inout [UInt8]) {
        text.removeAll(keepingCapacity: true)
        entry.write(to: &text)
        if text.withUnsafeBufferPointer(mayHaveControls), hasControls(text) {
            text = Escape.logLine(String(cephBytes: text)).cephBytes
        }
        text.append(UInt8(ascii: "\n"))
    }

    /// The C1 controls are 0xc2 followed by 0x80 to 0x9f.
    private static func hasControls(_ bytes: [UInt8]) -> Bool {
        bytes.contains { $0 < 0x20 || $0 == 0x7f }
            || zip(bytes, bytes.dropFirst()).contains { $0 == 0xc2 && (0x80...0x9f).contains($1) }
    }

    private static func mayHaveControls(_ bytes: UnsafeBufferPointer<UInt8>) -> Bool {
        // The loop has no branches, so that the compiler can vectorize it.
        var found: UInt8 = 0
        for byte in bytes { found |= (byte < 0x20 ? 1 : 0) | (byte == 0x7f ? 1 : 0) | (byte == 0xc2 ? 1 : 0) }
        return found != 0
    }
}
