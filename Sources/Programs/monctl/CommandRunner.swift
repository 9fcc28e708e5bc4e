import CephCommands
import CephEncoding
import ClusterClient
import Messenger
import Monitor
import NIOCore
import SystemSupport

/// Matches a command line against the commands that its recipients offer, sends it, and prints the replies.
struct CommandRunner {
    private let connection: ConnectionOptions
    private let io: InputOutputOptions
    private let input: ByteBuffer

    init(_ monctl: Monctl) throws {
        (connection, io) = (monctl.connection, monctl.io)
        input = try monctl.io.readInput()
    }

    /// - Throws: `CommandError` if the words match no command; `ClientError` after a timeout.
    func run(_ words: [String], _ printer: ReplyPrinter) async throws {
        try await CommandSession.withConnection(
            to: connection.clientConfiguration(), connectTimeout: connection.effectiveConnectTimeout,
            callbacks: .standard
        ) { session in
            let target = try TellTarget(command: words)
            let command = words.first == "tell" ? Array(words.dropFirst(2)) : words
            guard let target else { return try await run(command, on: nil, session, printer) }
            let daemons = try await DaemonSearch(session).daemons(target)
            for daemon in daemons {
                do {
                    try await run(
                        command, on: daemon, session, printer.labeled(daemons.count > 1 ? daemon.name : nil))
                } catch let error as CommandError where daemons.count > 1 {
                    // One daemon's failure must not keep the command from the others.
                    printer.labeled(daemon.name).print(error)
                } catch let error as ClientError where daemons.count > 1 {
                    printer.labeled(daemon.name).print(CommandError(.noDevice, error.description))
                }
            }
        }
    }

    /// - Parameter daemon: nil sends the command to any monitor.
    private func run(
        _ words: [String], on daemon: Daemon?, _ session: CommandSession, _ printer: ReplyPrinter
    ) async throws {
        let described = try await session.send(
            #"{"prefix":"get_command_descriptions"}"#, to: daemon, timeout: connection.effectiveTimeout)
        guard described.code == 0 else {
            throw CommandError(
                code: described.code, status: daemon?.describeRejection(described) ?? described.status)
        }
        if daemon != nil, words.first == "help" || words.last.map(Help.isFlag) == true {
            let commands = try CommandLineMatcher(describedBy: described.output)
            return try printer.print(commands.help(on: words.filter { $0 != "help" && !Help.isFlag($0) }))
        }
        var arguments = try CommandLineMatcher.match(words, describedBy: described.output)
        if let format = io.structuredFormat { arguments["format"] = .string(format) }
        if let pgid = daemon?.pgid { arguments["pgid"] = .string(pgid) }
        try await send(arguments, to: daemon, session, printer)
    }

    /// Sends a command once, or a polling command such as `iostat` until the program is interrupted.
    private func send(
        _ arguments: CommandArguments, to daemon: Daemon?, _ session: CommandSession, _ printer: ReplyPrinter
    ) async throws {
        var arguments = arguments
        let isPolling = arguments.has("poll")
        if isPolling {
            arguments["width"] = .int(Int64(Terminal.columns))
            var random = SystemRandomNumberGenerator()
            arguments["session_id"] = .string("\(CephUUID.random(using: &random))")
            arguments["period"] = .float(io.period)
            arguments["print_header"] = .bool(true)
        }
        // A daemon's command, such as a compaction, may take hours.
        let timeout = connection.timeout ?? (daemon == nil ? CommandSession.defaultTimeout : 0)
        repeat {
            let reply = try await session.send(
                arguments.json(), to: daemon, input: input, timeout: timeout,
                isForManager: arguments.has("target"))
            try printer.print(reply)
            guard isPolling, reply.code == 0, io.period > 0 else { return }
            arguments["print_header"] = .bool(false)
            try await Task.sleep(for: .seconds(io.period))
        } while true
    }
}
