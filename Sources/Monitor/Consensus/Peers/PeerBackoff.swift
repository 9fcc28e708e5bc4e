/// How long to wait for one peer: twice the longest delay after which it has recently come back.
///
/// A delay is remembered for a minute, or for as long as similar ones follow. Each further false alarm within a day
/// quadruples that time, up to an hour.
struct PeerBackoff {
    private var learned = Duration.zero
    private var expires = Duration.zero
    private var memory = Duration.seconds(60)
    private var lastFalseAlarm: Duration?
    /// Until when the peer's refused connections mean nothing.
    private var distrustedUntil = Duration.zero

    func allowance(at now: Duration) -> Duration { now < expires ? learned : .zero }

    func trustsRefusal(at now: Duration) -> Bool { now >= distrustedUntil }

    /// - Parameter wasGivenUp: whether this monitor had stopped waiting.
    mutating func noteDelay(_ delay: Duration, wasGivenUp: Bool, at now: Duration) {
        if wasGivenUp { noteFalseAlarm(at: now) }
        let current = allowance(at: now)
        guard delay * 4 > current else { return }
        (learned, expires) = (max(current, delay * 2), now + memory)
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
        let isRepeated = lastFalseAlarm.map { now - $0 < .seconds(86400) } ?? false
        (memory, lastFalseAlarm) = (isRepeated ? min(memory * 4, .seconds(3600)) : .seconds(60), now)
    }
}
