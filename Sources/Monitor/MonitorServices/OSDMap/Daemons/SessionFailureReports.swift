import CephMessages
import ConsensusTypes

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

    struct Key: Hashable {
        let target: Int32
        let reporter: Int32
    }

    /// At most one for each pair of OSDs.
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

    /// The reports that match, in an order that is the same in every run.
    func keys(where matches: (Report) -> Bool) -> [Key] {
        reports.compactMap { matches($0.value) ? $0.key : nil }.sorted {
            ($0.target, $0.reporter) < ($1.target, $1.reporter)
        }
    }

    /// Removes and returns a report, unless it was submitted in this election epoch.
    mutating func take(_ key: Key, unlessSubmittedIn epoch: UInt32) -> Report? {
        reports[key]?.electionEpoch == epoch ? nil : reports.removeValue(forKey: key)
    }

    /// Removes and returns the reports that match.
    mutating func take(where matches: (Report) -> Bool) -> [Report] {
        keys(where: matches).compactMap { reports.removeValue(forKey: $0) }
    }
}
