import CephEncoding
import CephMessages
import CephTypes

/// Lines that this monitor writes into the cluster log.
extension Monitor {
    /// A line for the cluster log (`clog`). It is committed with the log service's next proposal, and shown
    /// by `ceph -w` and `ceph log last`.
    /// - Parameter canWait: whether it may wait for other lines, for a tick at most.
    public func clusterLog(
        _ priority: ClogType, channel: String = LogChannel.cluster, canWait: Bool = false, _ text: String
    ) {
        // Copy cluster log lines to the monitor's own log. Audit lines are too numerous.
        if channel != LogChannel.audit {
            environment.log(
                priority == .error ? -1 : 0, .none, "log_channel(\(channel)) log \(priority) : \(text)")
        }
        logSequence &+= 1
        let entry = LogEntry(
            name: AuthEntityName(.mon, name), rank: EntityName(.mon, Int64(rank)),
            addresses: monmap.ranks.firstIndex(of: name).map { addressesByRank[$0] } ?? EntityAddressVector(),
            stamp: environment.now,
            sequence: logSequence, priority: priority, message: text, channel: channel)
        service(LogService.self).append([entry], canWait: canWait)
    }

    /// Writes an audit line with the command, its sender and its status.
    func audit(_ request: Request, _ command: Command, _ what: String) {
        guard !command.mayHoldSecrets, let given = request.givenCommand else { return }
        let changes = !command.needs.isDisjoint(with: [.write, .execute])
        clusterLog(
            changes ? .info : .debug, channel: LogChannel.audit,
            request.auditLine("cmd=\(given.beginning): \(what)"))
    }

    /// Writes the audit line for a command whose change is committed. For a command that may hold secrets, the line
    /// still names the sender (`C_Command`).
    func auditFinished(_ request: Request) {
        guard let isSecret = request.command?.command.mayHoldSecrets, let given = request.givenCommand else {
            return
        }
        let what = isSecret ? "" : "cmd='\(given.beginning)': finished"
        clusterLog(.info, channel: LogChannel.audit, request.auditLine(what))
    }

    /// Writes an audit line for an admin socket or `tell` command (`Monitor::do_admin_command`).
    public func auditTold(_ arguments: CommandArguments, _ fate: ToldCommandFate) {
        let prefix = arguments.prefix
        guard let command = commands[prefix], command.isTold, !["injectargs", "version"].contains(prefix)
        else {
            return
        }
        // Health probes send these every few seconds, which must not cost a log version each time.
        let reads = ["mon_status", "ops", "sessions"].contains(prefix)
        let given = arguments.values.sorted { $0.key < $1.key }.map(\.value.text).joined(separator: ", ")
        let values = command.mayHoldSecrets ? "…" : given
        let name = fate == .dispatch ? "'\(prefix)'" : prefix
        clusterLog(
            reads ? .debug : .info, channel: LogChannel.audit, canWait: reads,
            "from='admin socket' entity='admin socket' cmd=\(name) args=\(values.beginning): \(fate)")
    }
}

public enum ToldCommandFate: Sendable { case dispatch, finished, aborted }

extension Request {
    /// `from='client.4123 10.0.0.1:0/17' entity='client.admin' ` and `rest`.
    fileprivate func auditLine(_ rest: String) -> String {
        var text: [UInt8] = []
        text.reserveCapacity(128 + rest.utf8.count)
        text.append(text: "from='")
        session.name.write(to: &text)
        text.append(UInt8(ascii: " "))
        session.addresses.write(to: &text)
        text.append(text: "' entity='")
        session.authName.write(to: &text)
        text.append(text: "' ")
        text.append(text: rest)
        return String(cephBytes: text)
    }

    /// The command message as received; nil for a request that this process made itself.
    fileprivate var givenCommand: MMonCommand? { isLocal ? nil : message.body.as(MMonCommand.self) }
}

extension String {
    /// The text in brackets, truncated if long, because a log line is rewritten with every summary.
    fileprivate var beginning: String {
        let (length, most) = (utf8.count, 4096)
        guard length > most else { return "[\(self)]" }
        return "[\(String(decoding: utf8.prefix(most), as: UTF8.self))… (\(length) bytes in all)]"
    }
}

extension MMonCommand {
    fileprivate var beginning: String { command.joined(separator: ",").beginning }
}

extension Command {
    fileprivate var mayHoldSecrets: Bool { Self.withSecrets.contains(prefix) }

    /// Commands that may carry secrets, which stay out of the log. (Ceph shows those of the old name `config-key put`.)
    fileprivate static let withSecrets = ["config set", "config-key set", "config-key put"]
}

extension MessageEnvelope {
    /// The description of a request for this monitor's log. Commands use ceph-mon's wording, which operators search
    /// for.
    public var logged: String {
        guard let message = body as? MMonCommand else { return "\(type(of: body))" }
        let prefix = (try? CommandArguments(json: message.command, longest: .max))?.prefix ?? ""
        let words = Command.withSecrets.contains(prefix) ? "[{prefix=\(prefix), …}]" : message.beginning
        return "mon_command(\(words) v \(message.paxos.version))"
    }
}
