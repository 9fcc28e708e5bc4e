import ByteText
import CephCluster
import CephCommon
import CephEncoding
import StatusPage

/// The follower's metrics in Prometheus's text format.
enum FollowMetrics {
    /// - Parameters:
    ///   - health: the cluster's health; nil until the cluster log has reported it, and during an outage.
    ///   - showsSubjects: whether the client may see the names of pools and clients.
    static func text(
        _ follower: FollowerStatus.State, hasRecentReply: Bool, alerts: AlertState, health: HealthStatus?,
        size: UInt64, showsSubjects: Bool
    ) -> String {
        var lines: [String] = []
        func add(_ name: String, _ help: String, counter: Bool = false, _ values: [String]) {
            lines.append("# HELP ceph_follow_\(name) \(help)")
            lines.append("# TYPE ceph_follow_\(name) \(counter ? "counter" : "gauge")")
            lines.append(contentsOf: values.map { "ceph_follow_\(name)\($0)" })
        }
        add(
            "monitor_answers", "Whether any monitor has replied within the last minute.",
            [" \(hasRecentReply ? 1 : 0)"])
        if follower.version > 0 {
            add(
                "paxos_version", "Paxos version of the newest commit.", counter: true,
                [" \(follower.version)"])
            add(
                "last_commit_timestamp_seconds", "Time of the newest commit.",
                [" \(follower.time.inSeconds)"])
            let age = max(0, UTime.now.inSeconds - follower.time.inSeconds)
            add("last_commit_age_seconds", "Age of the newest commit.", [" \(age)"])
        }
        add(
            "missed_versions", "Commits that the monitors trimmed before they were archived.",
            counter: true,
            [" \(follower.missed)"])
        add("archive_bytes", "Size of the archive.", [" \(size)"])
        if let health {
            let number = health == .ok ? 0 : health == .warning ? 1 : 2
            add("health_status", "0 for HEALTH_OK, 1 for HEALTH_WARN, 2 for HEALTH_ERR.", [" \(number)"])
        }
        let active = alerts.open.values.filter(\.hasFired).map(\.alert).map {
            "{alert=\"\($0.kind.rawValue)\",subject=\"\(showsSubjects ? Escape.prometheusLabel($0.subject) : "")\"} 1"
        }
        add("alert", "1 for each active alert.", Set(active).sorted())
        add(
            "alerts_total", "Number of times that each alert has fired.", counter: true,
            Alert.Kind.allCases.map { "{alert=\"\($0.rawValue)\"} \(alerts.counts[$0.rawValue] ?? 0)" })
        add(
            "webhook_waiting", "Alerts that have not been delivered to the webhook.",
            [" \(alerts.waiting.count)"])
        return lines.joined(separator: "\n") + "\n"
    }
}
