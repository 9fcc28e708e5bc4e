/// The leader's timing of its rounds: when the next may begin, and how long the last one took.
struct RoundPace {
    /// At this interval, the default Paxos log lasts for ten seconds. Changes share rounds, so busy clients lose little.
    private static let intervalDuringSync = Duration.milliseconds(20)
    private static let requestLifetime = Duration.seconds(5)

    private var slowUntil = Duration.zero
    private var lastStart = Duration.zero
    /// How long the latest round took.
    private(set) var roundTime = Duration.zero

    /// Spaces the rounds out for some time, because a peer's store sync cannot keep up with them.
    mutating func slowDown(at now: Duration) { slowUntil = now + Self.requestLifetime }

    mutating func quorumChanged() { slowUntil = .zero }

    /// How long the next round must wait; nil if it may begin.
    func pause(at now: Duration) -> Duration? {
        let next = lastStart + Self.intervalDuringSync
        return now < slowUntil && now < next ? next - now : nil
    }

    mutating func noteRound(from start: Duration, to end: Duration) {
        (lastStart, roundTime) = (start, end - start)
    }

    /// Whether a recent round took a second or more. An idle cluster has no newer round that could show a recovery.
    func isSlow(at now: Duration) -> Bool {
        roundTime >= .seconds(1) && now - lastStart < roundTime + .seconds(60)
    }
}
