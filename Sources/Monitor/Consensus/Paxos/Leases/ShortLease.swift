/// Adapts the length of short leases: it starts at `mon_short_lease` and grows after false alarms.
///
/// A quorum member that is silent for a whole lease is presumed dead. If it reappears soon after, the hosts
/// or the network are merely slow and more elections would not help, so the length doubles. The limit is
/// `mon_lease`, at which Ceph's own timeouts apply. If a majority goes silent, one monitor after another, and
/// returns, even an election may take seconds, so the length jumps to its maximum.
///
/// The length halves after each quiet period. That period is one minute at first and doubles with every
/// further false alarm, up to an hour.
struct ShortLease {
    /// The minimum lease duration. Shorter leases would only waste CPU time.
    static let minimum = Duration.milliseconds(100)
    private static let maximumDoublings = 4
    /// A monitor that reappears later than this was down, not slow.
    private static let falseAlarmWindow = Duration.seconds(3)
    /// How long a monitor that went silent and returned counts toward a majority of such monitors.
    private static let returnWindow = Duration.seconds(30)

    private var doublings = 0
    private var lastDoubled = Duration.zero
    private var quietTime = Duration.seconds(30)
    /// When each rank was presumed dead, for the ranks that have not been heard from since.
    private var missed: [Int: Duration] = [:]
    /// When each rank was presumed dead, for the ranks that have since returned.
    private var returned: [Int: Duration] = [:]

    func doublings(at now: Duration) -> Int {
        max(0, doublings - Int((now - lastDoubled) / quietTime))
    }

    mutating func double(at now: Duration) { lengthen(to: doublings(at: now) + 1, at: now) }

    private mutating func lengthen(to count: Int, at now: Duration) {
        adopt(count, at: now)
        quietTime = min(quietTime * 2, .seconds(3600))
    }

    /// Raises the number of doublings to that of another quorum member, if that is higher.
    mutating func adopt(_ others: Int, at now: Duration) {
        guard others > doublings(at: now) else { return }
        (doublings, lastDoubled) = (min(others, Self.maximumDoublings), now)
    }

    /// Records that these ranks are presumed dead.
    mutating func miss(_ ranks: [Int], at now: Duration) {
        for rank in ranks { missed[rank] = now }
    }

    /// Records an election message from a monitor, which proves that it is alive.
    /// - Parameter majority: the number of monitors that form a majority.
    mutating func heard(from rank: Int, at now: Duration, majority: Int) {
        guard let since = missed.removeValue(forKey: rank) else { return }
        returned[rank] = since
        returned = returned.filter { now - $0.value < Self.returnWindow }
        // Monitors that went silent at the same moment count once: a single fault may have cut them all off.
        if Set(returned.values).count >= majority {
            lengthen(to: Self.maximumDoublings, at: now)
        } else if now - since < Self.falseAlarmWindow {
            double(at: now)
        }
    }
}

extension QuorumMember {
    /// The current length of a short lease.
    var shortLeaseLength: Duration {
        let length = tunables.shortLease * (1 << shortLease.doublings(at: environment.monotonicTime))
        return min(max(length, ShortLease.minimum), tunables.lease)
    }
}
