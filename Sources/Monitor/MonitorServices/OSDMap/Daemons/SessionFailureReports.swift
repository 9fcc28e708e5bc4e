import CephMessages
import Consensus

/// The open failure reports of the OSDs that are connected to this monitor.
///
/// An OSD sends a report once for each session, and a new leader knows none of the reports. So the monitor that has the
/// session keeps the report, and submits it again after each election.
struct SessionFailureReports {
    struct Report {
        let connection: ConnectionID
        let message: MOSDFailure
        /// Since when the target has been silent, on the monotonic clock.
        let since: Duration
        /// The election epoch in which the report was last submitted.
        let electionEpoch: UInt32
    }

    private struct Key: Hashable {
        let target: Int32
        let reporter: Int32
    }

    private var reports: [Key: Report] = [:]

    func contains(_ target: Int32, by reporter: Int32) -> Bool {
        reports[Key(target: target, reporter: reporter)] != nil
    }

    mutating func add(_ report: Report, by reporter: Int32) {
        reports[Key(target: report.message.targetOSD, reporter: reporter)] = report
    }

    mutating func cancel(_ target: Int32, by reporter: Int32) {
        reports[Key(target: target, reporter: reporter)] = nil
    }

    /// Removes the reports that match, and returns them in an order that is the same in every run.
    mutating func take(where matches: (Report) -> Bool) -> [Report] {
        let found = reports.filter { matches($0.value) }
        for key in found.keys { reports[key] = nil }
        return found.sorted { ($0.key.target, $0.key.reporter) < ($1.key.target, $1.key.reporter) }
            .map(\.value)
    }
}
