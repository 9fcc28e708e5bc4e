import CephCluster
import CephCommands
import CephCommon
import CephEncoding

/// A monitor command, parsed from its audit log entry:
/// `from='client.? 10.0.0.5:0/413' entity='client.admin' cmd='[{"prefix": "osd set", "key": "noout"}]': finished`.
package struct LoggedCommand: Hashable, Sendable {
    package let time: UTime
    /// The version of the log that has the line.
    package let version: UInt64
    /// The connection: `client.? 10.0.0.5:0/413`.
    package let from: String
    /// The authenticated entity: `client.admin`.
    package let entity: String
    /// The arguments by name, including `prefix`. Empty for commands whose
    /// text monitors never
    /// log, since it may have secrets: `config set` and `config-key set`.
    let arguments: [Argument]
    /// The end of the line: `dispatch`, `finished` or `access denied`.
    let stage: String

    struct Argument: Hashable, Sendable {
        let name: String
        let values: [String]
        /// Whether it is an option without a value: `--force`.
        let isFlag: Bool

        init(_ name: String, _ value: CommandValue) {
            (self.name, isFlag) = (name, value == .bool(true))
            values =
                switch value {
                case .string, .int: [value.text]
                case .bool(let flag): ["\(flag)"]
                case .float(let number): ["\(number)"]
                case .strings(let texts): texts
                case .ints(let numbers): numbers.map(String.init)
                case .floats(let numbers): numbers.map { "\($0)" }
                }
        }
    }

    /// - Returns: nil unless the entry is the line of a finished command.
    package init?(_ entry: LogEntry, version: UInt64) {
        guard entry.channel == LogChannel.audit, !entry.message.hasSuffix(": dispatch") else { return nil }
        self.init(message: entry.message, time: entry.stamp, version: version)
        guard isFinished else { return nil }
    }

    /// Parses an audit line of any stage.
    init?(message: String, time: UTime, version: UInt64) {
        var rest = Substring(message)
        guard let from = Self.quoted("from", &rest), let entity = Self.quoted("entity", &rest),
            entity != "admin socket"
        else { return nil }
        self.time = time
        self.version = version
        self.from = from
        self.entity = entity
        rest = rest.drop { $0 == " " }
        guard !rest.isEmpty else {
            arguments = []
            stage = "finished"
            return
        }
        guard rest.hasPrefix("cmd="), let start = rest.firstIndex(of: "{"),
            let end = rest[start...].lastIndex(of: "}"), let colon = rest[end...].lastIndex(of: ":"),
            let values = try? CommandJSON.values(in: String(rest[start...end]).cephBytes), !values.isEmpty
        else { return nil }
        arguments = values.sorted { $0.key < $1.key }.map { Argument($0.key, $0.value) }
        stage = String(rest[colon...].dropFirst().drop { $0 == " " })
    }

    var isFinished: Bool { stage == "finished" }

    /// Consumes `name='…'`, and returns its value.
    private static func quoted(_ name: String, _ rest: inout Substring) -> String? {
        let opening = "\(name)='"
        guard let start = rest.firstRange(of: opening),
            let end = rest[start.upperBound...].firstIndex(of: "'")
        else { return nil }
        defer { rest = rest[rest.index(after: end)...] }
        return String(rest[start.upperBound..<end])
    }

    /// `10.0.0.5:0/413`; nil for a command that another monitor forwarded.
    package var address: String? {
        let text = from.drop { $0 != " " }.dropFirst()
        return text.isEmpty || text == "-" ? nil : String(text)
    }

    /// Key and host, without the connection's number.
    package var sender: String { "\(entity) \(from.replacing(/:\d+\/\d+/, with: ""))" }

    /// Whether the log omits the command's text.
    package var isHidden: Bool { arguments.isEmpty }

    /// `osd pool set`
    package var prefix: String { self["prefix"]?.first ?? "" }

    package subscript(name: String) -> [String]? { arguments.first { $0.name == name }?.values }

}

extension LoggedCommand: CephDumpable {
    package func dump(to formatter: inout CephFormatter) {
        formatter.stream("time", time)
        formatter.string("entity", entity)
        formatter.string("from", from)
        if isHidden { formatter.null("command") } else { formatter.string("command", text) }
    }
}
