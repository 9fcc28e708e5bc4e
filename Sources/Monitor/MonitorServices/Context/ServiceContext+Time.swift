import CephEncoding
import ConsensusTypes

/// The times by which a leader makes lasting decisions. Its own clock may be the one that is wrong.
extension ServiceContext {
    /// The time by which blocklist entries and mutes expire. Nothing expires until the clocks are compared.
    var earliestNow: UTime { quorum.agreedTime ?? .zero }

    /// The time from which new blocklist entries, mutes and service keys last.
    var latestNow: UTime { quorum.agreedTime ?? environment.now }

    /// Whether a daemon has missed its beacons. The previous quorum may have stopped working one timeout before anybody noticed,
    /// so a young quorum allows for that.
    /// - Parameter last: the ``QuorumView/time`` of the last beacon.
    func isOverdue(since last: Duration, grace: Duration) -> Bool {
        let isYoung = environment.monotonicTime - quorum.since < grace
        return quorum.time - last > grace + (isYoung ? tunables.leaseAckTimeout : .zero)
    }
}
