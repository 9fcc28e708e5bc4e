/// The average duration of a write, which decides whether the next write runs on the loop or on the writer
/// thread.
///
/// A synced write to a fast disk takes about as long as two thread wake-ups, so handing it over would double
/// a commit's latency. A slower disk must not block the monitor's loop.
struct WritePace {
    /// Below this average, the loop performs writes itself.
    static let fast = Duration.microseconds(500)
    /// The threshold for a small write of at most a few dozen requests. Their clients are waiting for it, so
    /// the loop has little else to do.
    private static let fastForSmallWrite = Duration.microseconds(1500)
    private static let smallWrite: UInt64 = 32 << 10
    /// The weight of the newest write in the average.
    private static let weight = 0.125

    /// The average in seconds. The disk is assumed to be slow until writes have been measured.
    private var average = 1.0

    var isFast: Bool { average < Self.fast / .seconds(1) }

    func isFast(forBytes size: UInt64) -> Bool {
        isFast || size < Self.smallWrite && average < Self.fastForSmallWrite / .seconds(1)
    }

    mutating func add(_ time: Duration) {
        // Limits the average, so that after some twenty fast writes even the slowest disk counts as fast.
        average = min(average, 0.01)
        average += (time / .seconds(1) - average) * Self.weight
    }
}
