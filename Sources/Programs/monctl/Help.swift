import ArgumentParser
import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import Monitor
import SystemSupport

/// `monctl help`. It replaces ArgumentParser's command of that name, which does not know the monitor commands.
struct Help: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "help", abstract: "Describes a subcommand or monitor commands. Needs no cluster.",
        usage: "monctl help [WORDS …]")

    @Argument(parsing: .captureForPassthrough, help: "A subcommand, or the first words of monitor commands.")
    var words: [String] = []

    func run() throws { try Self.show(topic: words) }

    static func isFlag(_ word: String) -> Bool { word == "--help" || word == "-h" }

    /// Prints the help of a subcommand, or lists the monitor commands that start with the words of `topic`.
    static func show(topic: [String]) throws {
        guard let first = topic.first, !isFlag(first) else { throw CleanExit.helpRequest() }
        if let subcommand = Monctl.configuration.subcommands.first(where: { $0._commandName == first }) {
            throw CleanExit.helpRequest(subcommand)
        }
        let commands = CommandLineMatcher(CommandTable.all[.newest])
        let text = commands.help(on: topic)
        guard text.isEmpty else { return Terminal.print(text, terminator: "") }
        // Matching throws an error that suggests similar commands.
        _ = try commands.match(topic)
    }
}
