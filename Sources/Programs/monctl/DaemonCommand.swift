import ArgumentParser
import CephCommands
import ClusterClient
import Messenger
import Monitor

/// `monctl daemon`
struct DaemonCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "daemon",
        abstract: "Sends a command to the admin socket of a daemon on this host.",
        usage: "monctl daemon NAME COMMAND …",
        discussion: """
            NAME is a daemon, such as mon.a, or the path of its admin socket. Needs no quorum and no key. \
            'monctl daemon NAME help' lists the daemon's commands.
            """)

    @ParentCommand var monctl: Monctl
    @Argument(parsing: .captureForPassthrough, help: "The daemon, followed by the command.")
    var words: [String] = []

    func run() async throws {
        if words.count == 1, Help.isFlag(words[0]) { throw CleanExit.helpRequest(self) }
        try await monctl.printReplies { printer in
            guard words.count > 1 else {
                throw ValidationError(
                    "expected 'daemon NAME COMMAND', as in 'monctl daemon mon.a mon_status'")
            }
            let options = monctl.connection
            let socket = try AdminSocketClient(
                of: words[0], configuration: options.configurationPath, cluster: options.cluster,
                timeout: options.effectiveTimeout)
            try send(Array(words.dropFirst()), to: socket, printer)
        }
    }

    private func send(_ command: [String], to socket: AdminSocketClient, _ printer: ReplyPrinter) throws {
        let commands = try CommandLineMatcher(
            describedBy: socket.send(#"{"prefix":"get_command_descriptions"}"#))
        guard command.first != "help" else {
            return try printer.print(commands.help(on: Array(command.dropFirst())))
        }
        var arguments = try commands.match(command)
        if let format = monctl.io.structuredFormat { arguments["format"] = .string(format) }
        try printer.print(MonClientReply(code: 0, status: "", output: socket.send(arguments.json())))
    }
}
