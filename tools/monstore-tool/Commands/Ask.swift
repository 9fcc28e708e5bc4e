import ArgumentParser
import CephEncoding
import CephTypes
import FoundationEssentials
import Glibc
import Monitor
import MonitorStore
import NIOCore
import StoreAnalysis
import SystemSupport

/// `ask`
struct Ask: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Answers a monitor's command from the store, with no monitor running.",
        discussion: """
            Any command that only reads: status, health detail, osd tree, osd dump, auth ls, config dump, … \
            The answer is what the monitor of this store would have given if it had been asked now: ages and \
            times since are counted from the present, or from --now.

            Options, before or after the words:
              -f, --format FORMAT     json, json-pretty, xml, xml-pretty
              --now TIME              the time from which ages are counted, or 'last': that of the newest change
              --at-paxos-version N    the answer of an earlier time, as far back as the Paxos log reaches
              -n, --name NAME         the monitor that answers, where the store's own is not the first one
            """)

    @OptionGroup var store: StoreArgument
    @Argument(parsing: .captureForPassthrough, help: "the command, as 'ceph' takes it")
    var command: [String] = []

    func run() throws {
        var request = try AskRequest(command)
        if !request.hasTime, let time = try ArchiveMoment.time(in: store.path) {
            (request.now, request.hasTime) = (time, true)
        }
        let snapshot = try store.openForReading()
        var source = snapshot
        if let version = request.version {
            let (past, unknown) = try PastStore.make(from: snapshot, at: version)
            for key in unknown {
                Terminal.write("\(key.prefix)/\(key.key): what it was then is not in the log any more\n")
            }
            source = past
        }
        let now = request.isAboutLastChange ? StoreProfile(source).lastChange : nil
        let monitor = try Monitor.offline(
            store: source, name: request.monitorName, now: now ?? request.now)
        guard !request.words.isEmpty else { throw ValidationError("ask what? For instance: ask osd tree") }
        var arguments = try monitor.commands.match(request.words)
        guard let known = monitor.commands[arguments.prefix], !known.changesSomething else {
            throw CommandError(
                .operationNotPermitted,
                "'\(arguments.prefix)' changes the cluster; only questions can be answered from a store")
        }
        if let format = request.format { arguments["format"] = .string(format) }
        if !request.hasTime, let last = StoreProfile(source).lastChange { tellAge(last, at: request.now) }
        guard let reply = monitor.answer(arguments) else {
            throw CommandError(
                .again, "'\(arguments.prefix)' cannot be answered from this store: it has no such state yet")
        }
        try print(reply, isJSON: request.format?.hasPrefix("json") == true)
    }

    /// An answer looks like that of a running cluster, so people are told how old it is.
    private func tellAge(_ last: UTime, at now: UTime) {
        let age = Int(now.seconds) - Int(last.seconds)
        guard age > 600 else { return }
        let (count, unit) =
            age >= 172_800
            ? (age / 86400, "days") : age >= 7200 ? (age / 3600, "hours") : (age / 60, "minutes")
        Terminal.remark("the store's newest change is of \(last.toTheSecond) UTC, \(count) \(unit) ago")
    }

    /// Prints as `ceph` does: a line break before JSON, the status on standard error.
    private func print(_ reply: CommandReply, isJSON: Bool) throws {
        guard reply.code == 0 else { throw CommandError(code: reply.code, status: reply.status) }
        if !reply.status.isEmpty { Terminal.write("\(reply.status)\n") }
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
        let time = SystemClock.wall
        now = UTime(seconds: UInt32(clamping: time.seconds), nanoseconds: UInt32(time.nanoseconds))
        var rest = arguments[...]
        func value(_ option: String) throws -> String {
            guard let value = rest.popFirst() else { throw ValidationError("\(option) needs a value") }
            return value
        }
        while let word = rest.popFirst() {
            switch word {
            case "-f", "--format": format = try value(word)
            case "-n", "--name": monitorName = try value(word)
            case "--at-paxos-version":
                let text = try value(word)
                guard let number = UInt64(text) else {
                    throw ValidationError("\(word) takes a number, not \(text)")
                }
                version = number
            case "--now":
                let text = try value(word)
                hasTime = true
                isAboutLastChange = text == "last"
                if isAboutLastChange { continue }
                guard let time = TypedTime(text) else {
                    throw ValidationError(
                        "\(word) takes 'last', or a time such as 2026-11-21T08:19:39+0100 (without an offset: UTC), "
                            + "not '\(text)'")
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
