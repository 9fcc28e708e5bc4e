/// Tracks the longest turn of the last one to two minutes. Every message that arrives during a turn waits for
/// it.
struct LongestTurn {
    private static let window = Duration.seconds(60)

    private var current = Duration.zero
    private var previous = Duration.zero
    private var windowEnd = Self.window

    mutating func note(from start: Duration, to end: Duration) {
        advance(to: end)
        current = max(current, end - start)
    }

    mutating func value(at now: Duration) -> Duration {
        advance(to: now)
        return max(current, previous)
    }

    private mutating func advance(to now: Duration) {
        guard now >= windowEnd else { return }
        previous = now < windowEnd + Self.window ? current : .zero
        current = .zero
        windowEnd = now + Self.window
    }
}
