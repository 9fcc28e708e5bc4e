import Foundation
import TestSupport

/// A Markdown file, with its prose separated from its code.
struct MarkdownPage {
    /// Relative to the package's directory: `docs/limits.md`.
    let path: String
    /// One entry per line, without code blocks, code spans and link targets.
    let prose: [String]

    init(path: String, text: String) {
        self.path = path
        var isInBlock = false
        var isInSpan = false
        prose = text.split(separator: "\n", omittingEmptySubsequences: false).map { line in
            let isFence = line.drop { $0 == " " }.hasPrefix("```")
            if isFence { isInBlock.toggle() }
            guard !isFence, !isInBlock, !line.isEmpty else {
                // A code span can continue on the next line, but not in the next paragraph.
                isInSpan = false
                return ""
            }
            var kept = ""
            // DocC's symbol links have two backticks.
            for character in String(line).replacing("``", with: "`") {
                if character == "`" { isInSpan.toggle() }
                if !isInSpan { kept.append(character) }
            }
            return kept.replacing(/\]\([^)]*\)/, with: " ")
        }
    }

    /// Reads every page of the package that contains this test.
    static func ofPackage() throws -> [MarkdownPage] {
        let root = Repository.root
        var paths = try FileManager.default.contentsOfDirectory(atPath: root.path)
        for part in ["docs", "Sources", "Tests", "tools"] {
            paths += try FileManager.default.subpathsOfDirectory(atPath: root.appending(path: part).path)
                .map { "\(part)/\($0)" }
        }
        return try paths.filter { $0.hasSuffix(".md") }.sorted().map {
            MarkdownPage(path: $0, text: try String(contentsOf: root.appending(path: $0), encoding: .utf8))
        }
    }
}
