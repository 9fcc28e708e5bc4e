import CephTypes

/// Follows the cluster's health through its log.
struct HealthLine: Sendable {
    struct Change: Sendable, Equatable {
        var time: Double
        var status: HealthStatus
    }

    /// Since when the cluster has had which status.
    private(set) var changes: [Change] = []
    private var checks: [String: HealthStatus] = [:]

    private var worst: HealthStatus? { checks.values.min() }

    static func isAboutHealth(_ text: String) -> Bool {
        text.hasPrefix("Health check") || text.hasPrefix("Cluster is now healthy")
    }

    /// - Parameters:
    ///   - level: `[WRN]`
    ///   - text: `Health check failed: 1 osds down (OSD_DOWN)`
    mutating func take(_ text: String, level: String, at time: Double) {
        if text.hasPrefix("Health check failed: ") || text.hasPrefix("Health check update: ") {
            guard text.hasSuffix(")"), let start = text.lastIndex(of: "(") else { return }
            checks[String(text[text.index(after: start)...].dropLast())] =
                level == "[ERR]" ? .error : .warning
            note(worst ?? .warning, at: time)
        } else if text.hasPrefix("Health check cleared: ") {
            checks[String(text.dropFirst("Health check cleared: ".count).prefix { $0 != " " })] = nil
            // The last one is followed by a line of its own.
            if let worst { note(worst, at: time) }
        } else if text.hasPrefix("Cluster is now healthy") {
            checks = [:]
            note(.ok, at: time)
        } else if let status = Self.summary(text) {
            // Of the whole: it knows what began before the log, and what was muted.
            if status == .ok { checks = [:] }
            note(status, at: time)
        }
    }

    /// `overall HEALTH_OK`, `Health detail: HEALTH_WARN 1 osds down`
    private static func summary(_ text: String) -> HealthStatus? {
        guard text.hasPrefix("overall HEALTH_") || text.hasPrefix("Health detail: HEALTH_") else {
            return nil
        }
        return [HealthStatus.ok, .warning, .error].first { text.contains("\($0)") }
    }

    private mutating func note(_ status: HealthStatus, at time: Double) {
        if changes.last?.status != status { changes.append(Change(time: time, status: status)) }
    }

    mutating func limit(to most: Int) {
        if changes.count > most { changes.removeFirst(changes.count - most) }
    }
}
