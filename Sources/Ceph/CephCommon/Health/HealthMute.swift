import CephEncoding

/// `health_mute_t`: a health check that an operator has muted (src/mon/health_check.h).
public struct HealthMute: Hashable, Sendable {
    public var code: String
    /// When the mute ends; zero for never.
    public var expires: UTime
    /// Whether the mute stays after the check clears or gets worse.
    public var isSticky: Bool
    /// The check's summary and count when it was muted.
    public var summary: String
    public var count: Int64
    public var unknownTail = UnknownTail.none

    public init() { self.init(code: "") }

    public init(
        code: String, expires: UTime = .zero, isSticky: Bool = false, summary: String = "",
        count: Int64 = 0
    ) {
        self.code = code
        self.expires = expires
        self.isSticky = isSticky
        self.summary = summary
        self.count = count
    }
}

extension HealthMute: CephRecord, SimpleRecord {
    public static let cephTypeName = "health_mute_t"

    public mutating func fields<List: RecordFields>(_ list: inout List) throws(List.Failure) {
        try list.field("code", &code)
        try list.field("ttl", &expires, shown: !expires.isZero)
        try list.field("sticky", &isSticky)
        try list.field("summary", &summary)
        try list.field("count", &count)
    }
}

/// The value at `health/mutes`: mutes by code.
public struct HealthMutes: Hashable, Sendable {
    public var mutes: CephMap<String, HealthMute>
    public init(_ mutes: CephMap<String, HealthMute> = [:]) { self.mutes = mutes }
}

extension HealthMutes: CephRecord {
    public static let cephTypeName = "std::map<std::string,health_mute_t>"

    public init(from decoder: inout CephDecoder) throws { mutes = try decoder.decode("mutes") }
    public func encode(into encoder: inout CephEncoder) { encoder.encode(mutes) }
    public func dump(to formatter: inout CephFormatter) {
        formatter.dump("mutes", each: "mute", mutes.values)
    }
}

/// The value at `health/quorum`: each monitor's own health checks, by rank.
public struct QuorumHealth: Hashable, Sendable {
    public var checks: CephMap<Int32, HealthCheckMap>
    public init(_ checks: CephMap<Int32, HealthCheckMap> = [:]) { self.checks = checks }
}

extension QuorumHealth: CephRecord {
    public static let cephTypeName = "std::map<int,health_check_map_t>"

    public init(from decoder: inout CephDecoder) throws {
        checks = try decoder.decode("quorum_checks")
    }
    public func encode(into encoder: inout CephEncoder) { encoder.encode(checks) }
    public func dump(to formatter: inout CephFormatter) {
        for (rank, map) in checks { formatter.dump("\(rank)", map) }
    }
}
