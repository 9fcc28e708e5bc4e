import CephCommands
import CephCommon
import CephEncoding
import CephPlacement
import ConsensusTypes
import MonitorServices
import NIOCore

/// Queries about the whole cluster (`Monitor::handle_command`).
enum StatusCommands {
    static let all: [Command<Monitor>] = [
        .clusterQuery("status") { monitor, call in
            guard let style = call.style else {
                return .reply(
                    CommandReply(
                        output: .streamed(StatusReport(monitor: monitor).statusText(for: call.session))))
            }
            var formatter = CephFormatter(style, release: call.release)
            StatusReport(monitor: monitor).dumpClusterStatus(for: call.session, to: &formatter)
            return .reply(CommandReply(output: CephFormatter.streamed(formatter.output)))
        },
        .clusterQuery("health") { monitor, call in
            let isDetailed = try call.arguments.string("detail") == "detail"
            let report = monitor.services.health.report
            let now = monitor.environment.now
            guard let style = call.style else {
                let text = report.summary(now: now) + "\n" + (isDetailed ? report.details(now: now) : "")
                return .reply(CommandReply(text: text))
            }
            var formatter = CephFormatter(style, release: call.release)
            formatter.object("health") { report.dump(to: &$0, withDetail: isDetailed) }
            return .reply(CommandReply(text: formatter.text + (call.release >= .quincy ? "\n" : "")))
        },
        .monitor("time-sync-status") { monitor, call in
            .reply(
                call.formatted(.jsonPretty) { formatter in
                    formatter.object("time_sync") { StatusReport(monitor: monitor).dumpTimeSync(to: &$0) }
                })
        },
        .clusterQuery("df") { monitor, call in
            let isDetailed = try call.arguments.string("detail") == "detail"
            var digest = monitor.digest
            // Earlier versions count degraded objects as fewer copies, which inflates MAX AVAIL while OSDs are down.
            if monitor.has(.unscaledPoolUsage) {
                for (pool, _) in digest.poolSum.hashOrder {
                    digest.poolSum[pool]?.stats.sum.numObjectsDegraded = 0
                }
            }
            let pools = monitor.osdMap.poolFacts
            guard let style = call.style else {
                let text = digest.clusterStats + "\n \n" + digest.poolUsage(pools, detailed: isDetailed)
                return .reply(CommandReply(output: .streamed(text)))
            }
            var formatter = CephFormatter(style, release: call.release)
            formatter.object("stats") {
                digest.dumpClusterStats(to: &$0)
                digest.dumpPoolUsage(pools, detailed: isDetailed, to: &$0)
            }
            return .reply(CommandReply(output: CephFormatter.streamed(formatter.output)))
        },
        .monitor("version") {
            monitor, call in
            .reply(
                CommandReply(
                    output: .streamed(
                        call.style == nil
                            ? monitor.version.pretty
                            : call.text { formatter in
                                formatter.object("version") { $0.string("version", monitor.version.pretty) }
                            })))
        },
    ]
}
