import CephCommon

/// Derives the cluster's health over time from its log.
struct HealthTimeline: Sendable {
    struct Change: Sendable, Equatable {
        var time: Double
        var status: HealthStatus
    }

    /// The changes of the health status, oldest first.
    private(set) var changes: [Change] = []
    private var checks: [String: HealthStatus] = [:]

    private var worst: HealthStatus? { checks.values.min() }

    static func isAboutHealth(_ text: String) -> Bool {
        text.hasPrefix("Health check") || text.hasPrefix("Cluster is now healthy")
    }

    /// - Parameters:
    ///   - level: the log level, such as `[WRN]`.
    ///   - text: the message, such as `Health check failed: 1 osds down (OSD_DOWN)`.
    mutating func add(_ text: String, level: String, at time: Double) {
        if text.hasPrefix("Health check failed: ") || text.hasPrefix("Health check update: ") {
            guard text.hasSuffix(")"), let start = text.lastIndex(of: "(") else { return }
            checks[String(text[text.index(after: start)...].dropLast())] =
                level == "[ERR]" ? .error : .warning
            record(worst ?? .warning, at: time)
        } else if text.hasPrefix("Health check cleared: ") {
            checks[String(text.dropFirst("Health check cleared: ".count).prefix { $0 != " " })] = nil
            // After the last check clears, the log says "Cluster is now healthy".
            if let worst { record(worst, at: time) }
        } else if text.hasPrefix("Cluster is now healthy") {
            checks = [:]
            record(.ok, at: time)
        } else if let status = Self.summary(text) {
            // A summary also covers checks that began before the log, and mutes.
            if status == .ok { checks = [:] }
            record(status, at: time)
        }
    }

    /// Parses a summary such as `overall HEALTH_OK` or `Health detail: HEALTH_WARN 1 osds down`.
    private static func summary(_ text: String) -> HealthStatus? {
        guard text.hasPrefix("overall HEALTH_") || text.hasPrefix("Health detail: HEALTH_") else {
            return nil
        }
        return [HealthStatus.ok, .warning, .error].first { text.contains("\($0)") }
    }

    private mutating func record(_ status: HealthStatus, at time: Double) {
        if changes.last?.status != status { changes.append(Change(time: time, status: status)) }
    }

    mutating func limit(to count: Int) {
        if changes.count > count { changes.removeFirst(changes.count - count) }
    }
}
