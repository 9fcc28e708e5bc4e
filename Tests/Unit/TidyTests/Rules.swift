/// A place that breaks a rule.
struct Untidy: Hashable, CustomStringConvertible {
    var path: String
    var line: Int
    var reason: String

    var description: String { "\(path):\(line): \(reason)" }
}

/// Rules that a compiler and a formatter do not know. Each takes the whole tree and names the places that break it.
enum Rules {
    static let longestFile = 400

    static func longFiles(_ tree: SourceTree) -> [Untidy] {
        tree.files.filter { $0.lines.count > longestFile }.map {
            Untidy(
                path: $0.path, line: $0.lines.count,
                reason: "more than \(longestFile) lines: give a subject of it a file of its own")
        }
    }

    /// Doc comments that no declaration follows: the compiler drops them without a word.
    static func docCommentsOnNothing(_ tree: SourceTree) -> [Untidy] {
        places(tree) { lines, index in
            guard isDocComment(lines[index]), index + 1 < lines.count, !isDocComment(lines[index + 1]) else {
                return nil
            }
            let next = lines[index + 1].text.drop { $0 == " " }
            let isNothing = next.isEmpty || next.hasPrefix("//") || next.hasPrefix("}")
            return isNothing ? "a doc comment on nothing: join it to its declaration, or use //" : nil
        }
    }

    static func unexplainedTodos(_ tree: SourceTree) -> [Untidy] {
        places(tree) { lines, index in
            guard
                let mark = ["TODO", "FIXME"].lazy.compactMap({ lines[index].text.firstRange(of: $0) }).first,
                !lines[index].strings.contains("TODO"), !lines[index].strings.contains("FIXME")
            else { return nil }
            let reason = lines[index].text[mark.upperBound...].split(separator: " ")
            return reason.count < 4 ? "a TODO without a reason: say what is missing and why it may wait" : nil
        }
    }

    /// Words that are ambiguous in a message: "behind" can mean earlier or later.
    static let misleadingWords = ["behind": "say «after», «above» or «older than»"]

    /// Part of the MDS_TRIM health message, which must equal Ceph's because scripts match it.
    private static let healthMessage = "ehind on trimming"

    static func misleadingMessages(_ tree: SourceTree) -> [Untidy] {
        places(tree.without("Tests/")) { lines, index in
            guard !lines[index].strings.contains(healthMessage) else { return nil }
            let words = lines[index].strings.lowercased().split { !$0.isLetter }
            for (word, advice) in misleadingWords where words.contains(where: { $0 == word }) {
                return "a message with «\(word)»: \(advice)"
            }
            return nil
        }
    }

    /// Calls that bypass `SystemSupport`, which retries interrupted calls and names the path in errors.
    static func directFileCalls(_ tree: SourceTree) -> [Untidy] {
        let calls: Set<Substring> = [
            "access", "fdatasync", "fopen", "fsync", "isatty", "mkdir", "pwrite", "rmdir", "statvfs",
            "unlink",
            // These load NSS modules, which crash a static program.
            "getaddrinfo", "getgrnam", "getpwnam", "getpwuid",
        ]
        let files = tree.without("Tests/").without("Sources/System/").files
        let callers = files.filter { $0.lines.contains { $0.code.hasSuffix("import Glibc") } }
        return places(SourceTree(files: callers, manifest: "")) { lines, index in
            let words = lines[index].code.split(separator: "(", omittingEmptySubsequences: false).dropLast()
                .compactMap { $0.split { !$0.isLetter && $0 != "." }.last }
            return words.first(where: calls.contains).map { "calls \($0) directly: use SystemSupport" }
        }
    }

    /// Conversions that replace invalid UTF-8 or keep Unicode equivalence, and other ways around `Confirmation`.
    static func lossyText(_ tree: SourceTree) -> [Untidy] {
        let replacements = [
            "String(buffer:": "cephText", "ByteBuffer(string:": "ByteBuffer(cephText:)",
            "FileManager.": "FileSystem",
            "CommandLine.arguments": "Invocation", "processInfo.environment": "Invocation",
            "readLine(": "Confirmation",
        ]
        let files = ["Tests/", "tools/dev/", "tools/bench/", "Sources/System/"].reduce(tree) {
            $0.without($1)
        }
        return places(files) { lines, index in
            replacements.first { lines[index].code.contains($0.key) }.map { "\($0.key): use \($0.value)" }
        }
    }

    /// Imports of Foundation in the released programs. Its ICU data doubles the size of a static program.
    static func foundationImports(_ tree: SourceTree) -> [Untidy] {
        places(tree.without("Tests/").without("tools/dev/").without("tools/bench/")) { lines, index in
            lines[index].code.hasSuffix("import Foundation") ? "links ICU: import FoundationEssentials" : nil
        }
    }

    private static func isDocComment(_ line: SourceFile.Line) -> Bool {
        line.text.drop { $0 == " " }.hasPrefix("///")
    }

    private static func places(
        _ tree: SourceTree, _ rule: ([SourceFile.Line], Int) -> String?
    ) -> [Untidy] {
        tree.files.flatMap { file in
            file.lines.indices.compactMap { index in
                rule(file.lines, index).map { Untidy(path: file.path, line: index + 1, reason: $0) }
            }
        }
    }
}

extension SourceTree {
    func without(_ directory: String) -> SourceTree {
        SourceTree(files: files.filter { !$0.path.hasPrefix(directory) }, manifest: manifest)
    }
}
