import CephCommon
import CephEncoding

/// The health metrics that an MDS reports in its beacons, kept at `mds_health/GID` (src/messages/MMDSBeacon.h).
public struct MDSHealth: Hashable, Sendable {
    public struct Metric: Hashable, Sendable {
        /// `mds_metric_t`
        public var type: UInt16
        public var severity: HealthStatus
        public var message: String
        public var metadata: CephMap<String, String>
        public var unknownTail = UnknownTail.none

        public init() { self.init(type: 0, severity: .ok, message: "") }

        public init(
            type: UInt16, severity: HealthStatus, message: String, metadata: CephMap<String, String> = [:]
        ) {
            self.type = type
            self.severity = severity
            self.message = message
            self.metadata = metadata
        }
    }

    public var metrics: [Metric]
    public var unknownTail = UnknownTail.none

    public init(metrics: [Metric] = []) { self.metrics = metrics }
}

extension MDSHealth.Metric: SimpleRecord {
    public static let cephTypeName = "MDSHealthMetric"

    public mutating func fields<List: RecordFields>(_ list: inout List) throws(List.Failure) {
        try list.field("type", &type)
        try list.field("sev", &severity)
        try list.field("message", &message)
        try list.field("metadata", &metadata)
    }
}

extension MDSHealth: CephRecord, TailKeeping {
    public static let cephTypeName = "MDSHealth"

    public init(from decoder: inout CephDecoder) throws {
        self = try decoder.versioned(upTo: 1, named: Self.cephTypeName) { _, body in
            MDSHealth(metrics: try body.decode("metrics"))
        }
    }

    public func encode(into encoder: inout CephEncoder) {
        encoder.versioned(1, compatible: 1, tail: unknownTail) { $0.encode(metrics) }
    }

    public func dump(to formatter: inout CephFormatter) {
        formatter.dump("metrics", each: "metric", metrics)
    }
}
