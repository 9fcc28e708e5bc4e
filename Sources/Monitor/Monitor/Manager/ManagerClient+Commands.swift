import CephCluster
import CephCommands
import CephEncoding
import CephMessages
import ConsensusTypes
import MonitorServices
import NIOCore

/// A client's command that the manager executes.
struct ProxiedCommand {
    let message: MMonCommand
    let request: Request
    /// The size of its message in bytes.
    let size: Int
    let done: (CommandReply) -> Void
}

/// Relays to the manager the commands that clients send to the monitor, as old clients do for all commands.
/// Each monitor relays its own clients' commands; a peon does not involve the leader
/// (`Monitor::handle_command`).
extension ManagerClient {
    /// Sends a command to the active manager, or queues it until there is one.
    /// - Throws: ``CommandError`` if the pending commands would exceed their size limit.
    func start(_ message: MMonCommand, of request: Request, _ done: @escaping (CommandReply) -> Void) throws {
        var payload = CephEncoder()
        _ = message.encodePayload(into: &payload)
        let size = payload.buffer.readableBytes + message.data.readableBytes
        guard commandBytes + size <= mostBytes else {
            throw CommandError(.again, "hit limit on proxied mgr commands")
        }
        commandBytes += size
        lastCommand &+= 1
        let command = ProxiedCommand(message: message, request: request, size: size, done: done)
        commands[lastCommand] = command
        if link != nil {
            send(command, lastCommand)
        } else {
            environment.log(5, .mon, "no manager session; queuing the command \(message.command)")
        }
    }

    /// Drops the commands whose clients have left. While there is no manager, they would fill the clients' budget.
    func dropAbandonedCommands() {
        // A link's queue may still hold a command, and relies on the same limit.
        guard link == nil else { return }
        for (tid, command) in commands where command.request.isAbandoned {
            commands[tid] = nil
            commandBytes -= command.size
        }
    }

    /// The limit for waiting commands in bytes, a share of the limit for all clients' messages.
    private var mostBytes: Int {
        let options = monitor.options
        let share =
            Double(options.int(.mon_client_bytes))
            * options.float(.mon_mgr_proxy_client_bytes_ratio)
        return share.isNaN ? 0 : Int(min(max(share, 0), 1e18))
    }

    func send(_ command: ProxiedCommand, _ tid: UInt64) {
        let message = command.message
        // Send no fsid: with one, the manager would treat this as a `ceph tell` command for its own process.
        if CephFeatures(rawValue: map.activeFeatures).contains(.serverOctopus) {
            send(MMgrCommand(command: message.command, data: message.data), tid: tid)
        } else {
            send(MCommand(command: message.command, data: message.data), tid: tid)
        }
    }

    func finish(_ tid: UInt64, _ answer: CommandReply) {
        guard let command = commands.removeValue(forKey: tid) else {
            return environment.log(4, .mon, "mgr.\(map.activeName) replied to unknown command \(tid)")
        }
        commandBytes -= command.size
        command.done(answer)
    }
}

extension ManagerClient {
    /// The commands that the active manager has registered.
    var registeredCommands: [CommandDescription] { monitor.services.managers.commandDescriptions }

    /// The manager command that a call refers to; nil for the monitor's own commands and for callers in this
    /// process.
    /// - Parameter own: the monitor's command of the same name.
    func command(for call: CommandCall, insteadOf own: Command<Monitor>?) -> Command<Monitor>? {
        // While OSDs report PG statistics to the monitors, the monitors have better data than a manager.
        if let own, !own.flags.contains(.manager) || monitor.services.pgMaps.hasStatistics {
            return nil
        }
        guard !call.request.isLocal, !call.prefix.isEmpty else { return nil }
        let ofMonitor = monitor.commands.commands.lazy.filter { !$0.flags.contains(.manager) }
        guard !ofMonitor.contains(where: { $0.description.signature.hasPrefix(call.prefix) }) else {
            return nil
        }
        let ofManager = registeredCommands.filter { $0.signature.hasPrefix(call.prefix) }
        let exact = ofManager.first { CommandSignature.prefix(of: $0.signature) == call.prefix }
        return (exact ?? ofManager.first).map(Command.ofManager)
    }
}

extension Command<Monitor> {
    /// Wraps a manager command as a monitor command, so that it gets the same access check and audit logging.
    fileprivate static func ofManager(_ description: CommandDescription) -> Command<Monitor> {
        Command.monitor("") { monitor, call in
            guard let message = call.request.message.body as? MMonCommand else {
                throw CommandError(.invalid, "command not known")
            }
            try monitor.manager.start(message, of: call.request) { call.reply($0) }
            return .later
        }.described(by: description)
    }
}
