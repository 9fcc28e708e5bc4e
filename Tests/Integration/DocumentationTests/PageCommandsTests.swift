import Foundation
import TestSupport
import Testing

/// The commands that the pages show: in blocks of a shell, after a `$`, or line by line in those marked `sh`.
@Suite struct PageCommandsTests {
    private struct Example {
        let page: String
        let command: String
        /// The lines below it, up to the next command.
        var output: [String] = []
    }

    private static let root = URL(fileURLWithPath: Fixtures.folder).deletingLastPathComponent()
        .deletingLastPathComponent().path

    private static func examples() throws -> [Example] {
        let pages =
            ["README.md", "CONTRIBUTING.md", "SECURITY.md"]
            + (try FileManager.default.contentsOfDirectory(atPath: "\(root)/docs"))
            .filter { $0.hasSuffix(".md") }.sorted().map { "docs/\($0)" }
        return try pages.flatMap { page in
            try blocks(of: String(contentsOfFile: "\(root)/\(page)", encoding: .utf8))
                .flatMap { examples(in: $0.lines, isScript: $0.language == "sh", page: page) }
        }
    }

    private static func blocks(of text: String) -> [(language: String, lines: [String])] {
        var blocks: [(language: String, lines: [String])] = []
        var isInside = false
        for line in text.components(separatedBy: "\n") {
            let start = line.drop { $0 == " " }
            if start.hasPrefix("```") {
                isInside.toggle()
                if isInside { blocks.append((String(start.dropFirst(3)), [])) }
            } else if isInside {
                blocks[blocks.count - 1].lines.append(line)
            }
        }
        return blocks
    }

    private static func examples(in lines: [String], isScript: Bool, page: String) -> [Example] {
        var examples: [Example] = []
        for line in lines {
            let text = line.trimmingCharacters(in: .whitespaces)
            if text.hasPrefix("$ ") {
                examples.append(Example(page: page, command: String(text.dropFirst(2))))
            } else if isScript {
                examples.append(Example(page: page, command: text))
            } else if !examples.isEmpty {
                examples[examples.count - 1].output.append(line)
            }
        }
        return examples
    }

    @Test func `What needs only files of the repository prints what the page shows`() throws {
        let programs = URL(fileURLWithPath: Program.built("monstore-tool")).deletingLastPathComponent().path
        let path = "\(programs):\(ProcessInfo.processInfo.environment["PATH"] ?? "/usr/bin:/bin")"
        let runnable = try Self.examples().filter { $0.command.contains("Tests/Fixtures/") }
        #expect(runnable.count >= 5)
        for example in runnable {
            let result = try Program.run(
                "bash", ["-c", "cd \"$0\" && \(example.command)", Self.root], environment: ["PATH": path])
            var actual = result.text.components(separatedBy: "\n")[...]
            for line in Self.trimmed(example.output) where !actual.isEmpty {
                // The page leaves out what comes then.
                if line == "…" {
                    actual = []
                } else if Self.fits(actual[actual.startIndex], line) {
                    actual.removeFirst()
                } else {
                    break
                }
            }
            let isAsShown = actual.allSatisfy { $0.isEmpty }
            #expect(
                isAsShown,
                "\(example.page): $ \(example.command)\nprints here:\n\(actual.joined(separator: "\n"))")
        }
    }

    private static func trimmed(_ lines: [String]) -> [String] {
        Array(lines.reversed().drop { $0.isEmpty }.reversed())
    }

    /// Whether a line is the page's, where `…` stands for anything.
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

    @Test func `Every page shows commands and options that exist`() throws {
        var helps: [String: String] = [:]
        func help(_ program: String, _ arguments: [String]) throws -> String {
            let key = ([program] + arguments).joined(separator: " ")
            if let known = helps[key] { return known }
            let result = try Program.run(Program.built(program), arguments + ["--help"])
            #expect(result.status == 0, "\(key): \(result.errorText)")
            helps[key] = result.text
            return result.text
        }
        var checked = 0
        for example in try Self.examples() {
            for (program, words) in Self.ownPrograms(in: example.command) {
                var command: [String] = []
                switch program {
                // After the path, if there is one.
                case "monstore-tool":
                    let name = words.dropFirst(
                        ["completion", "decode", "gather", "recover"].contains(words.first) ? 0 : 1
                    ).first {
                        !$0.hasPrefix("-")
                    }
                    command = name.map { [$0] } ?? []
                case "monctl":
                    let own = ["backup", "follow", "move-monitors"]
                    command = words.first { own.contains($0) }.map { [$0] } ?? []
                case "monsim", "monfuzz", "monbench": command = words.first.map { [$0] } ?? []
                default: break
                }
                let text = try help(program, command)
                let options = words.filter { $0.hasPrefix("--") && $0 != "--" }
                    .map { String($0.prefix { $0 != "=" }) }
                for option in options where !text.contains(option) {
                    Issue.record("\(example.page): \(program) has no \(option): \(example.command)")
                }
                checked += 1
            }
        }
        #expect(checked > 40)
    }

    /// Programs of this package in a command line, with the words after each.
    private static func ownPrograms(in line: String) -> [(String, [String])] {
        let own: Set = ["monstore-tool", "monctl", "swift-ceph-mon", "monsim", "monfuzz", "monbench"]
        var found: [(String, [String])] = []
        for part in line.split(whereSeparator: { "|;&#<>()".contains($0) }) {
            let words = part.split(separator: " ").map(String.init)
            // Comments come after the first part; what begins one is none.
            guard let first = words.first, own.contains(first) else { continue }
            found.append((first, Array(words.dropFirst())))
        }
        return found
    }
}
