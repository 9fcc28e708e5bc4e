/// Ceph's counters under `mon` in `perf dump`.
public struct MonitorCounters: Sendable {
    public var sessionsAdded: UInt64 = 0
    public var sessionsRemoved: UInt64 = 0
    /// Sessions that were removed because they were silent for too long.
    public var sessionsTrimmed: UInt64 = 0
    public init() {}
}
