/// The leader's timing of its rounds: when the next may begin, and how long the last one took.
struct RoundPace {
    /// A syncing peer must copy versions before they are trimmed. At this interval, a version stays in the default log for
    /// ten seconds. Busy clients lose little, because more of their changes then share a round.
    private static let intervalDuringSync = Duration.milliseconds(20)
    /// How long one request of a syncing peer slows the rounds down.
    private static let requestLifetime = Duration.seconds(5)
    private static let slowRoundTime = Duration.seconds(1)
    /// How long after its end a slow round still counts.
    private static let slowRoundMemory = Duration.seconds(60)

    private var slowUntil = Duration.zero
    private var lastStart = Duration.zero
    /// How long the latest round took.
    private(set) var roundTime = Duration.zero

    /// Spaces the rounds out for some time, because a peer's store sync cannot keep up with them.
    mutating func slowDown(at now: Duration) { slowUntil = now + Self.requestLifetime }

    mutating func quorumChanged() { slowUntil = .zero }

    /// How long the next round must wait; nil if it may begin.
    func remainingPause(at now: Duration) -> Duration? {
        guard now < slowUntil else { return nil }
        let nextStart = lastStart + Self.intervalDuringSync
        guard now < nextStart else { return nil }
        return nextStart - now
    }

    mutating func noteRound(from start: Duration, to end: Duration) {
        lastStart = start
        roundTime = end - start
    }

    /// Whether the latest round was slow. That fact expires, because an idle cluster has no newer round to replace it.
    func isSlow(at now: Duration) -> Bool {
        let lastEnd = lastStart + roundTime
        return roundTime >= Self.slowRoundTime && now - lastEnd < Self.slowRoundMemory
    }
}
