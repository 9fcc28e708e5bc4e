/// Allocates global ids from the range that the quorum has committed (src/mon/AuthMonitor.cc). To avoid duplicates,
/// each monitor takes the ids that equal its rank modulo the number of monitors.
package struct GlobalIDAllocator: Hashable, Sendable {
    /// The committed limit: ids below it may be allocated.
    package var maximum: UInt64 {
        didSet { if last == 0 { last = maximum } }
    }
    /// The last id allocated. After a restart, all committed ids are treated as used.
    package private(set) var last: UInt64 = 0
    /// The number of monitors, and this monitor's rank. Outside a quorum, the number is 0 and the rank is
    /// negative.
    package var monitors: Int
    package var rank: Int

    package init(maximum: UInt64 = 0, monitors: Int = 0, rank: Int = -1) {
        self.maximum = maximum
        self.monitors = monitors
        self.rank = rank
        last = maximum
    }

    /// Allocates an id; returns nil until a higher maximum is committed.
    package mutating func next() -> UInt64? {
        guard monitors >= 1, rank >= 0, rank < monitors, last > 0 else { return nil }
        let (count, rank) = (UInt64(monitors), UInt64(rank))
        let (first, isTooLarge) = last.addingReportingOverflow(1)
        guard !isTooLarge else { return nil }
        let step = first.isMultiple(of: count) ? rank : count - first % count + rank
        let (id, overflows) = first.addingReportingOverflow(step)
        guard !overflows, id < maximum else { return nil }
        last = id
        return id
    }
}
