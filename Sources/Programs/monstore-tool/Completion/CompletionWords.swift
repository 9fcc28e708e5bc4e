import ArgumentParser
import CephCommands
import CephCommon
import CephEncoding
import FoundationEssentials
import Monitor
import MonitorServices
import MonitorStore
import StoreBlame
import StoreContents
import StoreUndelete
import SystemSupport

/// The completions for the last word of a command line, `PATH COMMAND ARGUMENTS…`.
struct CompletionWords {
    private static let stores = "/var/lib/ceph/mon"
    private static let maps = ["monmap", "osdmap", "mdsmap", "mgr", "crushmap"]
    /// The commands whose first argument is a key prefix.
    private static let takesPrefix: Set = [
        "list", "list-crc", "dump", "exists", "get", "crc", "get-size", "set", "rm", "rm-prefix",
        "compact-prefix", "compact-range", "dump-keys", "dump-paxos",
    ]

    private let words: [String]
    private let partial: String

    /// - Parameter words: the words after the program name. The last one is incomplete.
    init(_ words: [String]) {
        self.words = Array(words.dropLast())
        partial = words.last ?? ""
    }

    var candidates: [String] { possible.filter { $0.hasPrefix(partial) } }

    private var possible: [String] {
        guard let first = words.first else { return MonstoreTool.commandNames + Self.knownStores }
        guard words.count > 1 else {
            return MonstoreTool.commandNames.contains(first) ? Self.knownStores : MonstoreTool.commandNames
        }
        let (path, command) =
            MonstoreTool.commandNames.contains(first) ? (words[1], first) : (first, words[1])
        if partial.hasPrefix("-") { return options(of: command) }
        let given = words.dropFirst(2).filter { !$0.hasPrefix("-") }
        switch command {
        case "ask": return readOnlyCommandWords(after: given)
        case "show-versions", "diff": return given.isEmpty ? Self.maps : []
        case "blame" where given.isEmpty: return BlameSubject.Kind.allCases.map(\.rawValue)
        case "undelete" where given.isEmpty: return RestorableItem.Kind.allCases.map(\.rawValue)
        case "get" where given.isEmpty: return Self.maps + prefixes(of: path)
        default: return Self.takesPrefix.contains(command) && given.isEmpty ? prefixes(of: path) : []
        }
    }

    private static var knownStores: [String] {
        let names = (try? FileSystem.names(in: stores)) ?? []
        return names.sorted().map { "\(stores)/\($0)" }
    }

    private func options(of name: String) -> [String] {
        let commands = MonstoreTool.configuration.groupedSubcommands.flatMap(\.subcommands)
        guard let command = commands.first(where: { $0._commandName == name }) else { return [] }
        return ShellCompletion.options(inHelp: command.helpMessage(columns: 200))
    }

    /// Returns the possible next words of the monitor's read-only commands.
    private func readOnlyCommandWords(after given: [String]) -> [String] {
        let following = CommandRegistry.ofMonitor[.newest].commands.filter { !$0.changesSomething }.compactMap
        {
            command in
            let prefix = command.prefix.split(separator: " ").map(String.init)
            return prefix.starts(with: given) ? prefix.dropFirst(given.count).first : nil
        }
        return Set(following).sorted()
    }

    private func prefixes(of path: String) -> [String] {
        let found = try? SnapshotStore(path: MonitorDirectory(path: path).database).prefixes()
        return (found ?? []).map(URLEscape.escape)
    }
}
