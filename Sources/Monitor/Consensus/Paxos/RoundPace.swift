/// The leader's timing of its rounds: when the next may begin, and how much the last ones have delayed requests.
struct RoundPace {
    /// At this interval, the default Paxos log lasts for ten seconds. Changes share rounds, so busy clients lose little.
    private static let intervalDuringSync = Duration.milliseconds(20)
    private static let requestLifetime = Duration.seconds(5)

    /// Whether the next round waits until the members have leases, so that they can serve their waiting requests.
    var isWaitingForLeases = false
    private var slowUntil = Duration.zero
    private var lastStart = Duration.zero
    /// How long the latest round took.
    private(set) var roundTime = Duration.zero
    private var delayedUntil = Duration.zero

    /// Spaces the rounds out for some time, because a peer's store sync cannot keep up with them.
    mutating func slowDown(at now: Duration) { slowUntil = now + Self.requestLifetime }

    mutating func quorumChanged() { (isWaitingForLeases, slowUntil) = (false, .zero) }

    /// How long the next round must wait; nil if it may begin.
    func pause(at now: Duration) -> Duration? {
        let next = lastStart + Self.intervalDuringSync
        return now < slowUntil && now < next ? next - now : nil
    }

    mutating func noteRound(from start: Duration, to end: Duration) {
        (lastStart, roundTime) = (start, end - start)
        delayedUntil = max(delayedUntil, end + Self.delay(ofRound: end - start))
    }

    /// Whether a recent round took a second or more. An idle cluster has no newer round that could show a recovery.
    func isSlow(at now: Duration) -> Bool {
        roundTime >= .seconds(1) && now - lastStart < roundTime + .seconds(60)
    }

    /// The delay by the completed rounds. It fades as the delayed requests get their turn.
    func delay(at now: Duration) -> Duration { max(delayedUntil - now, .zero) }

    /// A request may wait for one round on a peon, and on the leader for another and for its service's proposal.
    static func delay(ofRound time: Duration) -> Duration { time * 3 }
}
