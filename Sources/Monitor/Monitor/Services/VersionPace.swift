import CephEncoding

/// Decides when a service's next version is due. Ceph proposes at most one version per
/// `paxos_propose_interval`, a second by default, for any cluster size. Here the interval adapts to the cost
/// of publishing the previous versions, up to that limit: a cluster of ten OSDs hardly waits, and one of ten
/// thousand keeps Ceph's pace.
struct VersionPace {
    /// The cost assumed for each daemon that receives a new map. With 10,000 daemons the interval equals
    /// Ceph's.
    static let costOfEach = Duration.microseconds(100)
    /// Shorter waits are skipped, because the timer would cost as much.
    static let shortestWait = Duration.milliseconds(1)

    private var began: Duration?
    private var lastTold: Duration?
    /// The time from encoding a version to publishing it, as a moving average so that one slow write has
    /// little effect.
    private var took = Duration.zero
    private var costOfOthers = Duration.zero

    /// Records that the next version is about to be encoded.
    mutating func begin(at now: Duration) { began = now }

    /// Records that a version has been sent to all subscribers.
    /// - Parameter cost: the estimated cost of the version to the subscribers.
    mutating func told(at now: Duration, cost: Duration) {
        lastTold = now
        costOfOthers = cost
        guard let began else { return }
        took += (now - began - took) / 4
        self.began = nil
    }

    /// How long a change that arrives now waits to be batched with others.
    /// - Parameter mayHurry: whether the interval adapts to the cost.
    func delay(at now: Duration, _ tunables: inout MonitorTunables, mayHurry: Bool) -> Duration {
        let longest = tunables.proposeInterval
        let follows = mayHurry && !tunables.proposeIntervalIsSet
        let interval = follows ? min(longest, took + costOfOthers) : longest
        let quiet = lastTold.map { now - $0 } ?? longest
        if quiet < interval { return interval - quiet < Self.shortestWait ? .zero : interval - quiet }
        guard follows, !tunables.minWaitIsSet else { return tunables.minWait }
        // Ceph's minimum wait after an idle period, shortened in proportion to the interval.
        let wait = tunables.minWait.scaled(by: interval.inSeconds / max(longest.inSeconds, 1e-9))
        return wait < Self.shortestWait ? .zero : wait
    }
}
