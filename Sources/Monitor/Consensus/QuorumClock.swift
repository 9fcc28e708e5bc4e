/// Measures the time in which daemons could have reached this monitor's quorum.
///
/// The clock stands still outside a quorum. It also stops when a tick is overdue, because the monitor is then stalled itself.
struct QuorumClock {
    private var elapsed = Duration.zero
    /// The monotonic time of the last update; nil while the clock stands still.
    private var runningSince: Duration?
    private var nextTick = Duration.zero

    func time(at now: Duration) -> Duration {
        guard let runningSince else { return elapsed }
        let runningUntil = min(now, nextTick)
        return elapsed + max(runningUntil - runningSince, .zero)
    }

    mutating func run(_ isRunning: Bool, at now: Duration) {
        elapsed = time(at: now)
        runningSince = isRunning ? now : nil
    }

    mutating func expectTick(after interval: Duration, at now: Duration) {
        run(runningSince != nil, at: now)
        nextTick = now + interval
    }
}
