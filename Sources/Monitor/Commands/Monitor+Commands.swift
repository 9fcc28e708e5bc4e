import CephEncoding
import CephMessages
import CephTypes
import NIOCore

/// How a command finds its handler (`Monitor::handle_command`).
extension Monitor {
    func receiveCommand(_ message: MMonCommand, _ request: Request) {
        guard message.fsid == monmap.fsid else {
            return refuse(request, CommandError(.operationNotPermitted, "wrong fsid"))
        }
        let session = request.session
        environment.log(
            10, .mon, "handle_command \(request.message.logged) of \(session.name) (\(session.authName))")
        do {
            run(try CommandArguments(json: message.command, longest: longestCommand), request)
        } catch {
            refuse(request, error)
        }
    }

    /// Managers send the values that their modules store within the command, each as long as the option allows.
    private var longestCommand: Int {
        max(CommandArguments.longest, 6 * min(max(tunables.longestConfigKey, 0), 16 << 20) + 4096)
    }

    /// Runs a command for a caller in this process.
    /// - Parameter done: called with the answer, perhaps before this returns.
    public func execute(
        _ arguments: CommandArguments, input: ByteBuffer = ByteBuffer(), session: Session,
        done: @escaping (CommandReply) -> Void
    ) {
        environment.log(10, .mon, "command of \(session.name) (\(session.authName)): \(arguments.prefix)")
        var message = MMonCommand()
        message.data = input
        let request = Request(
            MessageEnvelope(message), session: session, received: environment.monotonicTime,
            epoch: electionEpoch
        ) { answer in
            guard let ack = answer.body as? MMonCommandAck else { return }
            done(CommandReply(code: ack.result, status: ack.resultString, output: ack.data))
        }
        turn { run(arguments, request) }
    }

    private func run(_ arguments: CommandArguments, _ request: Request) {
        settle(request) {
            guard arguments.prefix != "get_command_descriptions" else {
                var formatter = CephFormatter(.json, level: level)
                commands.dump(
                    to: &formatter, with: managerCommands,
                    for: request.isLocal ? .reef : request.session.features)
                return .reply(CommandReply(output: formatter.output))
            }
            let call = CommandCall(monitor: self, arguments: arguments, request: request)
            let command = try command(of: call)
            request.command = (command, arguments)
            audit(request, command, "dispatch")
            carryOut(request)
            return .later
        }
    }

    /// Goes on with a command that had to wait. Meanwhile its sender's key may have been removed, or may allow less. A
    /// change that was committed before that is answered all the same.
    func resumeCommand(_ request: Request) {
        if answerIfApplied(request) { return }
        settle(request) {
            guard let (command, arguments) = request.command else { return .answered }
            try checkAccess(CommandCall(monitor: self, arguments: arguments, request: request), to: command)
            carryOut(request)
            return .later
        }
    }

    private func checkAccess(_ call: CommandCall, to command: Command) throws {
        guard !call.isAllowed(module: command.module, needs: command.needs) else { return }
        audit(call.request, command, " access denied")
        throw CommandError(.accessDenied, "access denied")
    }

    /// - Throws: ``CommandError`` where there is none, or whoever asks may not give it.
    private func command(of call: CommandCall) throws -> Command {
        let own = commands[call.prefix]
        guard let command = managerCommand(call, insteadOf: own) ?? own else { throw unknown(call.prefix) }
        guard !isObsolete(command) else { throw CommandError.obsolete }
        try checkAccess(call, to: command)
        if call.session.proxy != nil, command.flags.contains(.noForward) {
            throw CommandError(.invalid, "forward for noforward command")
        }
        // What is for one monitor it must be told itself.
        if !call.request.isLocal, command.isTold, call.prefix != "version" {
            throw CommandError(.invalid, "unrecognized command")
        }
        return command
    }

    /// Deprecated commands work, unless somebody wants to find those who still use them.
    func isObsolete(_ command: Command) -> Bool {
        command.flags.contains(.obsolete)
            || command.flags.contains(.deprecated) && options.bool("mon_debug_deprecated_as_obsolete")
    }

    /// What is no command. The beginning of one reaches the service that the first word names, as in Ceph, which
    /// has its own words for it.
    private func unknown(_ prefix: String) -> CommandError {
        guard !prefix.isEmpty else { return CommandError(.invalid, "command prefix must not be empty") }
        let known = commands.commands.map(\.description.signature) + managerCommands.map(\.signature)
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

    /// Answers, changes, waits or forwards.
    func carryOut(_ request: Request) {
        guard let (command, arguments) = request.command else { return }
        let call = CommandCall(monitor: self, arguments: arguments, request: request)
        let service = command.owner.flatMap(service(ofKind:))
        if mustWaitForQuorum(command, request) { return settle(request) { .retry(.whenInQuorum) } }
        guard let service else { return settle(request) { try command.handler(nil, call) } }
        // A change is the leader's to judge. A peon whose leader commits without a pause may have no lease for long. What was
        // forwarded before may be carried out already, and waits until this monitor knows.
        if command.kind == .write, isPeon, request.number == nil { return settle(request) { .forward } }
        pass(
            request, to: service, read: { command.kind == .read ? try command.handler(service, call) : nil },
            change: { try command.handler(service, call) })
    }

    /// Commands about the whole cluster are answered by members of the quorum: others know only an old state.
    private func mustWaitForQuorum(_ command: Command, _ request: Request) -> Bool {
        !isInQuorum && request.localReply == nil && Self.aboutCluster.contains(command.prefix)
    }

    private static let aboutCluster = ["status", "health", "df", "report", "versions", "node ls"]

    /// What the active manager says it answers.
    var managerCommands: [CommandDescription] { service(MgrService.self).commandDescriptions }
}

extension CommandReply {
    /// An error is an answer too.
    public init(catching body: () throws -> CommandReply) {
        do {
            self = try body()
        } catch let error as CommandError {
            self.init(error)
        } catch {
            self.init(CommandError(.input, "\(error)"))
        }
    }
}
