/// How long to wait for one peer: twice the longest delay after which it has recently come back.
///
/// A delay is remembered for a minute, or for as long as similar ones follow. Each further false alarm within a day
/// quadruples that time, up to an hour.
struct PeerBackoff {
    private static let shortestMemory = Duration.seconds(60)
    private static let longestMemory = Duration.seconds(3600)
    private static let day = Duration.seconds(86400)

    /// The wait that the peer's recent delays justify, until `expires`.
    private var learned = Duration.zero
    private var expires = Duration.zero
    /// For how long a delay or a false refusal is remembered.
    private var memory = PeerBackoff.shortestMemory
    /// When this monitor last found that it had given up on a running peer.
    private var lastFalseAlarm: Duration?
    /// Until when the peer's refused connections mean nothing.
    private var distrustedUntil = Duration.zero

    func allowance(at now: Duration) -> Duration { now < expires ? learned : .zero }

    func trustsRefusal(at now: Duration) -> Bool { now >= distrustedUntil }

    /// - Parameter wasGivenUp: whether this monitor had stopped waiting.
    mutating func noteDelay(_ delay: Duration, wasGivenUp: Bool, at now: Duration) {
        if wasGivenUp { noteFalseAlarm(at: now) }
        let current = allowance(at: now)
        let needed = delay * 2
        // A much shorter delay must not keep a long wait alive.
        guard needed * 2 > current else { return }
        learned = max(current, needed)
        expires = now + memory
    }

    /// Records that the peer was running although it refused a connection.
    mutating func noteFalseRefusal(at now: Duration) {
        noteFalseAlarm(at: now)
        distrustedUntil = now + memory
    }

    /// Keeps ignoring refusals for as long as further ones follow.
    mutating func prolongDistrust(at now: Duration) {
        if !trustsRefusal(at: now) { distrustedUntil = now + memory }
    }

    private mutating func noteFalseAlarm(at now: Duration) {
        if let lastFalseAlarm, now - lastFalseAlarm < Self.day {
            memory = min(memory * 4, Self.longestMemory)
        } else {
            memory = Self.shortestMemory
        }
        lastFalseAlarm = now
    }
}
