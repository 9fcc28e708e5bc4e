import CephTypes
import NIOCore

/// The question that a plan answers: commands to run, in order, and then hardware that fails.
package struct PlanRequest: Sendable {
    /// A CRUSH bucket or an OSD whose OSDs all stop.
    package struct Failure: Sendable, Equatable {
        let type: String
        let name: String
    }

    package private(set) var commands: [PlannedCommand] = []
    package private(set) var failures: [Failure] = []
    package private(set) var format = PlanFormat.text

    /// The help on the options and exit statuses, which both programs share.
    package static let help = """
        Options, before or after the command:
          --file FILE          plan the commands in FILE, one per line; - is stdin
          --fail TYPE NAME     then fail an OSD or a CRUSH bucket, such as 'host h3'
          -i, --in-file FILE   the command's input data
          -f, --format FORMAT  json, json-pretty, xml or xml-pretty
          --html               print a page with the fill of each host before and after

        Exit status: 0 no risk, 2 risk, 3 refused.
        """

    package init(commands: [PlannedCommand]) { self.commands = commands }

    /// Parses the arguments of `plan`, and reads the files that they name.
    package init(arguments: [String]) throws(PlanError) {
        var options = OptionReader(arguments)
        var (files, input): ([String], ByteBuffer?) = ([], nil)
        let names: Set = ["--file", "--fail", "--html", "-f", "--format", "-i", "--in-file"]
        while let option = options.next(among: names) {
            switch option {
            case "--file": files.append(try options.value(of: option))
            case "--fail": failures.append(try Self.failure(&options))
            case "--html": try choose(.html)
            case "-f", "--format": try choose(PlanFormat(named: options.value(of: option)))
            default: input = ByteBuffer(bytes: try PlannedCommand.contents(of: options.value(of: option)))
            }
        }
        let words = PlanScript.withoutProgram(options.words)
        guard words.isEmpty || files.isEmpty else {
            throw PlanError(usage: "expected either a command or --file, not both")
        }
        guard input == nil || !words.isEmpty else { throw PlanError(usage: "--in-file requires a command") }
        if !words.isEmpty { commands = [PlannedCommand(words, input: input ?? ByteBuffer())] }
        for file in files { commands += try Self.commands(inFile: file) }
        guard !commands.isEmpty || !failures.isEmpty else {
            throw PlanError(usage: "nothing to plan: give a command such as 'osd out 3', --file or --fail")
        }
    }

    private mutating func choose(_ new: PlanFormat) throws(PlanError) {
        guard format == .text || new == .text || (format == .html) == (new == .html) else {
            throw PlanError(usage: "--html cannot be combined with --format")
        }
        if new != .text || format != .html { format = new }
    }

    private static func failure(_ options: inout OptionReader) throws(PlanError) -> Failure {
        let expected = "a type and a name, as in '--fail host h3'"
        let type = try options.value(of: "--fail", expecting: expected)
        if type.hasPrefix("osd.") { return Failure(type: "osd", name: type) }
        return Failure(type: type, name: try options.value(of: "--fail", expecting: expected))
    }

    private static func commands(inFile path: String) throws(PlanError) -> [PlannedCommand] {
        let (bytes, commands): ([UInt8], [PlannedCommand])
        bytes = try PlannedCommand.contents(of: path)
        do {
            commands = try PlanScript.commands(in: bytes)
        } catch {
            throw PlanError(usage: "\(path): \(error)")
        }
        guard !commands.isEmpty else { throw PlanError(usage: "\(path) has no commands") }
        return commands
    }
}

/// The format of a plan's report.
package enum PlanFormat: Sendable, Equatable {
    case text
    case structured(CephFormatter.Style)
    case html

    fileprivate init(named name: String) throws(PlanError) {
        guard name == "plain" || CephFormatter.Style(rawValue: name) != nil else {
            throw PlanError(
                usage: "invalid --format '\(name)': expected plain, json, json-pretty, xml or xml-pretty")
        }
        self = CephFormatter.Style(rawValue: name).map(Self.structured) ?? .text
    }
}
