import ArgumentParser
import TestSupport
import Testing
import ToolAdvice

@testable import monctl
@testable import monstore_tool

/// The command lines that messages suggest, and the way in which commands get their settings.
@Suite struct SuggestedCommandTests {
    /// The arguments that a message adds to a command, or leaves to the operator.
    private static let completions: [ToolCommand: [String]] = [
        .ask: ["status"], .plan: ["osd", "out", "1"], .follow: ["archive"],
        .backup: ["--to", "file"],
        .moveMonitors: ["10.1.0.0/24"],
    ]

    @Test(arguments: ToolCommand.allCases)
    func `the programs accept every command that a message suggests`(_ suggestion: ToolCommand) throws {
        let line = suggestion.on("/var/lib/ceph/mon/ceph-a", with: "/var/tmp")
        let words = line.split(separator: " ").map(String.init) + Self.completions[suggestion, default: []]
        let arguments = Array(words.dropFirst())
        let command =
            try words.first == "monctl"
            ? Monctl.parseAsRoot(arguments) : MonstoreTool.parseAsRoot(CephArguments(arguments).normalized)
        #expect(arguments.prefix(2).contains(type(of: command)._commandName))
    }

    @Test func `a suggested command quotes its paths, and keeps the placeholders of unknown ones`() {
        #expect(
            ToolCommand.useRepairedCopy.on("my store", with: "a;b")
                == "monstore-tool 'my store' repair --use 'a;b'")
        #expect(ToolCommand.rescue.on("backup") == "monstore-tool NEW rescue --old backup")
        #expect(ToolCommand.repairInto.on(nil) == "monstore-tool PATH repair --into NEW")
    }

    @Test func `advice names the store in its commands, and leaves other text as it is`() {
        let key = "monstore-tool PATH check"
        let advice: Advice = "remove '\(key)', and run '\(ToolCommand.compact)'"
        #expect(
            advice.text(for: "mon.a")
                == "remove 'monstore-tool PATH check', and run 'monstore-tool mon.a compact'")
    }

    @Test(arguments: ["--at", "--archive-key"])
    func `a command that needs a store neither offers nor ignores the options of backups`(option: String)
        throws
    {
        let directory = try TemporaryDirectory()
        let result = try Tool.run(SmallStore.copy(in: directory), "compact", option, "2h")
        #expect(result.status == 64)
        #expect(result.errorText.contains("does not take \(option)"))
        #expect(try !Tool.run("help", "compact").text.contains(option))
        #expect(try Tool.run("help", "check").text.contains(option))
    }

    /// A command without the conformance would compile, and ignore options such as `--at`.
    @Test func `every command with a store or with settings receives the settings`() {
        let commands = MonstoreTool.configuration.groupedSubcommands.flatMap(\.subcommands).map { $0.init() }
        let withSettings = commands.filter { command in
            Mirror(reflecting: command).children.contains { ["_operand", "_settings"].contains($0.label) }
        }
        #expect(withSettings.count > 30)
        #expect(withSettings.filter { !($0 is any ConfiguredCommand) }.map { "\(type(of: $0))" } == [])
    }
}
