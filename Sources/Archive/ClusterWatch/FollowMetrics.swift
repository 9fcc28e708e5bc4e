import CephEncoding
import CephTypes
import StatusPage

/// The follower's metrics in Prometheus's text format.
enum FollowMetrics {
    /// - Parameter health: the cluster's, if its log has said it.
    static func text(
        _ pulse: Pulse.State, isAnswered: Bool, book: AlertBook, health: HealthStatus?, size: UInt64
    ) -> String {
        var lines: [String] = []
        func add(_ name: String, _ help: String, counter: Bool = false, _ values: [String]) {
            lines.append("# HELP ceph_follow_\(name) \(help)")
            lines.append("# TYPE ceph_follow_\(name) \(counter ? "counter" : "gauge")")
            lines.append(contentsOf: values.map { "ceph_follow_\(name)\($0)" })
        }
        add("monitor_answers", "Whether any monitor answers.", [" \(isAnswered ? 1 : 0)"])
        if pulse.version > 0 {
            add("paxos_version", "The newest commit in the archive.", counter: true, [" \(pulse.version)"])
            add(
                "last_commit_timestamp_seconds", "When it was made.", [" \(pulse.time.seconds1970)"])
            let age = max(0, UTime.now.seconds1970 - pulse.time.seconds1970)
            add("last_commit_age_seconds", "How long ago that was.", [" \(age)"])
        }
        add(
            "missed_versions", "Commits that are missing in the archive: no monitor had them any more.",
            counter: true,
            [" \(pulse.missed)"])
        add("archive_bytes", "Size of the archive.", [" \(size)"])
        if let health {
            let number = health == .ok ? 0 : health == .warning ? 1 : 2
            add("health_status", "0 for HEALTH_OK, 1 for HEALTH_WARN, 2 for HEALTH_ERR.", [" \(number)"])
        }
        add(
            "alert", "What is wrong now, and should not stay so.",
            book.open.values.filter(\.isTold).map(\.alert).sorted { $0.id < $1.id }.map {
                "{alert=\"\($0.kind.rawValue)\",subject=\"\(escaped($0.subject))\"} 1"
            })
        add(
            "alerts_total", "How often each alert has come.", counter: true,
            Alert.Kind.allCases.map { "{alert=\"\($0.rawValue)\"} \(book.counts[$0.rawValue] ?? 0)" })
        add("webhook_waiting", "Alerts that the webhook has not taken yet.", [" \(book.waiting.count)"])
        return lines.joined(separator: "\n") + "\n"
    }

    private static func escaped(_ text: String) -> String {
        text.flatMap { character -> String in
            switch character {
            case "\\": "\\\\"
            case "\"": "\\\""
            case "\n": "\\n"
            default: String(character)
            }
        }.reduce(into: "") { $0.append($1) }
    }
}
