import CephEncoding
import CephTypes
import ClusterArchive
import MonitorStore
import NIOConcurrencyHelpers
import NIOCore
import NIOPosix
import StatusPage
import WebPort

/// What `monctl follow` does beside following: a page of the cluster at any moment, metrics and alerts. All of it happens on
/// threads of its own, and nothing of it can hold up the follower.
package final class ArchiveWatch: Sendable {
    package struct Settings: Sendable {
        package var archive: ArchivePlace
        package var address: WebAddress?
        /// Whether other hosts may see the page too.
        package var isPublic = false
        package var webhook: Webhook?

        package init(archive: ArchivePlace) { self.archive = archive }
    }

    /// Bytes of commits that may wait for the alerts' thread. More are read from the archive.
    private static let mostWaiting = 64 << 20

    private let settings: Settings
    private let say: @Sendable (String) -> Void
    private let group = MultiThreadedEventLoopGroup(numberOfThreads: 5)
    private let web: any EventLoop
    private let watching: any EventLoop
    private let sending: any EventLoop
    private let pulse = Pulse()
    private let pages: ArchivePages
    private let book = NIOLockedValueBox(AlertBook())
    private let desk: NIOLoopBoundBox<AlertDesk>
    private let waiting = NIOLockedValueBox(0)
    private let server = NIOLockedValueBox<WebServer?>(nil)

    /// - Parameter say: writes a line for the operator.
    package init(_ settings: Settings, say: @escaping @Sendable (String) -> Void) {
        (self.settings, self.say) = (settings, say)
        (web, watching, sending) = (group.next(), group.next(), group.next())
        let pages = ArchivePages(
            settings.archive, live: pulse, drawing: group.next(), reading: group.next(), say: say)
        self.pages = pages
        let desk = AlertDesk(
            settings.archive, pages.line, book, isWanted: settings.webhook != nil, say: say,
            onLoss: { pages.readLine() })
        self.desk = .makeBoxSendingValue(desk, eventLoop: watching)
    }

    /// - Returns: the port of the page.
    package func start() async throws -> Int? {
        let missed = try settings.archive.open().gaps().reduce(0) { $0 + $1.versions }
        pulse.change { ($0.missed, $0.heard) = (missed, .now()) }
        watching.execute { [desk] in desk.value.catchUp() }
        _ = watching.scheduleRepeatedTask(initialDelay: .seconds(5), delay: .seconds(5)) { [desk, pulse] _ in
            desk.value.look(pulse.trouble, writeFailure: pulse.current.writeFailure)
        }
        if let webhook = settings.webhook { sendNext(to: webhook, after: .seconds(1), failures: 0) }
        guard let address = settings.address else { return nil }
        let audience = WebAudience(at: address, isPublic: settings.isPublic)
        let server = try await WebServer.open(address, on: web, longest: ArchivePages.longest) { [self] in
            answer($0, audience)
        }.get()
        self.server.withLockedValue { $0 = server }
        return server.port
    }

    package func stop() async {
        try? await server.withLockedValue { $0 }?.close()
        try? await group.shutdownGracefully()
    }

    // MARK: What the follower tells

    /// A monitor has answered, with all that was committed since it did so last.
    package func heard(_ commits: [Commit]) {
        pulse.heard(commits)
        guard !commits.isEmpty else { return }
        let size = commits.reduce(0) { $0 + Int(clamping: $1.transaction.byteCount) }
        let isTooMuch = waiting.withLockedValue { waiting in
            waiting += size
            return waiting > Self.mostWaiting
        }
        watching.execute { [desk, waiting] in
            if !isTooMuch { desk.value.take(commits) }
            waiting.withLockedValue { $0 -= size }
        }
    }

    /// - Parameter reason: why the archive cannot be written; nil once it can be written again.
    package func writeFailed(_ reason: String?) {
        // The follower only writes what a monitor has sent.
        pulse.change { ($0.writeFailure, $0.heard) = (reason, .now()) }
    }

    /// The archive has a new copy of the whole store.
    /// - Parameter missed: commits that no monitor had any more.
    package func copied(_ version: UInt64, at time: UTime, missed: UInt64) {
        pulse.change {
            ($0.heard, $0.version, $0.time) = (.now(), version, time)
            $0.missed += missed
        }
        watching.execute { [desk] in desk.value.catchUp() }
        pages.readLine()
    }

    // MARK: Answers

    private func answer(_ question: WebQuestion, _ audience: WebAudience) -> EventLoopFuture<WebAnswer> {
        switch question.path {
        case "/metrics":
            let text = FollowMetrics.text(
                pulse.current, isAnswered: pulse.isAnswered, book: book.withLockedValue { $0 },
                health: pages.line.withLockedValue { $0.status(at: .infinity) },
                size: Archive.size(of: settings.archive.path))
            return web.makeSucceededFuture(WebAnswer(text))
        case "/healthz": return web.makeSucceededFuture(WebAnswer("ok\n"))
        default:
            guard audience.includes(question) else {
                return web.makeSucceededFuture(.forThisHostAlone)
            }
            return pages.answer(question)
        }
    }

    // MARK: The webhook

    private static let longestPause: Int64 = 300

    /// Sends what waits, one after the other. What can't be sent stays, and is tried again after a longer and longer while.
    private func sendNext(to webhook: Webhook, after pause: TimeAmount, failures: Int) {
        sending.scheduleTask(in: pause) { [self] in
            var failures = failures
            while let notice = book.withLockedValue({ $0.next(at: UTime.now.seconds1970) }) {
                do {
                    try webhook.post(notice.message(of: book.withLockedValue { $0.cluster }))
                    book.withLockedValue { $0.sent(notice) }
                    if failures > 0 { say("the webhook takes alerts again") }
                    failures = 0
                } catch {
                    if failures == 0 { say("webhook: \(error); what it missed is sent later") }
                    failures += 1
                    break
                }
            }
            let pause = failures == 0 ? 1 : min(Self.longestPause, 5 << Int64(min(failures - 1, 6)))
            sendNext(to: webhook, after: .seconds(pause), failures: failures)
        }
    }
}
