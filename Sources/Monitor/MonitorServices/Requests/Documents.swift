import CephCommands
import CephCommon
import CephEncoding
import NIOCore

/// The output format of a reply.
package struct ReplyFormat: Sendable {
    /// The requested style; nil for plain text.
    var style: CephFormatter.Style?
    /// The release whose output format the reply uses.
    var level: CephRelease

    package init(style: CephFormatter.Style?, level: CephRelease) {
        (self.style, self.level) = (style, level)
    }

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
package final class Documents {
    typealias Writer = @Sendable () -> CommandReply

    private struct Query: Hashable {
        let arguments: CommandArguments
        let level: CephRelease
        let service: String
        let version: UInt64
    }

    /// The limit on cached replies and on concurrent renderings; enough for the queries that are usually
    /// polled.
    private static let limit = 8

    private var replies: [Query: CommandReply] = [:]
    /// The calls that wait for each reply that is being rendered.
    private var waiting: [Query: [CommandCall]] = [:]

    package init() {}

    func reply(
        _ call: CommandCall, from service: any PaxosService, _ writer: () throws -> Writer
    ) throws -> RequestOutcome {
        let query = Query(
            arguments: call.arguments, level: call.release, service: service.name,
            version: service.lastCommitted)
        if let reply = replies[query] { return .reply(reply) }
        // Each background rendering holds a whole map in memory, so beyond the limit render synchronously.
        guard waiting.count < Self.limit || waiting[query] != nil else { return .reply(try writer()()) }
        guard waiting[query] == nil else {
            waiting[query]?.append(call)
            return .later
        }
        let writer = try writer()
        waiting[query] = [call]
        let context = call.context
        context.environment.compute(writer) { reply in
            guard context.state != .shutdown else { return }
            context.turn { self.finish(query, reply, service) }
        }
        return .later
    }

    private func finish(_ query: Query, _ reply: CommandReply, _ service: any PaxosService) {
        for call in waiting.removeValue(forKey: query) ?? [] { call.reply(reply) }
        guard query.version == service.lastCommitted else { return }
        if replies.count >= Self.limit { replies = [:] }
        replies[query] = reply
    }

    /// Drops the cached replies of a service that has committed a new version.
    package func forget(_ service: any PaxosService) {
        guard !replies.isEmpty else { return }
        replies = replies.filter { $0.key.service != service.name }
    }
}

extension Command {
    /// A command that reads a service's state and may have a long reply.
    /// - Parameter body: selects the data, and returns a closure that renders it on any thread.
    static func document<S: PaxosService>(
        _ words: String, _ body: @escaping @Sendable (S, CommandCall) throws -> Documents.Writer
    ) -> Command {
        .reading(words) { (service: S, call) in
            try call.context.documents.reply(call, from: service) { try body(service, call) }
        }
    }
}
