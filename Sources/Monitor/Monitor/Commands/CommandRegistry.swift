import CephEncoding
import CephTypes

/// One command: its description from the table, and its handler.
///
/// `read` commands are answered by any member of the quorum whose lease is valid; `write` commands by the
/// leader, whose handler changes the service's pending state. Commands of the monitor itself (`status`,
/// `mon_status`, …) belong to no service and need no quorum unless they say so.
public final class Command: Sendable {
    typealias Handler = @Sendable ((any PaxosService)?, CommandCall) throws -> RequestOutcome

    /// The words before the first parameter, which clients send as `prefix`.
    public let prefix: String
    /// The command's entry in ``CommandTable`` for the cluster's release.
    public let description: CommandDescription

    enum Kind: Sendable { case read, write, monitor }
    let kind: Kind
    /// The service that owns the command.
    let owner: ObjectIdentifier?
    let handler: Handler

    public var signature: CommandSignature { CommandSignature(description.signature) }
    public var flags: CommandDescription.Flags { description.flags }
    /// The service whose capability a caller needs: `mon`, `osd`, `auth`, `config-key`, ….
    var module: String { description.module }
    /// Whether the command may change the cluster.
    public var changesSomething: Bool { kind == .write || kind == .monitor && needs.contains(.write) }
    /// Whether the command changes a service's state through Paxos.
    package var changesMaps: Bool { kind == .write }

    private init(
        _ description: CommandDescription, _ kind: Kind, _ owner: ObjectIdentifier?,
        _ handler: @escaping Handler
    ) {
        prefix = CommandSignature.prefix(of: description.signature)
        self.description = description
        self.kind = kind
        self.owner = owner
        self.handler = handler
    }

    /// - Parameter signature: only the prefix for a command in the table; the full signature for a command
    ///   that Ceph does not have.
    private convenience init(
        _ signature: String, _ kind: Kind, _ owner: ObjectIdentifier?, _ handler: @escaping Handler
    ) {
        let description = CommandDescription(
            signature: signature, help: "", module: "mon", requiredPermissions: kind == .write ? "rw" : "r")
        self.init(description, kind, owner, handler)
    }

    /// The same handler with another description.
    func described(by description: CommandDescription) -> Command {
        Command(description, kind, owner, handler)
    }

    /// A command that reads a service's state.
    public static func read<S: PaxosService>(
        _ words: String, _ body: @escaping @Sendable (S, CommandCall) throws -> CommandReply
    ) -> Command {
        reading(words) { (service: S, call) in .reply(try body(service, call)) }
    }

    /// A command that reads a service's state and may reply later.
    static func reading<S: PaxosService>(
        _ words: String, _ body: @escaping @Sendable (S, CommandCall) throws -> RequestOutcome
    ) -> Command {
        Command(words, .read, ObjectIdentifier(S.self)) { service, call in
            guard let service = service as? S else { throw CommandError(.invalid, "no such service") }
            return try body(service, call)
        }
    }

    /// A command that changes a service's state.
    public static func write<S: PaxosService>(
        _ words: String, _ body: @escaping @Sendable (S, CommandCall) throws -> RequestOutcome
    ) -> Command {
        Command(words, .write, ObjectIdentifier(S.self)) { service, call in
            guard let service = service as? S else { throw CommandError(.invalid, "no such service") }
            return try body(service, call)
        }
    }

    /// A command that the monitor answers itself, whatever state it is in.
    public static func monitor(
        _ words: String, _ body: @escaping @Sendable (Monitor, CommandCall) throws -> RequestOutcome
    ) -> Command {
        Command(words, .monitor, nil) { _, call in try body(call.monitor, call) }
    }

    /// The handler for obsolete commands, which are still listed but always rejected.
    fileprivate static let obsolete = Command.monitor("") { _, _ in
        throw CommandError.obsolete
    }

    var needs: CapPermissions {
        var needs: CapPermissions = []
        for letter in description.requiredPermissions.utf8 {
            switch letter {
            case UInt8(ascii: "r"): needs.insert(.read)
            case UInt8(ascii: "w"): needs.insert(.write)
            case UInt8(ascii: "x"): needs.insert(.execute)
            default: break
            }
        }
        return needs
    }
}

/// A monitor's commands at one release: the entries of ``CommandTable`` that have a handler.
public struct CommandRegistry: Sendable {
    let level: CephRelease
    private(set) var extras = CommandExtras()
    /// The commands, in the order of the table.
    public private(set) var commands: [Command] = []
    private var byPrefix: [String: Int] = [:]
    /// The commands that were added beyond the table.
    private var own: [Command] = []

    /// - Parameter handlers: a command without one is not listed, as if the release did not have it.
    /// - Parameter table: the descriptions, if they are not those of the release.
    init(level: CephRelease, handlers: [Command], table: [CommandDescription]? = nil) {
        self.level = level
        let known = Dictionary(handlers.map { ($0.prefix, $0) }, uniquingKeysWith: { first, _ in first })
        for description in table ?? CommandTable.all[level] {
            let handler = known[CommandSignature.prefix(of: description.signature)]
            let command = description.flags.contains(.obsolete) ? Command.obsolete : handler
            if let command { append(command.described(by: description)) }
        }
    }

    private mutating func append(_ command: Command) {
        // Several signatures may share a prefix, in which case they share a handler too.
        if byPrefix[command.prefix] == nil { byPrefix[command.prefix] = commands.count }
        commands.append(command)
    }

    /// Adds commands that the table does not have.
    mutating func add(_ more: [Command]) {
        for command in more { append(command) }
        own += more
    }

    /// The same monitor's commands for another release and other extras.
    func matching(_ level: CephRelease, _ extras: CommandExtras) -> CommandRegistry {
        var registry =
            extras == CommandExtras()
            ? Self.ofMonitor[level]
            : CommandRegistry(level: level, handlers: Monitor.allCommands, table: extras.table(at: level))
        registry.extras = extras
        registry.add(own)
        return registry
    }

    public subscript(prefix: String) -> Command? { byPrefix[prefix].map { commands[$0] } }

    /// The name of a numbered description: `cmd007`.
    public static func descriptionName(_ number: Int) -> String {
        let digits = String(number)
        return "cmd" + String(repeating: "0", count: max(0, 3 - digits.count)) + digits
    }

    /// `get_command_descriptions` (`dump_cmddesc_to_json`).
    /// - Parameters:
    ///   - ofManager: the commands that the manager has registered; they replace the table's manager entries.
    ///   - peer: the features of the requesting client.
    func dump(
        to formatter: inout CephFormatter, with ofManager: [CommandDescription],
        for peer: CephFeatures = .reef
    ) {
        formatter.object("command_descriptions") { section in
            let own = commands.lazy.map(\.description).filter { !$0.flags.contains(.manager) }
            for (number, description) in (ofManager + own).enumerated() {
                section.object(Self.descriptionName(number)) { item in
                    CommandSignature(description.signature).dump(to: &item, for: peer)
                    item.string("help", description.help)
                    item.string("module", description.module)
                    item.string("perm", description.requiredPermissions)
                    item.int("flags", description.flags.rawValue)
                }
            }
        }
    }
}
