import CephAuth

/// Issues global ids that neither another monitor nor an earlier process of this monitor has issued.
///
/// Monitors share the committed range by rank, and nobody records which ids were issued. So a monitor abandons the
/// whole committed range when it starts and whenever the ranks change. Only a quorum knows where that range ends:
/// after a power loss, this monitor's own store may lack the last commit.
struct GlobalIDSource {
    private var allocator = GlobalIDAllocator()

    /// The committed end of the range.
    var maximum: UInt64 {
        get { allocator.maximum }
        set { allocator.maximum = newValue }
    }
    var last: UInt64 { allocator.last }

    /// Abandons the committed range if the ranks differ from those it was taken for. The caller's store must have
    /// everything that earlier quorums have committed.
    mutating func settle(rank: Int, of monitors: Int) {
        guard !isSettled(rank: rank, of: monitors) else { return }
        allocator = GlobalIDAllocator(maximum: maximum, monitors: monitors, rank: rank)
    }

    /// Returns nil until more ids are committed.
    mutating func next(rank: Int, of monitors: Int) -> UInt64? {
        isSettled(rank: rank, of: monitors) ? allocator.next() : nil
    }

    private func isSettled(rank: Int, of monitors: Int) -> Bool {
        allocator.rank == rank && allocator.monitors == monitors
    }
}
