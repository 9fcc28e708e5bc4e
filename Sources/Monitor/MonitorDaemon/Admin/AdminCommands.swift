import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import Consensus
import ConsensusTypes
import Messenger
import Monitor
import MonitorServices
import NIOCore
import SystemPackage
import SystemSupport

/// The commands for this process, over its admin socket and the network (`ceph daemon`, `ceph tell mon.a`):
/// the daemon's own commands, and the monitor's commands that need no quorum.
final class AdminCommands {
    let monitor: Monitor
    let log: FileLog
    let counters: CounterCollection
    /// The messengers, by the names that ceph-mon gives them.
    var messengers: [String: Messenger] = [:]
    var backups: BackupSchedule?
    private let session: Session

    init(monitor: Monitor, log: FileLog, counters: CounterCollection) {
        self.monitor = monitor
        self.log = log
        self.counters = counters
        session = Session(connection: ConnectionID(0), name: EntityName(.client, 0))
        session.caps = .allowAll
        session.isAuthenticated = true
    }

    /// A command: its grammar, its help, and its handler.
    struct Entry: Sendable {
        typealias Body = @Sendable (AdminCommands, AdminCall) throws -> CommandReply

        let signature: CommandSignature
        let help: String
        /// The first release that has the command.
        let since: CephRelease
        let body: Body

        init(_ signature: String, _ help: String, since: CephRelease = .unknown, _ body: @escaping Body) {
            self.since = since
            self.signature = CommandSignature(signature)
            self.help = help
            self.body = body
        }
    }

    private static let entries =
        [
            Entry("help", "list this daemon's admin commands") { commands, call in
                call.formatted("help", commands.dumpHelp)
            },
            Entry("get_command_descriptions", "print the signatures of this daemon's admin commands") {
                commands, call in
                call.formatted("command_descriptions", commands.dumpDescriptions)
            },
        ] + processEntries + counterEntries + messengerEntries + optionEntries + operationEntries
        + backupEntries

    private static let entriesByPrefix = Dictionary(
        entries.map { ($0.signature.prefix, $0) }, uniquingKeysWith: { first, _ in first })

    /// Runs one line of JSON from the socket. Replies there have no error numbers: errors are sent as text.
    func run(_ text: String, _ done: @escaping (ByteBuffer) -> Void) {
        let reply: (CommandReply) -> Void = { answer in
            guard answer.code < 0 else { return done(answer.output) }
            let words = Errno(rawValue: -answer.code).description
            var text = ByteBuffer(cephText: "ERROR: (\(-answer.code)) \(words)\n\(answer.status)\n")
            text.writeImmutableBuffer(answer.output)
            done(text)
        }
        do {
            run(try CommandArguments(json: [text]), for: session, reply)
        } catch let error as CommandError {
            reply(CommandReply(code: error.code, status: error.status))
        } catch {
            reply(CommandReply(code: -ErrorNumber.invalid.rawValue, status: "\(error)"))
        }
    }

    /// Runs one command, and writes its output to a file if the command names one.
    func run(_ arguments: CommandArguments, for session: Session, _ done: @escaping (CommandReply) -> Void) {
        guard case .string(let path)? = arguments["output-file"], !path.isEmpty else {
            return answer(arguments, for: session, done)
        }
        do {
            let file = try OutputFile(path, for: arguments, options: monitor.options)
            answer(arguments, for: session) { done(file.write($0)) }
        } catch {
            done(CommandReply(catching: { throw error }))
        }
    }

    private func answer(
        _ arguments: CommandArguments, for session: Session, _ answered: @escaping (CommandReply) -> Void
    ) {
        monitor.auditTell(arguments, .dispatch)
        let done: (CommandReply) -> Void = { [monitor] in
            monitor.auditTell(arguments, $0.code < 0 ? .aborted : .finished)
            answered($0)
        }
        if let entry = Self.entriesByPrefix[arguments.prefix], entry.since <= monitor.release {
            return done(CommandReply(catching: { try entry.body(self, AdminCall(arguments: arguments)) }))
        }
        guard monitor.commands[arguments.prefix]?.isTellOnly ?? false else {
            let status = "unknown command prefix \(arguments.prefix)"
            return done(CommandReply(code: -ErrorNumber.invalid.rawValue, status: status))
        }
        var arguments = arguments
        if arguments["format"] == nil { arguments["format"] = .string("json-pretty") }
        monitor.execute(arguments, session: session, done: done)
    }

    // MARK: The list of commands

    /// All commands, sorted by prefix.
    private var known: [(prefix: String, signature: CommandSignature, help: String)] {
        let ofMonitor = monitor.commands.commands.filter {
            $0.isTellOnly && Self.entriesByPrefix[$0.prefix] == nil
        }
        let all =
            Self.entries.filter { $0.since <= monitor.release }.map {
                ($0.signature.prefix, $0.signature, $0.help)
            }
            + ofMonitor.map { ($0.prefix, $0.signature, $0.description.help) }
        return all.sorted { $0.0 < $1.0 }
    }

    private func dumpHelp(to formatter: inout CephFormatter) {
        for one in known where !one.help.isEmpty { formatter.string(one.prefix, one.help) }
    }

    private func dumpDescriptions(to formatter: inout CephFormatter) {
        for (number, one) in known.enumerated() {
            formatter.object(CommandRegistry.descriptionName(number)) {
                one.signature.dump(to: &$0)
                $0.string("help", one.help)
            }
        }
    }
}

/// One invocation of an admin command.
struct AdminCall {
    let arguments: CommandArguments

    /// Builds a reply with one object in the requested format, by default indented JSON.
    func formatted(_ name: String, _ body: (inout CephFormatter) throws -> Void) rethrows -> CommandReply {
        var formatter = self.formatter
        try formatter.object(name) { try body(&$0) }
        return CommandReply(output: formatter.output)
    }

    /// Builds a reply like ``formatted(_:_:)``, with a list instead of an object.
    func list(_ name: String, _ body: (inout CephFormatter) throws -> Void) rethrows -> CommandReply {
        var formatter = self.formatter
        try formatter.array(name) { try body(&$0) }
        return CommandReply(output: formatter.output)
    }

    private var formatter: CephFormatter {
        guard case .string(let name)? = arguments["format"], let style = CephFormatter.Style(rawValue: name)
        else {
            return CephFormatter(.jsonPretty)
        }
        return CephFormatter(style)
    }
}
