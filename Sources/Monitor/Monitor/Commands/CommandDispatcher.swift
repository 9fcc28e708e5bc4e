import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import CephMessages
import ConsensusTypes
import MonitorServices
import NIOCore

/// Routes a command to its handler (`Monitor::handle_command`).
struct CommandDispatcher: MonitorComponent {
    let monitor: Monitor

    func receive(_ message: MMonCommand, _ request: Request) {
        guard message.fsid == monmap.fsid else {
            return monitor.gate.refuse(request, CommandError(.operationNotPermitted, "wrong fsid"))
        }
        let session = request.session
        environment.log(
            10, .mon, "handle_command \(request.message.logged) of \(session.name) (\(session.authName))")
        do {
            run(try CommandArguments(json: message.command, longest: maximumCommandSize), request)
        } catch {
            monitor.gate.refuse(request, error)
        }
    }

    /// The size limit for a command's JSON. Managers send their modules' config-key values inside the
    /// command, so the limit grows with `mon_config_key_max_entry_size`.
    private var maximumCommandSize: Int {
        let longestValue = min(max(monitor.tunables.longestConfigKey, 0), 16 << 20)
        // JSON escapes a byte with up to six, and the rest of the command needs some space too.
        return max(CommandArguments.longest, 6 * longestValue + 4096)
    }

    func execute(
        _ arguments: CommandArguments, input: ByteBuffer, session: Session,
        done: @escaping (CommandReply) -> Void
    ) {
        environment.log(10, .mon, "command of \(session.name) (\(session.authName)): \(arguments.prefix)")
        var message = MMonCommand()
        message.data = input
        let request = Request(
            MessageEnvelope(message), session: session, received: environment.monotonicTime,
            epoch: monitor.electionEpoch
        ) { answer in
            guard let ack = answer.body as? MMonCommandAck else { return }
            done(CommandReply(code: ack.result, status: ack.resultString, output: ack.data))
        }
        monitor.turn { run(arguments, request) }
    }

    private func run(_ arguments: CommandArguments, _ request: Request) {
        monitor.settle(request) {
            guard arguments.prefix != "get_command_descriptions" else {
                var formatter = CephFormatter(.json, release: monitor.release)
                monitor.commands.dump(
                    to: &formatter, with: monitor.manager.registeredCommands,
                    for: request.isLocal ? .reef : request.session.features)
                return .reply(CommandReply(output: formatter.output))
            }
            let call = CommandCall(context: monitor.services.context, arguments: arguments, request: request)
            let command = try command(of: call)
            try UncomparedVersions(monitor: monitor).requireKnownArguments(call, of: command)
            request.command = (command, arguments)
            AuditLog(monitor: monitor).record(request, command, "dispatch")
            runHandler(of: command, call)
            return .later
        }
    }

    /// Resumes a command that had to wait. Access is checked again, because the sender's key may have been
    /// removed or its caps reduced meanwhile. A command whose change is already committed still gets its
    /// reply.
    func resume(_ request: Request) {
        if monitor.forwarder.answerIfApplied(request) { return }
        monitor.settle(request) {
            guard let arguments = request.command?.arguments else { return .replied }
            let call = CommandCall(context: monitor.services.context, arguments: arguments, request: request)
            runHandler(of: try command(of: call), call)
            return .later
        }
    }

    private func checkAccess(_ call: CommandCall, to command: Command<Monitor>) throws {
        guard !call.isAllowed(module: command.module, needs: command.needs) else { return }
        AuditLog(monitor: monitor).record(call.request, command, " access denied")
        throw CommandError(.accessDenied, "access denied")
    }

    /// Looks up the command for a call.
    /// - Throws: ``CommandError`` if the command is unknown or obsolete, or the sender may not run it.
    private func command(of call: CommandCall) throws -> Command<Monitor> {
        let own = monitor.commands[call.prefix]
        guard let command = monitor.manager.command(for: call, insteadOf: own) ?? own else {
            throw unknown(call.prefix)
        }
        guard !isObsolete(command) else { throw CommandError.obsolete }
        try checkAccess(call, to: command)
        if call.session.proxy != nil, command.flags.contains(.noForward) {
            throw CommandError(.invalid, "forward for noforward command")
        }
        // Commands for a single monitor are accepted only through `ceph tell` or the admin socket.
        if !call.request.isLocal, command.isTellOnly, !isAlsoClusterCommand(call) {
            throw CommandError(.invalid, "unrecognized command")
        }
        return command
    }

    /// Whether a command for a single monitor may also arrive as a cluster command. Clients from before Octopus have no
    /// other way to send `mon_status`.
    private func isAlsoClusterCommand(_ call: CommandCall) -> Bool {
        if call.prefix == "mon_status" { return !call.session.features.contains(.serverOctopus) }
        return call.prefix == "version"
    }

    /// Whether a command is rejected as obsolete. Deprecated commands are too if
    /// `mon_debug_deprecated_as_obsolete` is set.
    func isObsolete(_ command: Command<Monitor>) -> Bool {
        if command.flags.contains(.obsolete) { return true }
        return command.flags.contains(.deprecated) && monitor.options.bool(.mon_debug_deprecated_as_obsolete)
    }

    /// The error for an unknown prefix. In Ceph an incomplete prefix reaches the service that its first word
    /// names, and each service has its own error text.
    private func unknown(_ prefix: String) -> CommandError {
        guard !prefix.isEmpty else { return CommandError(.invalid, "command prefix must not be empty") }
        let known =
            monitor.commands.commands.map(\.description.signature)
            + monitor.manager.registeredCommands.map(\.signature)
        guard known.contains(where: { $0.hasPrefix(prefix) }) else {
            return CommandError(.invalid, "command not known")
        }
        switch prefix.prefix(while: { $0 != " " }) {
        case "osd": return .silent
        case "mon", "config": return CommandError(.invalid, "unknown command \(prefix)")
        case "auth": return CommandError(.invalid, "invalid command")
        case "config-key": return CommandError(.invalid, "must specify a key")
        case "log": return CommandError(.invalid, "")
        case "fs", "mds": return CommandError(.notImplemented, "unrecognized command")
        case "mgr", "health": return CommandError(.notImplemented, "Command '\(prefix)' not implemented!")
        default: return CommandError(.invalid, "unrecognized command")
        }
    }

    /// Runs a command's handler, or makes the request wait, or forwards it to the leader.
    private func runHandler(of command: Command<Monitor>, _ call: CommandCall) {
        let request = call.request
        if command.kind == .clusterQuery, !monitor.isInQuorum, request.localReply == nil {
            return monitor.settle(request) { .retry(.whenInQuorum) }
        }
        guard let service = command.service(monitor) else {
            return monitor.settle(request) { try command.handler(monitor, call) }
        }
        if command.kind == .write {
            monitor.gate.pass(write: request, to: service) { try command.handler(monitor, call) }
        } else {
            monitor.gate.pass(request, to: service, read: { try command.handler(monitor, call) })
        }
    }
}

extension CommandReply {
    /// Runs `body` and converts a thrown error into an error reply.
    package init(catching body: () throws -> CommandReply) {
        do {
            self = try body()
        } catch let error as CommandError {
            self.init(error)
        } catch {
            self.init(CommandError(.input, "\(error)"))
        }
    }
}
