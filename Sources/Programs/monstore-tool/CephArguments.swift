import ArgumentParser
import CephCluster
import Monitor
import MonitorStore
import SystemSupport

/// Normalizes the command lines of Ceph's tools to `COMMAND PATH … --option`:
///
///     ceph-monstore-tool PATH COMMAND … -- --option
///     ceph-kvstore-tool rocksdb PATH COMMAND …
///     ceph-monstore-tool --mon-store-path PATH COMMAND
///
/// Ceph's general options are accepted anywhere as `--name=value`, and before the path as `--name value`.
struct CephArguments {
    private(set) var normalized: [String] = []
    private(set) var store = StoreSettings()
    private(set) var output: OutputOption?
    private(set) var isQuiet = false

    /// ceph-monstore-tool's names for commands that ceph-kvstore-tool also has.
    private static let otherNames = ["get-key": "get", "remove-key": "rm"]
    private static let operandCounts = ["set": 4, "rm": 2]
    private static let engines = ["leveldb", "rocksdb", "bluestore-kv"]

    init(_ arguments: [String]) throws {
        // Shell completion needs the command line unchanged.
        if arguments.first == "complete" {
            normalized = arguments
            return
        }
        var words: [String] = []
        var rest = arguments[...]
        while var word = rest.popFirst() {
            // --readable takes a number in Ceph's tool, but is a flag here.
            if word == "--readable=1" { word = "--readable" }
            if word == "--readable=0" { continue }
            let isPlanned =
                words.prefix(2).contains("plan") && Self.commandArguments.contains(where: word.hasPrefix)
            if try isPlanned || !takeOption(word, &rest, beforePath: words.isEmpty) { words.append(word) }
        }
        if let separator = words.firstIndex(of: "--") { words.remove(at: separator) }
        if let path { words.insert(path, at: 0) }
        if let index = words.prefix(2).firstIndex(where: { Self.otherNames[$0] != nil }) {
            words[index] = Self.otherNames[words[index]] ?? words[index]
            store.keysAreEscaped = false
        }
        let commands = Set(MonstoreTool.commandNames + ["help"])
        // The engine argument is dropped, because the store's files identify the engine.
        if words.count >= 3, Self.engines.contains(words[0]),
            commands.contains(words[2]) || !commands.contains(words[1])
        {
            words.removeFirst()
        }
        if words.count >= 2, !commands.contains(words[0]), commands.contains(words[1]) {
            words.swapAt(0, 1)
        } else if let first = words.first, !first.hasPrefix("-"), !commands.contains(first) {
            throw UnknownCommand.error(for: words)
        }
        let operands = Self.takeOperands(from: &words)
        output = try OutputOption(takingFrom: &words)
        normalized = words + operands
        store.path = words.count > 1 ? words[1] : nil
        store.archives = ArchiveOptions(time: archiveTime, keyPath: archiveKey)
    }

    /// Removes the operands of `set` or `rm` if one begins with a dash, and returns them after a `--`.
    /// ceph-kvstore-tool takes `-1` or `-name` as an operand, and these commands have no short options.
    private static func takeOperands(from words: inout [String]) -> [String] {
        guard let count = words.first.flatMap({ operandCounts[$0] }), words.count >= count + 2 else {
            return []
        }
        let operands = Array(words[2..<count + 2])
        let hasOption = words[1].hasPrefix("-") || operands.contains { $0.hasPrefix("--") || $0 == "-h" }
        guard !hasOption, operands.contains(where: { $0.hasPrefix("-") }) else { return [] }
        words.removeSubrange(2..<count + 2)
        return ["--"] + operands
    }

    /// `--mon-store-path`
    private var path: String?
    /// `--at`
    private var archiveTime: String?
    /// `--archive-key`
    private var archiveKey: String?

    private mutating func takeOption(
        _ word: String, _ rest: inout ArraySlice<String>, beforePath: Bool
    ) throws -> Bool {
        let parsed = OptionWord(word)
        guard parsed.isLong, word != "--" else { return false }
        let name = parsed.name
        let given = parsed.attachedValue
        func value() throws -> String {
            guard let next = parsed.takeValue(from: &rest) else {
                throw ValidationError("\(word) requires a value")
            }
            return next
        }
        switch name {
        case "quiet" where given == nil: isQuiet = true
        // This tool never fetches configuration from the monitors.
        case "no_mon_config" where given == nil: break
        case "mon_store_path": path = try value()
        case "at": archiveTime = try value()
        case "archive_key": archiveKey = try value()
        case "mon_keyvaluedb" where given != nil:
            guard let engine = StoreEngine(rawValue: try value()) else {
                throw ValidationError("\(word): expected leveldb or rocksdb")
            }
            store.engineOfNew = engine
        default:
            if let given, StoreOptions.mayHave(name) {
                guard store.options.set(name, to: given) else {
                    throw ValidationError(
                        "\(word): unsupported LevelDB or RocksDB option, or invalid value")
                }
                store.givenOptions.append((name, given))
                return true
            }
            guard given != nil || beforePath, !Self.own.contains(name),
                let option = ConfigOptionTable.option(named: name)
            else { return false }
            let text = option.type == .bool ? parsed.takeSwitchValue(from: &rest) : try value()
            store.general.append((option.name, text))
        }
        return true
    }

    /// Subcommand options that have the same name as a general Ceph option.
    private static let own: Set = ["keyring"]
    /// Arguments of monitor commands that have the same name as a general Ceph option.
    private static let commandArguments = ["--key=", "--fsid=", "--host="]
}

extension MonstoreTool {
    static var commandNames: [String] {
        configuration.groupedSubcommands.flatMap(\.subcommands).map { $0._commandName }
    }
}
