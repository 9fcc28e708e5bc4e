import CephCluster
import CephCommands
import CephEncoding
import CephMessages
import MonitorServices

/// Writes commands and their senders to the `audit` channel of the cluster log.
struct AuditLog: MonitorComponent {
    let monitor: Monitor

    /// Writes an audit line with the command, its sender and its status.
    func record(_ request: Request, _ command: Command<Monitor>, _ what: String) {
        guard !command.mayHoldSecrets, let given = request.givenCommand else { return }
        let changes = !command.needs.isDisjoint(with: [.write, .execute])
        // Ceph 20.2 prints a space after each element instead of brackets, except in the `finished` line.
        let words = monitor.release >= .tentacle ? "\(given.shortened) " : given.bracketed
        monitor.clusterLog(
            changes ? .info : .debug, channel: LogChannel.audit,
            "\(request.session.auditPrefix)cmd=\(words): \(what)")
    }

    /// Writes the audit line for a command whose change is committed. For a command that may hold secrets, the line
    /// still names the sender (`C_Command`).
    func finished(_ request: Request) {
        guard let isSecret = request.command?.command.mayHoldSecrets, let given = request.givenCommand else {
            return
        }
        let sender = request.session.auditPrefix
        let line = isSecret ? sender : "\(sender)cmd='\(given.bracketed)': finished"
        monitor.clusterLog(.info, channel: LogChannel.audit, line)
    }

    /// Writes an audit line for an admin socket or `tell` command (`Monitor::do_admin_command`).
    func recordTell(_ arguments: CommandArguments, _ stage: TellCommandStage) {
        let prefix = arguments.prefix
        guard let command = monitor.commands[prefix], command.isTellOnly,
            !["injectargs", "version"].contains(prefix)
        else {
            return
        }
        // Health probes send these every few seconds, which must not cost a log version each time.
        let reads = ["mon_status", "ops", "sessions"].contains(prefix)
        let given = arguments.values.sorted { $0.key < $1.key }.map(\.value.text).joined(separator: ", ")
        let values = command.mayHoldSecrets ? "…" : given
        let name = stage == .dispatch ? "'\(prefix)'" : prefix
        monitor.clusterLog(
            reads ? .debug : .info, channel: LogChannel.audit, canWait: reads,
            "from='admin socket' entity='admin socket' cmd=\(name) args=[\(values.shortened)]: \(stage)")
    }
}

extension Monitor {
    /// Writes an audit line for an admin socket or `tell` command.
    package func auditTell(_ arguments: CommandArguments, _ stage: TellCommandStage) {
        AuditLog(monitor: self).recordTell(arguments, stage)
    }
}

/// The progress of an admin socket or `tell` command, as its audit line names it.
package enum TellCommandStage: Sendable { case dispatch, finished, aborted }

extension Request {
    /// The command message as received; nil for a request that this process made itself.
    fileprivate var givenCommand: MMonCommand? { isLocal ? nil : message.body.as(MMonCommand.self) }
}

extension String {
    /// The text, truncated if long, because a log line is rewritten with every summary.
    fileprivate var shortened: String {
        let length = cephByteCount
        let limit = 4096
        return length > limit ? "\(bytePrefix(limit))… (\(length) bytes in all)" : self
    }
}

extension MMonCommand {
    fileprivate var shortened: String { command.joined(separator: " ").shortened }
    fileprivate var bracketed: String { "[\(command.joined(separator: ",").shortened)]" }
}

extension CommandEntry {
    fileprivate var mayHoldSecrets: Bool { commandsWithSecrets.contains(prefix) }
}

/// Commands that may carry secrets, which stay out of the log. (Ceph shows those of the old name `config-key put`.)
private let commandsWithSecrets = ["config set", "config-key set", "config-key put"]

extension MessageEnvelope {
    /// The description of a request for this monitor's log. Commands use ceph-mon's wording, which operators search
    /// for.
    package var logged: String {
        guard let message = body as? MMonCommand else { return "\(type(of: body))" }
        let prefix = (try? CommandArguments(json: message.command, longest: .max))?.prefix ?? ""
        let words = commandsWithSecrets.contains(prefix) ? "[{prefix=\(prefix), …}]" : message.shortened
        return "mon_command(\(words) v \(message.paxos.version))"
    }
}
