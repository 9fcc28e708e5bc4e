/// The leader's record of which OSDs miss heartbeats from which others (src/mon/OSDMonitor.h: `failure_info_t`).
///
/// Times are readings of the monotonic clock.
struct FailureReports {
    private struct Report {
        /// Since when the target has been silent.
        let since: Duration
        let operation: OperationTracker.Operation
    }

    /// By target and by reporter. At most one for each pair of OSDs.
    private var reports: [Int32: [Int32: Report]] = [:]
    /// The last election epoch in which this monitor led.
    private var electionEpoch: UInt32 = 0

    /// The OSDs that are reported as failed, in ascending order.
    var targets: [Int32] { reports.keys.sorted() }

    func reporters(of target: Int32) -> [Int32] { reports[target]?.keys.sorted() ?? [] }

    /// Since when the target has been silent for all of its reporters; nil if no OSD reports it.
    func failedSince(_ target: Int32) -> Duration? { reports[target]?.values.map(\.since).max() }

    /// The requests that brought the reports.
    var operations: [OperationTracker.Operation] { reports.values.flatMap { $0.values.map(\.operation) } }

    mutating func add(
        _ target: Int32, by reporter: Int32, since time: Duration, operation: OperationTracker.Operation
    ) {
        reports[target, default: [:]][reporter] = Report(since: time, operation: operation)
    }

    mutating func cancel(_ target: Int32, by reporter: Int32) {
        reports[target]?[reporter] = nil
        if reports[target]?.isEmpty ?? false { reports[target] = nil }
    }

    mutating func remove(_ target: Int32) { reports[target] = nil }

    /// Drops all reports if another monitor may have led since the last call, because cancellations went there.
    /// Reports survive a direct re-election, because peons that run ceph-mon do not send them again.
    mutating func lead(in epoch: UInt32) {
        // Each election takes two epochs.
        if epoch &- electionEpoch > 2 { reports = [:] }
        electionEpoch = epoch
    }
}
