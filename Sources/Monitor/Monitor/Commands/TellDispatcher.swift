import CephCluster
import CephCommands
import CephEncoding
import CephMessages
import ConsensusTypes
import MonitorServices
import NIOCore

/// Executes an admin socket or `tell` command in this process, and calls `done` with the reply.
package typealias TellHandler = (
    _ arguments: CommandArguments, _ session: Session, _ done: @escaping (CommandReply) -> Void
) -> Void

/// Serves the admin socket's commands over the network (`ceph tell mon.a …`).
struct TellDispatcher: MonitorComponent {
    let monitor: Monitor

    /// Checks the command and passes it to `Monitor.onTell` (`Monitor::handle_tell_command`).
    func receive(_ message: MCommand, _ request: Request) {
        do {
            try run(message, request)
        } catch let error as CommandError {
            reply(request, CommandReply(error))
        } catch {
            reply(request, CommandReply(CommandError(.invalid, "\(error)")))
        }
    }

    private func run(_ message: MCommand, _ request: Request) throws {
        guard message.fsid == monmap.fsid else { throw CommandError(.accessDenied, "wrong fsid") }
        let arguments = try CommandArguments(json: message.command)
        if let command = monitor.commands[arguments.prefix],
            CommandDispatcher(monitor: monitor).isObsolete(command)
        {
            throw CommandError.obsolete
        }
        let session = request.session
        let call = CommandCall(context: monitor.services.context, arguments: arguments, request: request)
        guard call.isAllowed(module: "mon", needs: [.read, .write, .execute]) else {
            throw CommandError(.accessDenied, "insufficient caps")
        }
        guard let onTell = monitor.onTell else {
            throw CommandError(.notSupported, "this process does not handle tell commands")
        }
        onTell(arguments, session) { answer in
            if monitor.state != .shutdown { reply(request, answer) }
        }
    }

    private func reply(_ request: Request, _ answer: CommandReply) {
        monitor.reply(
            to: request,
            MCommandReply(result: answer.code, resultString: answer.status, data: answer.output))
    }
}

extension CommandEntry {
    /// Whether the command is addressed to a single monitor, through `ceph tell` or the admin socket.
    package var isTellOnly: Bool { flags.contains([.noForward, .hidden]) }
}
