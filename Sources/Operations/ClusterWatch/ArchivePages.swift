import CephCluster
import CephEncoding
import ClusterArchive
import MonitorStore
import NIOConcurrencyHelpers
import NIOCore
import NIOHTTP1
import StatusPage
import WebPort

/// Serves an archive's pages: `/`, `/page.json?at=SECONDS` (the cluster at a time) and
/// `/line.json?from=SECONDS&to=SECONDS` (the timeline).
final class ArchivePages: Sendable {
    /// The connection timeout. Rendering a state of a large cluster can take seconds.
    static let timeout = TimeAmount.seconds(30)

    private let location: ArchiveLocation
    private let live: FollowerStatus?
    let timeline: NIOLockedValueBox<Timeline>
    /// The thread that renders states. `reading` is the thread that reads the history.
    private let rendering: any EventLoop
    private let reading: any EventLoop
    private let pages: NIOLoopBoundBox<StatePages>
    private let log: @Sendable (String) -> Void

    /// - Parameter live: the follower's status; nil if no follower writes the archive.
    init(
        _ location: ArchiveLocation, live: FollowerStatus?, rendering: any EventLoop, reading: any EventLoop,
        log: @escaping @Sendable (String) -> Void
    ) {
        (self.location, self.live, self.rendering, self.reading, self.log) = (
            location, live, rendering, reading, log
        )
        timeline = NIOLockedValueBox(Timeline())
        pages = .makeBoxSendingValue(StatePages(location, live: live), eventLoop: rendering)
        readTimeline()
        _ = rendering.scheduleRepeatedTask(initialDelay: .minutes(1), delay: .minutes(1)) { [pages] _ in
            pages.value.dropCaches(idleFor: .minutes(1))
        }
    }

    /// Reads the timeline from the archive, in the background.
    func readTimeline() {
        reading.execute { [self] in
            do {
                let archive = try location.open()
                guard try archive.firstTime != nil else { return }
                let found = try Timeline(reading: archive)
                timeline.withLockedValue { $0.replace(found) }
            } catch {
                log("cannot read the timeline from \(location.path): \(error)")
            }
        }
    }

    func respond(to request: WebRequest) -> EventLoopFuture<WebResponse> {
        switch request.path {
        case "/line.json":
            return rendering.makeSucceededFuture(WebResponse(json: timelineData(request)))
        case "/", "/page.json":
            let moment = request.time("at")
            guard moment != nil || !request.has("at") else {
                // The client would mistake the newest state for the requested one.
                let text = "'at' takes seconds since 1970, such as at=1798110967\n"
                return rendering.makeSucceededFuture(WebResponse(text, status: .badRequest))
            }
            return rendering.submit { [self] in
                // A client that drags the timeline abandons its earlier requests.
                guard request.isClientWaiting else { return WebResponse("", status: .requestTimeout) }
                do {
                    let timeline = timeline.withLockedValue { $0 }
                    let page = try pages.value.page(at: moment, timeline)
                    return request.path == "/"
                        ? WebResponse(html: StatusPage.html(showing: page)) : WebResponse(json: page)
                } catch {
                    return WebResponse("\(error)\n", status: .serviceUnavailable)
                }
            }
        default:
            let text =
                "not found; try \(live == nil ? "" : "/metrics, /healthz, /readyz, ")/, /page.json or /line.json\n"
            return rendering.makeSucceededFuture(WebResponse(text, status: .notFound))
        }
    }

    private func timelineData(_ request: WebRequest) -> [UInt8] {
        let timeline = timeline.withLockedValue { $0 }
        let newest = live.map { max($0.current.time, .now).inSeconds } ?? timeline.end
        let from = request.time("from") ?? timeline.begin ?? newest - 3600
        let to = request.time("to") ?? newest
        return timeline.json(from: min(from, to - 1), to: to, newest: newest, silentUntil: live?.silentUntil)
    }
}
