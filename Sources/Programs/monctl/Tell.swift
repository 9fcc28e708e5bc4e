import ArgumentParser

/// `monctl tell`
struct Tell: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "tell", abstract: "Sends a command to a daemon over the network.",
        usage: "monctl tell TARGET COMMAND …",
        discussion: """
            TARGET is mon.ID, osd.NUMBER, mds.ID, mgr, a PG such as 1.0, or all daemons of one type, such as 'osd.*'. \
            'monctl tell TARGET help' lists the target's commands.
            """)

    @ParentCommand var monctl: Monctl
    @Argument(parsing: .captureForPassthrough, help: "The target, followed by the command.")
    var words: [String] = []

    func run() async throws {
        // After a target, --help asks for that daemon's commands.
        if words.count == 1, Help.isFlag(words[0]) { throw CleanExit.helpRequest(self) }
        try await monctl.printReplies { try await CommandRunner(monctl).run(["tell"] + words, $0) }
    }
}
