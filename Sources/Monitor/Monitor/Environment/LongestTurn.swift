import CephTypes

/// Tracks the longest turn of the last one to two minutes. Every message that arrives during a turn waits for
/// it.
struct LongestTurn {
    private static let window = Duration.seconds(60)

    private var present = Duration.zero
    private var last = Duration.zero
    private var windowEnd = Self.window

    mutating func note(from start: Duration, to end: Duration) {
        moveOn(to: end)
        present = max(present, end - start)
    }

    mutating func value(at now: Duration) -> Duration {
        moveOn(to: now)
        return max(present, last)
    }

    private mutating func moveOn(to now: Duration) {
        guard now >= windowEnd else { return }
        last = now < windowEnd + Self.window ? present : .zero
        present = .zero
        windowEnd = now + Self.window
    }
}

extension Monitor {
    public var longestTurn: Duration { turnTimes.value(at: environment.monotonicTime) }
}
