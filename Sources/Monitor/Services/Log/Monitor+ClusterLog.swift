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
        // Who reads this monitor's own log wants to see there too what it tells the cluster. Commands are too many.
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

    /// A line for the audit channel: who gave which command, and what became of it.
    func audit(_ request: Request, _ command: Command, _ what: String) {
        guard !command.mayHoldSecrets, let given = request.givenCommand else { return }
        let changes = !command.needs.isDisjoint(with: [.write, .execute])
        clusterLog(
            changes ? .info : .debug, channel: LogChannel.audit,
            request.auditLine("cmd=\(given.beginning): \(what)"))
    }

    /// A line for the audit channel: what the command changes is committed. Of a command that is kept out of the log
    /// there is still who gave it (`C_Command`).
    func auditFinished(_ request: Request) {
        guard let isSecret = request.command?.command.mayHoldSecrets, let given = request.givenCommand else {
            return
        }
        let what = isSecret ? "" : "cmd='\(given.beginning)': finished"
        clusterLog(.info, channel: LogChannel.audit, request.auditLine(what))
    }

    /// A line for the audit channel: what becomes of a command for this monitor's process (`Monitor::do_admin_command`).
    public func auditTold(_ arguments: CommandArguments, _ fate: ToldCommandFate) {
        let prefix = arguments.prefix
        guard let command = commands[prefix], command.isTold, !["injectargs", "version"].contains(prefix)
        else {
            return
        }
        // Probes send these every few seconds, and shall not cost a version of the log each time.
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

    /// The command as its message has it; nil for one of this process.
    fileprivate var givenCommand: MMonCommand? { isLocal ? nil : message.body.as(MMonCommand.self) }
}

extension String {
    /// In brackets. A line of the log is written again with every summary, so of a long command there is the beginning.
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
    /// A request in this monitor's own log, a command in the words that people search for in Ceph's.
    public var logged: String {
        guard let message = body as? MMonCommand else { return "\(type(of: body))" }
        let prefix = (try? CommandArguments(json: message.command, longest: .max))?.prefix ?? ""
        let words = Command.withSecrets.contains(prefix) ? "[{prefix=\(prefix), …}]" : message.beginning
        return "mon_command(\(words) v \(message.paxos.version))"
    }
}
