import CephCluster
import CephEncoding
import ClusterArchive
import MonitorStore
import NIOConcurrencyHelpers
import NIOCore
import NIOHTTP1
import NIOPosix
import StatusPage
import WebPort

/// The timeline page, metrics and alerts of `monctl follow`. They run on their own threads, and never block
/// the follower.
package final class ArchiveWatch: Sendable {
    package struct Settings: Sendable {
        package var archive: ArchiveLocation
        package var address: WebAddress?
        /// Whether other hosts may see the page too.
        package var isPublic = false
        package var webhook: Webhook?

        package init(archive: ArchiveLocation) { self.archive = archive }
    }

    /// The size of the queue for the alert thread. Commits beyond it are dropped, and their result is read
    /// from the archive.
    private static let maxQueuedBytes = 32 << 20

    private let settings: Settings
    private let log: @Sendable (String) -> Void
    private let group = MultiThreadedEventLoopGroup(numberOfThreads: 5)
    private let web: any EventLoop
    private let watching: any EventLoop
    private let sending: any EventLoop
    private let follower = FollowerStatus()
    private let pages: ArchivePages
    private let alerts = NIOLockedValueBox(AlertState())
    private let evaluator: NIOLoopBoundBox<AlertEvaluator>
    private let waiting = NIOLockedValueBox(0)
    private let server = NIOLockedValueBox<WebServer?>(nil)

    /// - Parameter log: prints a message for the operator.
    package init(_ settings: Settings, log: @escaping @Sendable (String) -> Void) {
        (self.settings, self.log) = (settings, log)
        (web, watching, sending) = (group.next(), group.next(), group.next())
        let pages = ArchivePages(
            settings.archive, live: follower, rendering: group.next(), reading: group.next(), log: log)
        self.pages = pages
        let evaluator = AlertEvaluator(
            settings.archive, pages.timeline, alerts, hasWebhook: settings.webhook != nil, log: log,
            onSkippedCommits: { pages.readTimeline() })
        self.evaluator = .makeBoxSendingValue(evaluator, eventLoop: watching)
    }

    /// - Returns: the port of the web server; nil without an address.
    package func start() async throws -> Int? {
        let missed = try settings.archive.open().gaps().reduce(0) { $0 + $1.versions }
        follower.change { ($0.missed, $0.lastReply) = (missed, .now()) }
        watching.execute { [evaluator] in evaluator.value.catchUp() }
        _ = watching.scheduleRepeatedTask(initialDelay: .seconds(5), delay: .seconds(5)) {
            [evaluator, follower] _ in
            evaluator.value.evaluateFollower(
                outage: follower.outage, writeFailure: follower.current.writeFailure)
        }
        if let webhook = settings.webhook { sendNext(to: webhook, after: .seconds(1), failures: 0) }
        guard let address = settings.address else { return nil }
        let audience = WebAudience(at: address, isPublic: settings.isPublic)
        let server = try await WebServer.open(address, on: web, timeout: ArchivePages.timeout) { [self] in
            respond(to: $0, audience)
        }.get()
        self.server.withLockedValue { $0 = server }
        return server.port
    }

    package func stop() async {
        try? await server.withLockedValue { $0 }?.close()
        try? await group.shutdownGracefully()
    }

    // MARK: Updates from the follower

    /// Reports a monitor's reply, with all commits since the previous reply.
    package func received(_ commits: [Commit]) {
        follower.received(commits)
        guard !commits.isEmpty else { return }
        pages.timeline.withLockedValue { for commit in commits { $0.observed.add(commitAt: commit.time) } }
        let size = commits.reduce(0) { $0 + Int(clamping: $1.transaction.byteCount) }
        let isQueued = waiting.withLockedValue { waiting in
            guard waiting < Self.maxQueuedBytes else { return false }
            waiting += size
            return true
        }
        // This task must not capture the commits, which would keep them in memory.
        guard isQueued else { return watching.execute { [evaluator] in evaluator.value.catchUp() } }
        watching.execute { [evaluator, waiting] in
            evaluator.value.evaluate(commits)
            waiting.withLockedValue { $0 -= size }
        }
    }

    /// - Parameter reason: why the archive cannot be written; nil once it can be written again.
    package func writeFailed(_ reason: String?) {
        // A write implies that a monitor has replied.
        follower.change { ($0.writeFailure, $0.lastReply) = (reason, .now()) }
    }

    /// Reports a new full copy in the archive.
    /// - Parameter missed: the number of commits that the monitors trimmed before they were fetched.
    package func copied(_ version: UInt64, at time: UTime, missed: UInt64) {
        follower.change {
            ($0.lastReply, $0.version, $0.time) = (.now(), version, time)
            $0.missed += missed
        }
        watching.execute { [evaluator] in evaluator.value.catchUp() }
        pages.readTimeline()
    }

    // MARK: HTTP requests

    private func respond(to request: WebRequest, _ audience: WebAudience) -> EventLoopFuture<WebResponse> {
        switch request.path {
        case "/metrics":
            let text = FollowMetrics.text(
                follower.current, hasRecentReply: follower.hasRecentReply,
                alerts: alerts.withLockedValue { $0 },
                health: follower.outage == nil
                    ? pages.timeline.withLockedValue { $0.status(at: .infinity) } : nil,
                size: Archive.size(of: settings.archive.path), showsSubjects: audience.includes(request))
            return web.makeSucceededFuture(WebResponse(text))
        case "/healthz": return web.makeSucceededFuture(WebResponse("ok\n"))
        case "/readyz":
            let isCurrent = follower.hasRecentReply && follower.current.writeFailure == nil
            return web.makeSucceededFuture(
                isCurrent
                    ? WebResponse("ok\n")
                    : WebResponse("the archive is not current; see the log\n", status: .serviceUnavailable))
        default:
            guard audience.includes(request) else {
                return web.makeSucceededFuture(.localHostOnly)
            }
            return pages.respond(to: request)
        }
    }

    // MARK: The webhook

    private static let maxRetryDelay: Int64 = 300

    /// Sends the queued notifications in order. After a failure it retries with exponential backoff. A notification that
    /// the webhook rejects is retried on its own, so that it does not hold up the others.
    private func sendNext(to webhook: Webhook, after pause: TimeAmount, failures: Int) {
        sending.scheduleTask(in: pause) { [self] in
            var failures = failures
            while let notice = alerts.withLockedValue({ $0.next(at: UTime.now.inSeconds) }) {
                do {
                    try webhook.post(notice.message(of: alerts.withLockedValue { $0.cluster }))
                    alerts.withLockedValue { $0.sent(notice) }
                    if failures > 0 { log("the webhook accepts alerts again") }
                    failures = 0
                } catch let error as WebhookError where error.isRejection {
                    if notice.rejections == nil {
                        log(
                            "the webhook rejected the alert \(notice.alert.kind.rawValue): \(error); retrying it later"
                        )
                    }
                    alerts.withLockedValue { $0.rejected(notice, at: UTime.now.inSeconds) }
                } catch {
                    if failures == 0 { log("cannot deliver an alert to the webhook: \(error); retrying") }
                    failures += 1
                    break
                }
            }
            let pause = failures == 0 ? 1 : min(Self.maxRetryDelay, 5 << Int64(min(failures - 1, 6)))
            sendNext(to: webhook, after: .seconds(pause), failures: failures)
        }
    }
}
