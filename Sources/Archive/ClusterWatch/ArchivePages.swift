import CephEncoding
import CephTypes
import ClusterArchive
import MonitorStore
import NIOConcurrencyHelpers
import NIOCore
import StatusPage
import WebPort

/// Answers for an archive's pages: `/`, `/page.json?at=SECONDS` (the cluster at a moment) and
/// `/line.json?from=SECONDS&to=SECONDS` (what happened when).
final class ArchivePages: Sendable {
    /// A moment of a large cluster may take seconds.
    static let longest = TimeAmount.seconds(30)

    private let place: ArchivePlace
    private let live: Pulse?
    let line: NIOLockedValueBox<TimeLine>
    /// The thread that draws moments, and the one that reads what happened.
    private let drawing: any EventLoop
    private let reading: any EventLoop
    private let pages: NIOLoopBoundBox<MomentPages>
    private let say: @Sendable (String) -> Void

    /// - Parameter live: nil for an archive that nobody writes.
    init(
        _ place: ArchivePlace, live: Pulse?, drawing: any EventLoop, reading: any EventLoop,
        say: @escaping @Sendable (String) -> Void
    ) {
        (self.place, self.live, self.drawing, self.reading, self.say) = (place, live, drawing, reading, say)
        line = NIOLockedValueBox(TimeLine())
        pages = .makeBoxSendingValue(MomentPages(place, live: live), eventLoop: drawing)
        readLine()
        _ = drawing.scheduleRepeatedTask(initialDelay: .minutes(1), delay: .minutes(1)) { [pages] _ in
            pages.value.forget(after: .minutes(1))
        }
    }

    /// Reads what happened before this program began, or what it did not see.
    func readLine() {
        reading.execute { [self] in
            do {
                let archive = try place.open()
                guard try archive.firstTime != nil else { return }
                let found = try TimeLine(reading: archive)
                line.withLockedValue { $0.replace(found) }
            } catch {
                say("\(place.path): the page has no timeline: \(error)")
            }
        }
    }

    func answer(_ question: WebQuestion) -> EventLoopFuture<WebAnswer> {
        switch question.path {
        case "/line.json":
            return drawing.makeSucceededFuture(WebAnswer(json: lineData(question)))
        case "/", "/page.json":
            let moment = question.time("at")
            guard moment != nil || !question.has("at") else {
                // The state of now would be taken for that of then.
                let text = "'at' takes seconds since 1970, such as at=1798110967\n"
                return drawing.makeSucceededFuture(WebAnswer(text, status: .badRequest))
            }
            return drawing.submit { [self] in
                // Who drags the time on has left.
                guard question.isWanted else { return WebAnswer("", status: .requestTimeout) }
                do {
                    let line = line.withLockedValue { $0 }
                    let page = try pages.value.page(at: moment, line)
                    return question.path == "/"
                        ? WebAnswer(html: StatusPage.html(showing: page)) : WebAnswer(json: page)
                } catch {
                    return WebAnswer("\(error)\n", status: .serviceUnavailable)
                }
            }
        default:
            let text =
                "there are /, /page.json and /line.json\(live == nil ? "" : ", /metrics and /healthz")\n"
            return drawing.makeSucceededFuture(WebAnswer(text, status: .notFound))
        }
    }

    private func lineData(_ question: WebQuestion) -> [UInt8] {
        let line = line.withLockedValue { $0 }
        let newest = live.map { max($0.current.time, .now).seconds1970 } ?? line.end
        let from = question.time("from") ?? line.begin ?? newest - 3600
        let to = question.time("to") ?? newest
        return line.json(from: min(from, to - 1), to: to, newest: newest)
    }
}
