import Monitor
import NIOHTTP1
import StatusPage
import WebPort

/// The endpoints of the metrics port: `/metrics` for Prometheus, `/healthz` (the process is alive), `/readyz`
/// (the monitor is in a quorum), and `/`, the status page.
final class WebEndpoints {
    private let monitor: Monitor
    private let metrics: Metrics
    private let page: LivePage?
    private let audience: WebAudience

    /// - Parameter page: nil if the status page is disabled.
    init(_ monitor: Monitor, _ metrics: Metrics, page: LivePage?, audience: WebAudience) {
        self.monitor = monitor
        self.metrics = metrics
        self.page = page
        self.audience = audience
    }

    func answer(_ question: WebRequest) -> WebResponse {
        switch (question.path, audience.includes(question) ? page : nil) {
        case ("/metrics", _): WebResponse(metrics.recentText)
        case ("/healthz", _): WebResponse("ok\n")
        case ("/readyz", _):
            monitor.isInQuorum
                ? WebResponse("ok\n") : WebResponse("not in a quorum\n", status: .serviceUnavailable)
        case ("/", let page?): WebResponse(html: StatusPage.html(showing: page.data))
        case ("/page.json", let page?): WebResponse(json: page.data)
        case ("/", nil): .localHostOnly
        default: WebResponse("not found; try /, /metrics, /healthz or /readyz\n", status: .notFound)
        }
    }
}
