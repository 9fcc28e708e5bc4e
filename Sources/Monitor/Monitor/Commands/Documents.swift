import CephEncoding
import CephTypes
import NIOCore

/// The output format of a reply.
struct AnswerForm: Sendable {
    /// The requested style; nil for plain text.
    var style: CephFormatter.Style?
    /// The release whose output format the reply uses.
    var level: CephRelease

    /// Output in the requested format, or in `fallback` where that is plain text.
    func formatted(
        _ fallback: CephFormatter.Style, _ body: (inout CephFormatter) throws -> Void
    ) rethrows -> CommandReply {
        var formatter = CephFormatter(style ?? fallback, level: level)
        try body(&formatter)
        return CommandReply(output: formatter.output)
    }

    /// Output in the requested format, or the plain text.
    func reply(
        plain: @autoclosure () throws -> String, _ body: (inout CephFormatter) throws -> Void
    ) rethrows -> CommandReply {
        guard let style else { return CommandReply(text: try plain()) }
        return try formatted(style, body)
    }
}

/// A cache of replies that depend only on one version of a service. In a large cluster they are megabytes
/// long, so they are rendered off the monitor's thread from a copy of the state, and kept until the next
/// version.
final class Documents {
    typealias Writer = @Sendable () -> CommandReply

    private struct Question: Hashable {
        let arguments: CommandArguments
        let level: CephRelease
        let service: String
        let version: UInt64
    }

    /// The limit on cached replies and on concurrent renderings; enough for the queries that are usually
    /// polled.
    private static let most = 8

    private var answers: [Question: CommandReply] = [:]
    /// The calls that wait for each reply that is being rendered.
    private var waiting: [Question: [CommandCall]] = [:]

    func answer(
        _ call: CommandCall, from service: any PaxosService, _ writer: () throws -> Writer
    ) throws -> RequestOutcome {
        guard service.isLarge else { return .reply(try writer()()) }
        let question = Question(
            arguments: call.arguments, level: call.level, service: service.name,
            version: service.lastCommitted)
        if let answer = answers[question] { return .reply(answer) }
        // Each background rendering holds a whole map in memory, so beyond the limit render synchronously.
        guard waiting.count < Self.most || waiting[question] != nil else { return .reply(try writer()()) }
        guard waiting[question] == nil else {
            waiting[question]?.append(call)
            return .later
        }
        let writer = try writer()
        waiting[question] = [call]
        let monitor = call.monitor
        monitor.environment.compute(writer) { answer in
            guard monitor.state != .shutdown else { return }
            monitor.turn { self.finish(question, answer, service) }
        }
        return .later
    }

    private func finish(_ question: Question, _ answer: CommandReply, _ service: any PaxosService) {
        for call in waiting.removeValue(forKey: question) ?? [] { call.reply(answer) }
        guard question.version == service.lastCommitted else { return }
        if answers.count >= Self.most { answers = [:] }
        answers[question] = answer
    }

    /// Drops the cached replies of a service that has committed a new version.
    func forget(_ service: any PaxosService) {
        guard !answers.isEmpty else { return }
        answers = answers.filter { $0.key.service != service.name }
    }
}

extension Command {
    /// A command that reads a service's state and may have a long reply.
    /// - Parameter body: selects the data, and returns a closure that renders it on any thread.
    static func document<S: PaxosService>(
        _ words: String, _ body: @escaping @Sendable (S, CommandCall) throws -> Documents.Writer
    ) -> Command {
        .reading(words) { (service: S, call) in
            try call.monitor.documents.answer(call, from: service) { try body(service, call) }
        }
    }
}
