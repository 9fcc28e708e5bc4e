import CephCluster
import Foundation
import TestSupport
import Testing

/// The commands in the code blocks of all pages. `ArchivePagesTests` runs those of the archive and recovery pages with a cluster.
@Suite struct PageCommandsTests {
    private static func commands() throws -> [ManualPage.Command] {
        let docs = try FileManager.default.subpathsOfDirectory(atPath: "\(Repository.root.path)/docs")
        let pages =
            ["README.md", "CONTRIBUTING.md", "SECURITY.md"]
            + docs.filter { $0.hasSuffix(".md") }.sorted().map { "docs/\($0)" }
        return try pages.flatMap { try ManualPage($0).commands }
    }

    @Test func `Commands that need only the repository succeed, and print what the page shows`() throws {
        let programs = URL(fileURLWithPath: Program.built("monstore-tool")).deletingLastPathComponent().path
        let path = "\(programs):\(ProcessInfo.processInfo.environment["PATH"] ?? "/usr/bin:/bin")"
        let runnable = try Self.commands().filter { $0.text.contains("Tests/Fixtures/") }
        #expect(runnable.count >= 5)
        for command in runnable {
            let result = try Program.run(
                "bash", ["-eo", "pipefail", "-c", "cd \"$0\"; \(command.text)", Repository.root.path],
                environment: ["PATH": path])
            let context = "\(command.page): $ \(command.text)"
            #expect(result.status == 0, "\(context)\n\(result.errorText)")
            #expect(!command.output.isEmpty, "\(context)\nthe page shows no output")
            #expect(
                ShownOutput.matches(result.text, command.output[...]), "\(context)\nprints:\n\(result.text)")
        }
    }

    @Test func `Missing, extra and different lines do not match the output on a page`() {
        #expect(
            ShownOutput.matches("a 12 b\nc\nd\n", ["a … b", "…"])
                && ShownOutput.matches("a\nb\nc\n", ["a", "…", "c"]))
        for output in ["", "a\n", "a\nb\nc\n", "a\nc\n"] {
            #expect(!ShownOutput.matches(output, ["a", "b"]))
        }
        #expect(!ShownOutput.matches("", ["…"]) && !ShownOutput.matches("a\n", ["a", "…"]))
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
        for example in try Self.commands() {
            for (program, words) in Self.ownPrograms(in: example.text) {
                var command: [String] = []
                switch program {
                // The subcommand follows the path, if there is one.
                case "monstore-tool":
                    let name = words.dropFirst(
                        ["completion", "decode", "gather", "recover"].contains(words.first) ? 0 : 1
                    ).first {
                        !$0.hasPrefix("-")
                    }
                    command = name.map { [$0] } ?? []
                case "monctl":
                    let own = ["backup", "follow", "move-monitors", "plan"]
                    command = words.first { own.contains($0) }.map { [$0] } ?? []
                case "monsim", "monfuzz", "monbench": command = words.first.map { [$0] } ?? []
                default: break
                }
                let text = try help(program, command)
                let options = words.filter { $0.hasPrefix("--") && $0 != "--" }
                    .map { String($0.prefix { $0 != "=" }) }
                for option in options where !text.contains(option) {
                    let isSetting = ConfigOptionTable.option(named: String(option.dropFirst(2))) != nil
                    if program == "swift-ceph-mon", isSetting { continue }
                    Issue.record("\(example.page): \(program) has no \(option): \(example.text)")
                }
                checked += 1
            }
        }
        #expect(checked > 40)
    }

    /// The programs of this package in a command or script, each with its arguments.
    private static func ownPrograms(in line: String) -> [(String, [String])] {
        let own: Set = ["monstore-tool", "monctl", "swift-ceph-mon", "monsim", "monfuzz", "monbench"]
        var found: [(String, [String])] = []
        for part in line.split(whereSeparator: { "|;&#<>()\n".contains($0) }) {
            let words = part.split(separator: " ").map(String.init)
            guard let first = words.first, own.contains(first) else { continue }
            found.append((first, Array(words.dropFirst())))
        }
        return found
    }
}
