import CephEncoding

/// `health_check_t`: one health check (src/mon/health_check.h).
public struct HealthCheck: Hashable, Sendable {
    public var severity: HealthStatus
    public var summary: String
    public var detail: [String]
    /// The number of affected items. A mute ends when it grows.
    public var count: Int64
    public var unknownTail = UnknownTail.none

    public init(
        severity: HealthStatus = .ok, summary: String = "", detail: [String] = [], count: Int64 = 0
    ) {
        self.severity = severity
        self.summary = summary
        self.detail = detail
        self.count = count
    }

    /// - Parameter withDetail: true for `ceph health detail`, false for `ceph health`.
    public func dump(to formatter: inout CephFormatter, withDetail: Bool) {
        formatter.stream("severity", severity)
        formatter.object("summary") {
            $0.string("message", summary)
            $0.int("count", count)
        }
        guard withDetail else { return }
        formatter.array("detail") { items in
            for message in detail { items.object("detail_item") { $0.string("message", message) } }
        }
    }
}

extension HealthCheck: CephRecord, TailKeeping {
    public static let cephTypeName = "health_check_t"

    public init(from decoder: inout CephDecoder) throws {
        self = try decoder.versioned(upTo: 2, named: Self.cephTypeName) { version, body in
            HealthCheck(
                severity: try body.decode("severity"), summary: try body.decode("summary"),
                detail: try body.decode("detail"), count: version >= 2 ? try body.decode("count") : 0)
        }
    }

    public func encode(into encoder: inout CephEncoder) {
        encoder.versioned([.nautilus: 1, .octopus: 2], compatible: 1, tail: unknownTail) { body in
            body.encode(severity)
            body.encode(summary)
            body.encode(detail)
            body.encode(count, since: .octopus)
        }
    }

    public func dump(to formatter: inout CephFormatter) { dump(to: &formatter, withDetail: true) }
}

/// `health_check_map_t`: a service's health checks, by code.
public struct HealthCheckMap: Hashable, Sendable {
    public var checks: CephMap<String, HealthCheck>
    public var unknownTail = UnknownTail.none

    public init(_ checks: CephMap<String, HealthCheck> = [:]) { self.checks = checks }

    public var isEmpty: Bool { checks.isEmpty }

    /// Adds a check, or extends the existing check with the same code.
    public mutating func add(
        _ code: String, _ severity: HealthStatus, _ summary: String, count: Int64, detail: [String] = []
    ) {
        var check = checks[code] ?? HealthCheck()
        check.severity = severity
        check.summary = summary
        check.count = check.count.addingReportingOverflow(count).partialValue
        check.detail += detail
        checks[code] = check
    }

    /// Adds the checks of another map. For a code in both, the details and counts are combined.
    public mutating func merge(_ other: HealthCheckMap) {
        for (code, check) in other.checks {
            guard let present = checks[code] else {
                checks[code] = check
                continue
            }
            add(code, present.severity, present.summary, count: check.count, detail: check.detail)
        }
    }
}

extension HealthCheckMap: CephRecord, TailKeeping {
    public static let cephTypeName = "health_check_map_t"

    public init(from decoder: inout CephDecoder) throws {
        self = try decoder.versioned(upTo: 1, named: Self.cephTypeName) { _, body in
            HealthCheckMap(try body.decode("checks"))
        }
    }

    public func encode(into encoder: inout CephEncoder) {
        encoder.versioned(1, compatible: 1, tail: unknownTail) { $0.encode(checks) }
    }

    public func dump(to formatter: inout CephFormatter) {
        for (code, check) in checks { formatter.dump(code, check) }
    }
}
