import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import MonitorServices

/// A monitor's commands at one release: the entries of ``CommandTable`` that have a handler.
package struct CommandRegistry: Sendable {
    let release: CephRelease
    private(set) var extras = CommandExtras()
    /// The commands, in the order of the table.
    package private(set) var commands: [Command<Monitor>] = []
    private var byPrefix: [String: Int] = [:]
    /// The commands that were added beyond the table.
    private var own: [Command<Monitor>] = []

    /// - Parameter handlers: a command without one is not listed, as if the release did not have it.
    /// - Parameter table: the descriptions, if they are not those of the release.
    init(release: CephRelease, handlers: [Command<Monitor>], table: [CommandDescription]? = nil) {
        self.release = release
        let known = Dictionary(handlers.map { ($0.prefix, $0) }, uniquingKeysWith: { first, _ in first })
        for description in table ?? CommandTable.all[release] {
            let handler = known[CommandSignature.prefix(of: description.signature)]
            let command = description.flags.contains(.obsolete) ? .obsolete : handler
            if let command { append(command.described(by: description)) }
        }
    }

    private mutating func append(_ command: Command<Monitor>) {
        // Several signatures may share a prefix, in which case they share a handler too.
        if byPrefix[command.prefix] == nil { byPrefix[command.prefix] = commands.count }
        commands.append(command)
    }

    /// Adds the commands of a service that the table does not have.
    mutating func addCommands(of service: some PaxosService) {
        // Only the service's own monitor uses this copy of the registry.
        nonisolated(unsafe) let service = service
        add(type(of: service).commands.map { $0.through { _ in service } })
    }

    private mutating func add(_ more: [Command<Monitor>]) {
        for command in more { append(command) }
        own += more
    }

    /// The same monitor's commands for another release and other extras.
    func matching(_ release: CephRelease, _ extras: CommandExtras) -> CommandRegistry {
        var registry =
            extras == CommandExtras()
            ? Self.ofMonitor[release]
            : CommandRegistry(
                release: release, handlers: Monitor.allCommands, table: extras.table(at: release))
        registry.extras = extras
        registry.add(own)
        return registry
    }

    package subscript(prefix: String) -> Command<Monitor>? { byPrefix[prefix].map { commands[$0] } }

    /// The name of a numbered description: `cmd007`.
    package static func descriptionName(_ number: Int) -> String {
        "cmd" + String(zeroPadded: number, width: 3)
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

extension CommandRegistry {
    /// A matcher for the commands that the monitor handles itself.
    package var matcher: CommandLineMatcher {
        CommandLineMatcher(
            commands.map(\.description),
            ofOthers: CommandTable.ofManagers[release].map { CommandSignature.prefix(of: $0.signature) })
    }

    /// The command that fits the words best, with its arguments.
    /// - Throws: ``CommandError`` (EINVAL) if none fits, with the reason why the closest one does not.
    package func match(_ typed: [String]) throws -> CommandArguments {
        // Parsing all signatures is slow, and only the error message needs those with another first word.
        let first = typed.first?.split(separator: " ").first ?? ""
        let related = commands.map(\.description).filter { $0.signature.hasPrefix(first) }
        var arguments = try (try? CommandLineMatcher(related).match(typed)) ?? matcher.match(typed)
        // The command goes to the monitor itself, never to a manager.
        arguments["target"] = nil
        return arguments
    }
}

extension Command<Monitor> {
    /// A command that the monitor answers itself, whatever state it is in.
    package static func monitor(_ words: String, _ body: @escaping Handler) -> Command {
        Command(words, .monitor, service: { _ in nil }, body)
    }

    /// A query about the whole cluster, which waits until the monitor is in a quorum.
    static func clusterQuery(_ words: String, _ body: @escaping Handler) -> Command {
        Command(words, .clusterQuery, service: { _ in nil }, body)
    }

    /// The handler for obsolete commands, which are still listed but always rejected.
    fileprivate static let obsolete = Command.monitor("") { _, _ in
        throw CommandError.obsolete
    }
}
