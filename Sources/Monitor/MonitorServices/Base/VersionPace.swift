import CephEncoding
import ConsensusTypes

/// Decides when a service's next version is due. Ceph proposes at most one version per
/// `paxos_propose_interval`, a second by default, for any cluster size. Here the interval adapts to the cost
/// of publishing the previous versions, up to that limit: a cluster of ten OSDs hardly waits, and one of ten
/// thousand keeps Ceph's pace.
struct VersionPace {
    /// The cost assumed for each daemon that receives a new map. With 10,000 daemons the interval equals
    /// Ceph's.
    static let costPerSubscriber = Duration.microseconds(100)
    /// Shorter waits are skipped, because the timer would cost as much.
    static let shortestWait = Duration.milliseconds(1)

    private var began: Duration?
    private var lastPublished: Duration?
    /// The time from encoding a version to publishing it, as a moving average so that one slow write has
    /// little effect.
    private var publishingTime = Duration.zero
    private var subscriberCost = Duration.zero

    /// Records that the next version is about to be encoded.
    mutating func begin(at now: Duration) { began = now }

    /// Records that a version has been sent to all subscribers.
    /// - Parameter cost: the estimated cost of the version to the subscribers.
    mutating func published(at now: Duration, cost: Duration) {
        lastPublished = now
        subscriberCost = cost
        guard let began else { return }
        publishingTime += (now - began - publishingTime) / 4
        self.began = nil
    }

    /// How long a change that arrives now waits to be batched with others.
    /// - Parameter isAdaptive: whether the interval adapts to the cost.
    func delay(at now: Duration, _ tunables: MonitorTunables, isAdaptive: Bool) -> Duration {
        let longest = tunables.proposeInterval
        let adapts = isAdaptive && !tunables.proposeIntervalIsSet
        let interval = adapts ? min(longest, publishingTime + subscriberCost) : longest
        let idle = lastPublished.map { now - $0 } ?? longest
        if idle < interval { return interval - idle < Self.shortestWait ? .zero : interval - idle }
        guard adapts, !tunables.minWaitIsSet else { return tunables.minWait }
        // Ceph's minimum wait after an idle period, shortened in proportion to the interval.
        let wait = tunables.minWait.scaled(by: interval.inSeconds / max(longest.inSeconds, 1e-9))
        return wait < Self.shortestWait ? .zero : wait
    }
}
