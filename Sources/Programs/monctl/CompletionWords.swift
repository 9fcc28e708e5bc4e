import ArgumentParser
import CephCluster
import CephCommands
import CephCommon
import CephEncoding

/// The completions for the last word of a command line. The scripts of ``Completion`` get them with `monctl complete WORDS…`.
struct CompletionWords {
    private static let formats = ["plain", "json", "json-pretty", "xml", "xml-pretty"]

    private let before: [String]
    private let partial: String
    private let monitorCommands = CommandLineMatcher(CommandTable.all[.newest])
    private let subcommands = Monctl.configuration.subcommands.filter { $0.configuration.shouldDisplay }

    /// - Parameter words: the words after the program name. The last one is incomplete.
    init(_ words: [String]) {
        before = Array(words.dropLast())
        partial = words.last ?? ""
    }

    var candidates: [String] { Set(possible.filter { $0.hasPrefix(partial) }).sorted() }

    private var possible: [String] {
        if ["-f", "--format"].contains(before.last) { return Self.formats }
        // Sorting fails if the last word is the value of an option.
        guard let words = try? OptionOrder.sorted(before, after: nil).words else { return [] }
        let subcommand = subcommands.first { $0._commandName == words.first }
        let command = Array(words.dropFirst(subcommand == nil ? 0 : 1))
        let takesCommand = subcommand == nil || subcommand == Plan.self || subcommand == Help.self
        if partial.hasPrefix("-") {
            let helps = [Monctl.self, subcommand].compactMap { $0?.helpMessage(columns: 200) }
            return helps.flatMap(ShellCompletion.options(inHelp:))
                + (takesCommand ? monitorCommands.flags(after: command) : [])
        }
        if subcommand == Completion.self, command.isEmpty { return ShellCompletion.allCases.map(\.rawValue) }
        guard takesCommand else { return [] }
        let own = words.isEmpty || words == ["help"] ? subcommands.map { $0._commandName } : []
        return own + monitorCommands.nextWords(after: command)
    }
}
