import CephTypes
import MonitorStore

/// The lines of the cluster log, each at its own time.
struct LogHistory: ServiceHistory {
    let service = "logm"
    let reader: any KeyValueReader
    var choice = LogChoice()

    func versions() throws -> [UInt64] { try reader.storedVersions(of: service) }

    func begin(after known: UInt64) -> Bool { true }

    func moments(of version: UInt64) throws -> [HistoryMoment] {
        let entries = try LogVersion.decode(from: try reader.value(of: service, version)).entries
        return entries.filter(choice.includes).sorted { $0.stamp < $1.stamp }.map { entry in
            HistoryMoment(time: entry.stamp, [Self.line(entry)])
        }
    }

    /// `[INF] audit from='client.…`
    static func line(_ entry: LogEntry) -> String {
        let channel = entry.channel == "cluster" || entry.channel.isEmpty ? "" : "\(entry.channel) "
        return "\(entry.priority) \(channel)\(SecretText.masked(command: entry.message))"
    }
}

/// A filter for the entries of the cluster log.
public struct LogChoice: Sendable {
    private let hasAudit: Bool
    private let level: ClogType

    /// - Parameters:
    ///   - hasAudit: whether to include the audit channel, which logs every command.
    ///   - level: the lowest priority to include.
    public init(hasAudit: Bool = true, level: ClogType = .debug) {
        self.hasAudit = hasAudit
        self.level = level
    }

    func includes(_ entry: LogEntry) -> Bool {
        entry.priority.isAtLeast(level) && (hasAudit || entry.channel != LogChannel.audit)
    }

    /// Applies the filter to an already formatted event, `[INF] audit from=…`. Events of other services always pass.
    package func includes(_ event: HistoryEvent) -> Bool {
        guard event.service == "logm", let line = event.changes.first else { return true }
        let priorities: [ClogType] = [.debug, .info, .security, .warn, .error]
        let priority = priorities.first { line.hasPrefix("\($0) ") }
        guard hasAudit || !line.contains("] \(LogChannel.audit) ") else { return false }
        return priority.map { $0.isAtLeast(level) } ?? true
    }
}

/// Masks secrets that the store contains, but that must not be shown.
package enum SecretText {
    package static let mask = "***"

    /// Whether an option's or a field's name says that its value is secret.
    static func isSecret(_ name: String) -> Bool {
        let words = name.lowercased()
        return [
            "password", "passwd", "secret", "token", "private", "credential", "api_key", "access_key",
            "ssl_key", "encryption_key", "passphrase",
        ]
        .contains(where: words.contains) || isKey(words)
    }

    /// Whether a configuration option is secret. The option `key` holds a cephx key.
    package static func isSecret(option name: String) -> Bool { name == "key" || isSecret(name) }

    /// Whether a name ends in the word "key", unless the option is a number or a switch.
    private static func isKey(_ name: String) -> Bool {
        guard ["/key", "_key", "_keys", ".key"].contains(where: name.hasSuffix) else { return false }
        let option = name.split(separator: "/").last.flatMap { ConfigOptionTable.option(named: String($0)) }
        return option.map { $0.type == .str } ?? true
    }

    /// The audit log repeats commands as JSON. This removes values of `config-key` and of options with secret
    /// names, and keys that came with `auth import` and the like.
    static func masked(command text: String) -> String {
        guard text.contains("cmd=") else { return text }
        var hidden = ["password", "secret", "secret_key", "access_key", "auth_data", "cephx_secret", "token"]
        if ["config-key", "_key\"", "/key\"", "\"key\","].contains(where: text.contains) || isSecret(text) {
            hidden += ["val", "value"]
        }
        return hidden.reduce(text) { masked(field: $1, in: $0) }
    }

    /// Replaces `"field": "…"`.
    private static func masked(field: String, in text: String) -> String {
        var result = ""
        var rest = Substring(text)
        let opening = "\"\(field)\":"
        while let found = rest.firstRange(of: opening) {
            result += rest[..<found.upperBound]
            rest = rest[found.upperBound...]
            let blanks = rest.prefix { $0 == " " }
            guard rest.dropFirst(blanks.count).first == "\"" else { continue }
            rest = rest.dropFirst(blanks.count + 1)
            skipString(&rest)
            result += "\(blanks)\"\(mask)\""
        }
        return result + rest
    }

    /// Skips the rest of a JSON string, with its closing quote.
    private static func skipString(_ rest: inout Substring) {
        while let character = rest.popFirst() {
            if character == "\"" { return }
            if character == "\\" { _ = rest.popFirst() }
        }
    }
}
