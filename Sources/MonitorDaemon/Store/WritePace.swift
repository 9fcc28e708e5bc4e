/// The average time of a write, which decides where the next one is made.
///
/// A synced write to a good disk takes about as long as waking another thread twice, so handing it over would
/// double a commit's latency. A slower disk must not hold up the monitor's loop.
struct WritePace {
    /// Below this, the loop may wait for a write itself.
    static let fast = Duration.microseconds(500)
    /// The same for a write of a few dozen requests at most: their clients wait for it, so the loop has little else to do.
    private static let fastForLittle = Duration.microseconds(1500)
    private static let little: UInt64 = 32 << 10
    /// The weight of the newest write in the average.
    private static let weight = 0.125

    /// In seconds. Nothing is known of the disk before the first write, so it counts as slow.
    private var average = 1.0

    var isFast: Bool { average < Self.fast / .seconds(1) }

    func isFast(forBytes size: UInt64) -> Bool {
        isFast || size < Self.little && average < Self.fastForLittle / .seconds(1)
    }

    mutating func add(_ time: Duration) {
        // Limits the average, so that after some twenty fast writes even the slowest disk counts as fast.
        average = min(average, 0.01)
        average += (time / .seconds(1) - average) * Self.weight
    }
}
