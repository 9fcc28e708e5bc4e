import Foundation
import TestSupport
import Testing

/// The top-level help, and the options that several commands share.
@Suite struct CommandLineTests {
    private func commands(in help: String) -> [String] {
        help.matches(of: /\n  ([a-z-]+) {2}/).map { String($0.1) }.filter { !$0.hasPrefix("-") }
    }

    @Test func `The help fits on a screen, and the full help and the manual name every command`() throws {
        let help = try Tool.run("--help").text
        let lines = help.components(separatedBy: "\n")
        #expect(lines.count <= 24 && lines.allSatisfy { $0.count < 80 })
        #expect(try Tool.run("help").text == help)
        let (common, all) = (commands(in: help), commands(in: try Tool.run("help", "--all").text))
        #expect(common.count == 12 && all.count > 40 && Set(common).isSubset(of: all))
        let manual = try String(
            contentsOf: Repository.root.appending(path: "docs/operating/monstore-tool.md"), encoding: .utf8)
        #expect(all.filter { !manual.contains("`\($0)`") } == [])
    }

    @Test(arguments: ["dump-keys", "get monmap", "ask osd getcrushmap", "plan osd set nodown --html"])
    func `-o writes to a file what a command prints`(command: String) throws {
        let directory = try TemporaryDirectory()
        let words = [SmallStore.path] + command.components(separatedBy: " ")
        let printed = try Program.run(Tool.path, words)
        #expect(try Program.run(Tool.path, words + ["-o", "\(directory.path)/out"]).status == printed.status)
        #expect(!printed.output.isEmpty)
        #expect(try Data(contentsOf: directory.url.appending(path: "out")) == printed.output)
    }

    @Test func `report takes --html and -o as plan does`() throws {
        let directory = try TemporaryDirectory()
        #expect(try Tool.run(SmallStore.path, "report", "--html").text.contains("<!DOCTYPE html>"))
        try Tool.run(SmallStore.path, "report", "--html", "-o", "\(directory.path)/page")
        #expect(
            try String(contentsOfFile: "\(directory.path)/page", encoding: .utf8).contains("<!DOCTYPE html>"))
    }

    @Test func `A misplaced -o is a usage error and leaves the file unchanged`() throws {
        let directory = try TemporaryDirectory()
        let file = "\(directory.path)/backup"
        try Data([1]).write(to: URL(fileURLWithPath: file))
        for words in [
            [file, "summary"], [directory.path, "compact"], [directory.path, "report", "--html", "-"],
        ] {
            #expect(try Program.run(Tool.path, words + ["-o", file]).status == 64, "\(words)")
        }
        #expect(try Data(contentsOf: directory.url.appending(path: "backup")) == Data([1]))
    }

    @Test func `history takes --from and --to as diff does`() throws {
        func history(_ options: String...) throws -> String {
            try Program.run(Tool.path, [SmallStore.path, "history", "--service", "osdmap"] + options).text
        }
        let time = "2026-11-21T09:21:14"
        #expect(
            try history("--from", time, "--to", time)
                == "\(time).779445+0000  paxos 38  osdmap e19: flags set: noout\n"
        )
        #expect(try history("--from-version", "19").hasPrefix(time))
    }
}
