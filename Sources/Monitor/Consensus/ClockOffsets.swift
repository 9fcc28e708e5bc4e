import CephEncoding

/// The peons' wall clocks as the leader has measured them. They are kept relative to the leader's monotonic clock, so that they
/// stay valid when its wall clock is stepped.
struct ClockOffsets {
    /// Each peon's wall clock reading, and the leader's monotonic time at that reading.
    private var readings: [Int: (wall: UTime, monotonic: Duration)] = [:]

    mutating func note(_ wall: UTime, of peer: Int, at monotonic: Duration) {
        readings[peer] = (wall, monotonic)
    }

    /// The two middle clocks among the measured ones and the leader's own, which are the same if their number is odd. A single
    /// wrong clock cannot make the lower one too late, or the upper one too early.
    /// - Parameter tolerance: the skew up to which a clock counts as the leader's.
    /// - Returns: nil while fewer than `needed` clocks are known.
    func median(own: UTime, at now: Duration, tolerance: Duration, needed: Int) -> ClosedRange<UTime>? {
        let others = readings.values.map { $0.wall.advanced(by: now - $0.monotonic) }
        let all = ([own] + others.map { max($0.since(own), own.since($0)) > tolerance ? $0 : own }).sorted()
        return all.count < needed ? nil : all[(all.count - 1) / 2]...all[all.count / 2]
    }
}
