import CephEncoding
import CephMessages
import CephTypes
import NIOCore

/// Serves the admin socket's commands over the network (`ceph tell mon.a …`).
extension Monitor {
    /// Answers a command for this process.
    public typealias TellHandler = (
        _ arguments: CommandArguments, _ session: Session, _ done: @escaping (CommandReply) -> Void
    ) -> Void

    /// `Monitor::handle_tell_command`
    func receiveTell(_ message: MCommand, _ request: Request) {
        do {
            try tell(message, request)
        } catch let error as CommandError {
            replyToTell(request, CommandReply(error))
        } catch {
            replyToTell(request, CommandReply(CommandError(.invalid, "\(error)")))
        }
    }

    private func tell(_ message: MCommand, _ request: Request) throws {
        guard message.fsid == monmap.fsid else { throw CommandError(.accessDenied, "wrong fsid") }
        let arguments = try CommandArguments(json: message.command)
        if let command = commands[arguments.prefix], isObsolete(command) { throw CommandError.obsolete }
        let session = request.session
        let call = CommandCall(monitor: self, arguments: arguments, request: request)
        guard call.isAllowed(module: "mon", needs: [.read, .write, .execute]) else {
            throw CommandError(.accessDenied, "insufficient caps")
        }
        guard let onTell else { throw CommandError(.notSupported, "this process answers no commands") }
        onTell(arguments, session) { [self] answer in
            if state != .shutdown { replyToTell(request, answer) }
        }
    }

    private func replyToTell(_ request: Request, _ answer: CommandReply) {
        reply(
            to: request,
            MCommandReply(result: answer.code, resultString: answer.status, data: answer.output))
    }

    /// Commands that are available only on the admin socket and through `ceph tell`. They appear in the list
    /// of all commands, but are rejected when they are sent as ordinary monitor commands.
    static let toldCommands: [Command] = [
        "injectargs", "smart", "heap", "add_bootstrap_peer_hint", "add_bootstrap_peer_hintv", "ops",
        "sessions",
        "dump_historic_ops", "dump_historic_ops_by_duration", "dump_historic_slow_ops", "dump_ops_in_flight",
    ].map { .monitor($0) { _, _ in throw CommandError(.invalid, "unrecognized command") } }
}

extension Command {
    /// Whether the command is addressed to a single monitor, through `ceph tell` or the admin socket.
    public var isTold: Bool { flags.contains([.noForward, .hidden]) }
}
