/// Ceph's counters under `mon` in `perf dump`.
package struct MonitorCounters: Sendable {
    package var sessionsAdded: UInt64 = 0
    package var sessionsRemoved: UInt64 = 0
    /// Sessions that were removed because they were silent for too long.
    package var sessionsTrimmed: UInt64 = 0
    package init() {}
}
