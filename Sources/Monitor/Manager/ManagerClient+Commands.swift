import CephEncoding
import CephMessages
import CephTypes
import NIOCore

/// A client's command that the manager carries out.
struct ProxiedCommand {
    let message: MMonCommand
    /// The size of its message in bytes.
    let size: Int
    let done: (CommandReply) -> Void
}

/// Commands that clients send to the monitor although managers answer them: old clients know no manager.
/// Every monitor passes on those of its own clients; a peon does not involve the leader
/// (`Monitor::handle_command`).
extension ManagerClient {
    /// Passes a command to the active manager, now or when there is one.
    /// - Throws: ``CommandError`` if too many are waiting already.
    func start(_ message: MMonCommand, _ done: @escaping (CommandReply) -> Void) throws {
        var payload = CephEncoder()
        _ = message.encodePayload(into: &payload)
        let size = payload.buffer.readableBytes + message.data.readableBytes
        guard commandBytes + size <= mostBytes else {
            throw CommandError(.again, "hit limit on proxied mgr commands")
        }
        commandBytes += size
        lastCommand &+= 1
        let command = ProxiedCommand(message: message, size: size, done: done)
        commands[lastCommand] = command
        if link != nil {
            send(command, lastCommand)
        } else {
            environment.log(5, .mon, "a command waits for a manager: \(message.command)")
        }
    }

    /// The limit for waiting commands in bytes, a share of the limit for all clients' messages.
    private var mostBytes: Int {
        let options = monitor.options
        let share =
            Double(options.int("mon_client_bytes"))
            * options.float("mon_mgr_proxy_client_bytes_ratio")
        return share.isNaN ? 0 : Int(min(max(share, 0), 1e18))
    }

    func send(_ command: ProxiedCommand, _ tid: UInt64) {
        let message = command.message
        // Without the cluster's id: with it, this would be a command for the manager's own process.
        if CephFeatures(rawValue: map.activeFeatures).contains(.serverOctopus) {
            send(MMgrCommand(command: message.command, data: message.data), tid: tid)
        } else {
            send(MCommand(command: message.command, data: message.data), tid: tid)
        }
    }

    func finish(_ tid: UInt64, _ answer: CommandReply) {
        guard let command = commands.removeValue(forKey: tid) else {
            return environment.log(4, .mon, "mgr.\(map.activeName) answers an unknown command, \(tid)")
        }
        commandBytes -= command.size
        command.done(answer)
    }
}

extension Monitor {
    /// The manager's command that a client means; nil for those of the monitor, and for callers in this
    /// process.
    /// - Parameter own: the monitor's command of the same name.
    func managerCommand(_ call: CommandCall, insteadOf own: Command?) -> Command? {
        // If OSDs report to the monitors, the monitors know more than a manager.
        if let own, !own.flags.contains(.manager) || service(PGMapService.self).isAwake { return nil }
        guard !call.request.isLocal, !call.prefix.isEmpty else { return nil }
        let ofMonitor = commands.commands.lazy.filter { !$0.flags.contains(.manager) }
        guard !ofMonitor.contains(where: { $0.description.signature.hasPrefix(call.prefix) }) else {
            return nil
        }
        let ofManager = managerCommands.filter { $0.signature.hasPrefix(call.prefix) }
        let exact = ofManager.first { CommandSignature.prefix(of: $0.signature) == call.prefix }
        return (exact ?? ofManager.first).map(Command.ofManager)
    }
}

extension Command {
    /// A manager's command in the form of the monitor's own, so that it is checked and audited like them.
    fileprivate static func ofManager(_ description: CommandDescription) -> Command {
        Command.monitor("") { monitor, call in
            guard let message = call.request.message.body as? MMonCommand else {
                throw CommandError(.invalid, "command not known")
            }
            try monitor.manager.start(message) { call.reply($0) }
            return .later
        }.described(by: description)
    }
}
