import ArgumentParser
import CephCluster
import CephCommands
import CephEncoding
import Consensus
import FoundationEssentials
import Monitor
import MonitorServices
import MonitorStore
import NIOCore
import StoreContents
import StoreHistory
import SystemSupport

/// `ask`
struct Ask: StoreCommand {
    static let configuration = CommandConfiguration(
        commandName: "ask", abstract: "Runs a read-only 'ceph' command against the store, without a monitor.",
        discussion: """
            Examples: status, health detail, osd tree, osd dump, auth ls, config dump. The output is what this store's \
            monitor would reply now. Ages are computed from the present, or from --now.

            Options, before or after the command:
              -f, --format FORMAT    json, json-pretty, xml or xml-pretty
              --now TIME             compute ages from TIME; 'last' is the newest change
              --at-paxos-version N   use the state at an earlier commit in the Paxos log
              -n, --name NAME        reply as this monitor (default: the first one)
            """)

    @OptionGroup var operand: StoreOrBackup
    @Argument(parsing: .captureForPassthrough, help: "the command, as for 'ceph'")
    var command: [String] = []

    func run() throws {
        var request = try AskRequest(command)
        if !request.hasTime, let time = try settings.archives.time(in: store.path) {
            (request.now, request.hasTime) = (time, true)
        }
        let (snapshot, unobserved) = try store.openWithUnobservedTime()
        var source = snapshot
        if let version = request.version {
            let (past, unknown) = try PastStore.make(from: snapshot, at: version)
            for key in unknown {
                Terminal.note("\(key.prefix)/\(key.key): the Paxos log has no value for that version")
            }
            source = past
        }
        let now = request.isAboutLastChange ? StoreProfile(source).lastChange : nil
        let monitor = try Monitor.offline(
            store: source, name: request.monitorName, now: now ?? request.now)
        guard !request.words.isEmpty else { throw ValidationError("missing command, as in 'ask osd tree'") }
        var arguments = try monitor.commands.match(request.words)
        guard let known = monitor.commands[arguments.prefix], !known.changesSomething else {
            throw CommandError(
                .operationNotPermitted,
                "'\(arguments.prefix)' changes the cluster; only read-only commands can run against a store")
        }
        if let format = request.format { arguments["format"] = .string(format) }
        if !request.hasTime, let last = StoreProfile(source).lastChange { printAge(last, at: request.now) }
        guard var reply = monitor.answer(arguments) else {
            throw CommandError(
                .again, "cannot run '\(arguments.prefix)': the store does not have the required state yet")
        }
        let unknown = monitor.unknownParts(of: arguments.prefix)
        if !unknown.isEmpty {
            Terminal.note("unknown without a running monitor: \(unknown.joined(separator: "; "))")
        }
        if let mark = UnobservedReply(unobserved, command: arguments.prefix) {
            Terminal.note(mark.warning)
            reply.output = mark.marked(json: reply.output)
        }
        try show(reply, isJSON: request.format?.hasPrefix("json") == true)
    }

    /// Prints the age of the store, because the output looks like a running cluster's.
    private func printAge(_ last: UTime, at now: UTime) {
        let age = Int(now.seconds) - Int(last.seconds)
        guard age > 600 else { return }
        let (count, unit) =
            age >= 172_800
            ? (age / 86400, "days") : age >= 7200 ? (age / 3600, "hours") : (age / 60, "minutes")
        Terminal.hint("the store's newest change was at \(last.toTheSecond) UTC, \(count) \(unit) ago")
    }

    /// Prints as `ceph` does: a line break before JSON, the status on standard error.
    private func show(_ reply: CommandReply, isJSON: Bool) throws {
        guard reply.code == 0 else { throw CommandError(code: reply.code, status: reply.status) }
        if !reply.status.isEmpty { Terminal.note(reply.status) }
        var output = Output()
        if isJSON && reply.output.readableBytes > 0 { try output.write("\n") }
        try output.write(reply.output.readableBytesView)
        try output.finish()
    }
}

/// `[-f FORMAT] [--at-paxos-version N] [--now TIME] WORDS…`: options may come before or after the words.
struct AskRequest {
    var words: [String] = []
    var format: String?
    var version: UInt64?
    var monitorName: String?
    var now: UTime
    /// Whether `--now` was given.
    var hasTime = false
    /// `--now last`
    var isAboutLastChange = false

    init(_ arguments: [String]) throws {
        now = .now
        var rest = arguments[...]
        func value(_ option: String) throws -> String {
            guard let value = rest.popFirst() else { throw ValidationError("\(option) requires a value") }
            return value
        }
        while let word = rest.popFirst() {
            switch word {
            case "-f", "--format": format = try value(word)
            case "-n", "--name": monitorName = try value(word)
            case "--at-paxos-version":
                let text = try value(word)
                guard let number = UInt64(text) else {
                    throw ValidationError("invalid \(word) '\(text)': expected a number")
                }
                version = number
            case "--now":
                let text = try value(word)
                hasTime = true
                isAboutLastChange = text == "last"
                if isAboutLastChange { continue }
                guard let time = TypedTime(text) else {
                    throw ValidationError(
                        "invalid \(word) '\(text)': expected 'last', or a time such as 2026-11-21T08:19:39+0100 "
                            + "(UTC without an offset)")
                }
                now = time.start
            case "-h", "--help": throw CleanExit.helpRequest(Ask.self)
            default:
                if word.hasPrefix("--format=") {
                    format = String(word.dropFirst(9))
                } else {
                    words.append(word)
                }
            }
        }
        if words.first == "-s" { words[0] = "status" }
        if format == "plain" { format = nil }
    }
}
