import CephEncoding
import CephTypes
import NIOCore

/// How an answer is wanted.
struct AnswerForm: Sendable {
    /// nil for plain text
    var style: CephFormatter.Style?
    /// The release in whose form it is.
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

/// Answers that follow from one version of a service alone. In a large cluster they have megabytes: they are written beside
/// the monitor's thread, from a copy of the state, and kept until there is another version.
final class Documents {
    typealias Writer = @Sendable () -> CommandReply

    private struct Question: Hashable {
        let arguments: CommandArguments
        let level: CephRelease
        let service: String
        let version: UInt64
    }

    /// As many as different people and modules ask for again and again.
    private static let most = 8

    private var answers: [Question: CommandReply] = [:]
    /// Who waits for an answer that is being written.
    private var waiting: [Question: [CommandCall]] = [:]

    func answer(
        _ call: CommandCall, from service: any PaxosService, _ writer: () throws -> Writer
    ) throws -> RequestOutcome {
        guard service.isLarge else { return .reply(try writer()()) }
        let question = Question(
            arguments: call.arguments, level: call.level, service: service.name,
            version: service.lastCommitted)
        if let answer = answers[question] { return .reply(answer) }
        // Each holds a whole map until it is written.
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

    /// There is another version.
    func forget(_ service: any PaxosService) {
        guard !answers.isEmpty else { return }
        answers = answers.filter { $0.key.service != service.name }
    }
}

extension Command {
    /// A command that reads a service's state and may have a long answer.
    /// - Parameter body: finds what is to be shown; what it returns writes it, on any thread.
    static func document<S: PaxosService>(
        _ words: String, _ body: @escaping @Sendable (S, CommandCall) throws -> Documents.Writer
    ) -> Command {
        .reading(words) { (service: S, call) in
            try call.monitor.documents.answer(call, from: service) { try body(service, call) }
        }
    }
}
