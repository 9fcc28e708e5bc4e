import Foundation

/// Compares the output of a command with the output that a page shows for it.
enum ShownOutput {
    /// Whether a program's output is the one on a page, where a line `…` stands for one or more lines.
    static func matches(_ output: String, _ shown: ArraySlice<String>) -> Bool {
        var lines = output.components(separatedBy: "\n")[...]
        while lines.last == "" { lines.removeLast() }
        return matches(lines, shown)
    }

    private static func matches(_ lines: ArraySlice<String>, _ shown: ArraySlice<String>) -> Bool {
        guard let line = lines.first, let expected = shown.first else {
            return lines.isEmpty && shown.isEmpty
        }
        guard expected == "…" else {
            return fits(line, expected) && matches(lines.dropFirst(), shown.dropFirst())
        }
        return (1...lines.count).contains { matches(lines.dropFirst($0), shown.dropFirst()) }
    }

    /// Whether a line is the one on a page, where `…` stands for any text.
    private static func fits(_ line: String, _ shown: String) -> Bool {
        let parts = shown.components(separatedBy: "…")
        guard parts.count > 1 else { return line == shown }
        var rest = line[...]
        for (index, part) in parts.enumerated() where !part.isEmpty {
            guard let found = rest.range(of: part), index > 0 || found.lowerBound == rest.startIndex else {
                return false
            }
            rest = rest[found.upperBound...]
        }
        return parts.last == "" || rest.isEmpty
    }
}
