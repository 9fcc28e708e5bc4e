import CephCluster
import CephCommon
import StoreContents
import StoreModel

/// The lines of the cluster log, each at its own time.
struct LogHistory: ServiceHistory {
    let service = StorePrefix.log
    let reader: any KeyValueReader
    var choice = LogChoice()

    func versions() throws -> [UInt64] { try reader.storedVersions(of: service) }

    func begin(after known: UInt64) -> Bool { true }

    func moments(of version: UInt64) throws -> [HistoryMoment] {
        let entries = try LogVersion.decode(from: try reader.value(of: service, version)).entries
        return entries.filter(choice.includes).sorted { $0.stamp < $1.stamp }.map { entry in
            HistoryMoment(time: entry.stamp) { [Self.line(entry)] }
        }
    }

    /// `[INF] audit from='client.…`
    static func line(_ entry: LogEntry) -> String {
        let channel = entry.channel == "cluster" || entry.channel.isEmpty ? "" : "\(entry.channel) "
        return "\(entry.priority) \(channel)\(SecretText.masked(command: entry.message))"
    }
}

/// A filter for the entries of the cluster log.
package struct LogChoice: Sendable {
    private let hasAudit: Bool
    private let level: ClogType

    /// - Parameters:
    ///   - hasAudit: whether to include the audit channel, which logs every command.
    ///   - level: the lowest priority to include.
    package init(hasAudit: Bool = true, level: ClogType = .debug) {
        self.hasAudit = hasAudit
        self.level = level
    }

    func includes(_ entry: LogEntry) -> Bool {
        entry.priority.isAtLeast(level) && (hasAudit || entry.channel != LogChannel.audit)
    }

    /// Applies the filter to an already formatted event, `[INF] audit from=…`. Events of other services always pass.
    package func includes(_ event: HistoryEvent) -> Bool {
        guard event.service == StorePrefix.log, let line = event.changes.first else { return true }
        let priorities: [ClogType] = [.debug, .info, .security, .warn, .error]
        let priority = priorities.first { line.hasPrefix("\($0) ") }
        guard hasAudit || !line.contains("] \(LogChannel.audit) ") else { return false }
        return priority.map { $0.isAtLeast(level) } ?? true
    }
}
