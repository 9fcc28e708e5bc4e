import CephTypes
import Testing

@testable import ClusterWatch

/// The band of health on the line of time, from the lines of a cluster's log.
struct HealthLineTests {
    private func line(_ texts: [(String, String)]) -> [HealthStatus] {
        var line = HealthLine()
        for (index, (level, text)) in texts.enumerated() { line.take(text, level: level, at: Double(index)) }
        return line.changes.map(\.status)
    }

    @Test func `the worst check counts, until the cluster says that it is healthy`() {
        let statuses = line([
            ("[WRN]", "Health check failed: 1 osds down (OSD_DOWN)"),
            ("[ERR]", "Health check failed: 1 full osd(s) (OSD_FULL)"),
            ("[INF]", "Health check cleared: OSD_FULL (was: 1 full osd(s))"),
            ("[INF]", "Health check cleared: OSD_DOWN (was: 1 osds down)"),
            ("[INF]", "Cluster is now healthy"),
        ])
        #expect(statuses == [.warning, .error, .warning, .ok])
    }

    @Test func `a summary knows what began before the log`() {
        let statuses = line([
            ("[WRN]", "overall HEALTH_WARN noout flag(s) set"), ("[INF]", "overall HEALTH_OK"),
            ("[ERR]", "Health detail: HEALTH_ERR 1 full osd(s)"), ("[INF]", "pgmap v7: HEALTH_OK"),
        ])
        #expect(statuses == [.warning, .ok, .error])
    }
}
