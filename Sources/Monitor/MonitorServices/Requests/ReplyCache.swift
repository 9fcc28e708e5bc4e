import CephCommands
import CephEncoding
import NIOCore

/// A cache of replies that depend only on one version of a service. In a large cluster they are megabytes
/// long, so they are rendered off the monitor's thread from a copy of the state, and kept until the next
/// version.
final class ReplyCache {
    typealias Writer = @Sendable () -> CommandReply

    private struct Query: Hashable {
        let arguments: CommandArguments
        let release: CephRelease
        let version: UInt64
    }

    /// The limit on cached replies and on concurrent renderings; enough for the queries that are usually
    /// polled.
    private static let limit = 8

    private var replies: [Query: CommandReply] = [:]
    /// The calls that wait for each reply that is being rendered.
    private var waiting: [Query: [CommandCall]] = [:]

    func reply(
        _ call: CommandCall, from service: any PaxosService, _ writer: () throws -> Writer
    ) throws -> RequestOutcome {
        let query = Query(
            arguments: call.arguments, release: call.release,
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
        call.context.scheduler.compute(writer) { self.finish(query, $0, service) }
        return .later
    }

    private func finish(_ query: Query, _ reply: CommandReply, _ service: any PaxosService) {
        for call in waiting.removeValue(forKey: query) ?? [] { call.reply(reply) }
        guard query.version == service.lastCommitted else { return }
        if replies.count >= Self.limit { replies = [:] }
        replies[query] = reply
    }

    /// Drops the cached replies after a new version.
    func forget() { replies = [:] }
}
