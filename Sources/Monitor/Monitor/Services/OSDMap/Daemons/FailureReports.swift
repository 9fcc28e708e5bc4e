import CephTypes

/// The leader's record of which OSDs miss heartbeats from which others (src/mon/OSDMonitor.h: `failure_info_t`).
///
/// Times are readings of the monotonic clock.
struct FailureReports {
    /// By target and by reporter: since when the target has been silent.
    private var silentSince: [Int32: [Int32: Duration]] = [:]
    /// The last election epoch in which this monitor led.
    private var electionEpoch: UInt32 = 0

    /// The OSDs that are reported as failed, in ascending order.
    var targets: [Int32] { silentSince.keys.sorted() }

    func reporters(of target: Int32) -> [Int32] { silentSince[target]?.keys.sorted() ?? [] }

    /// Since when the target has been silent for all of its reporters; nil if no OSD reports it.
    func failedSince(_ target: Int32) -> Duration? { silentSince[target]?.values.max() }

    mutating func add(_ target: Int32, by reporter: Int32, since time: Duration) {
        silentSince[target, default: [:]][reporter] = time
    }

    mutating func cancel(_ target: Int32, by reporter: Int32) {
        silentSince[target]?[reporter] = nil
        if silentSince[target]?.isEmpty ?? false { silentSince[target] = nil }
    }

    mutating func remove(_ target: Int32) { silentSince[target] = nil }

    /// Drops all reports if another monitor may have led since the last call, because cancellations went there.
    /// Reports survive a direct re-election, because peons that run ceph-mon do not send them again.
    mutating func lead(in epoch: UInt32) {
        // Each election takes two epochs.
        if epoch &- electionEpoch > 2 { silentSince = [:] }
        electionEpoch = epoch
    }
}
