import CephCommon
import Testing

@testable import ClusterWatch

/// The health band of the timeline, derived from the cluster log.
struct HealthTimelineTests {
    private func line(_ texts: [(String, String)]) -> [HealthStatus] {
        var line = HealthTimeline()
        for (index, (level, text)) in texts.enumerated() { line.add(text, level: level, at: Double(index)) }
        return line.changes.map(\.status)
    }

    @Test func `The worst check sets the status until the cluster is healthy`() {
        let statuses = line([
            ("[WRN]", "Health check failed: 1 osds down (OSD_DOWN)"),
            ("[ERR]", "Health check failed: 1 full osd(s) (OSD_FULL)"),
            ("[INF]", "Health check cleared: OSD_FULL (was: 1 full osd(s))"),
            ("[INF]", "Health check cleared: OSD_DOWN (was: 1 osds down)"),
            ("[INF]", "Cluster is now healthy"),
        ])
        #expect(statuses == [.warning, .error, .warning, .ok])
    }

    @Test func `A summary covers checks that began before the log`() {
        let statuses = line([
            ("[WRN]", "overall HEALTH_WARN noout flag(s) set"), ("[INF]", "overall HEALTH_OK"),
            ("[ERR]", "Health detail: HEALTH_ERR 1 full osd(s)"), ("[INF]", "pgmap v7: HEALTH_OK"),
        ])
        #expect(statuses == [.warning, .ok, .error])
    }
}
