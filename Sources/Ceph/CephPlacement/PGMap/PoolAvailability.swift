import CephCommon
import CephEncoding

/// `PoolAvailability` (src/mon/mon_types.h): a pool's total uptime and downtime. Since tentacle, monitors
/// track it if `enable_availability_tracking` is set.
public struct PoolAvailability: Hashable, Sendable {
    public var poolName = ""
    public var startedAt = UTime.zero
    /// The total uptime in seconds.
    public var uptime: UInt64 = 0
    /// The time up to which ``uptime`` has been counted.
    public var lastUptime = UTime.zero
    /// The total downtime in seconds.
    public var downtime: UInt64 = 0
    /// The time up to which ``downtime`` has been counted.
    public var lastDowntime = UTime.zero
    public var failureCount: UInt64 = 0
    public var isAvailable = true
    public var unknownTail = UnknownTail.none

    public init() {}

    /// Starts tracking a pool.
    public init(poolName: String, since now: UTime) {
        self.poolName = poolName
        (startedAt, lastUptime, lastDowntime) = (now, now, now)
    }

    /// The mean times between failures and to recovery, in seconds; 0 if there was no failure.
    public var meanTimeBetweenFailures: Double { failureCount == 0 ? 0 : Double(uptime / failureCount) }
    public var meanTimeToRecover: Double { failureCount == 0 ? 0 : Double(downtime / failureCount) }

    /// The fraction of time for which the pool was available.
    public var score: Double {
        let (between, until) = (meanTimeBetweenFailures, meanTimeToRecover)
        return between > 0 ? between / (between + until) : 1
    }

    /// A copy that resumes tracking now. The untracked time counts as neither uptime nor downtime.
    public func resumed(at now: UTime) -> PoolAvailability {
        var copy = self
        (copy.lastUptime, copy.lastDowntime) = (now, now)
        return copy
    }

    /// Counts the time since the last update.
    /// - Parameter isServing: whether all of the pool's PGs are available now.
    public mutating func look(at now: UTime, isServing: Bool) {
        switch (isAvailable, isServing) {
        case (true, true): Self.count(&uptime, since: &lastUptime, now)
        case (true, false):
            Self.count(&uptime, since: &lastUptime, now)
            failureCount &+= 1
            lastDowntime = now
        // As in Ceph, the time until the recovery was observed counts as uptime.
        case (false, true):
            Self.count(&uptime, since: &lastDowntime, now)
            lastUptime = now
        case (false, false): Self.count(&downtime, since: &lastDowntime, now)
        }
        isAvailable = isServing
    }

    /// Adds whole seconds and carries the remainder, which updates every second would otherwise lose.
    private static func count(_ total: inout UInt64, since start: inout UTime, _ now: UTime) {
        guard now > start else {
            start = now
            return
        }
        let span = now.minus(start).seconds
        total &+= UInt64(span)
        start = start.plus(UTime(seconds: span))
    }
}

extension PoolAvailability: CephRecord, SimpleRecord {
    public static let cephTypeName = "PoolAvailability"

    public mutating func fields<List: RecordFields>(_ list: inout List) throws(List.Failure) {
        try list.field("pool_name", &poolName)
        try list.field("started_at", &startedAt)
        try list.field("uptime", &uptime)
        try list.field("last_uptime", &lastUptime)
        try list.field("downtime", &downtime)
        try list.field("last_downtime", &lastDowntime)
        try list.field("num_failures", &failureCount)
        try list.field("is_avail", &isAvailable)
    }
}
