import CephCluster
import CephCommon
import CephEncoding
import Monitor
import MonitorServices

/// Elections and health changes as JSON, oldest first. They are extracted from the cluster log, and each log
/// line is read only once.
package struct EventPicture {
    package let version: UInt64
    let text: String

    /// The times for which nothing shows a quorum, in seconds since 1970.
    let unobserved: [ClosedRange<Double>]

    private let lines: [LogEntry]
    private var evidence = QuorumEvidence()

    /// The maximum number of events; older events are dropped.
    private static let most = 500

    /// - Parameter earlier: a previous picture of the same log, which may hold lines that have since been
    ///   trimmed.
    package init(_ log: LogService, after earlier: EventPicture? = nil) {
        version = log.lastCommitted
        let known = earlier.flatMap { $0.version <= log.lastCommitted ? $0 : nil }
        let all = (try? log.lines(after: known?.version ?? 0)) ?? []
        let new = all.filter(Self.isShown)
        let versions = (try? log.versions(after: known?.version ?? 0)) ?? []
        // Lines outlive their versions. Only their order then shows when they were committed.
        let inVersions = versions.joined().count { $0.channel == LogChannel.cluster }
        evidence = known?.evidence ?? QuorumEvidence()
        for commit in all.dropLast(inVersions).map({ [$0] }) + versions { evidence.add(commit) }
        unobserved = evidence.unobserved
        // Lines from peons arrive late, so sort by time.
        let lines = Array(((known?.lines ?? []) + new).sorted { $0.stamp < $1.stamp }.suffix(Self.most))
        self.lines = lines
        text = Self.text(lines.map { ($0.stamp.inSeconds, "\($0.priority)", $0.message) })
    }

    /// Creates the picture from an archive's events, oldest first.
    package init(
        described events: some Sequence<(time: Double, level: String, text: String)>,
        unobserved: [ClosedRange<Double>]
    ) {
        version = 0
        lines = []
        self.unobserved = unobserved
        text = Self.text(events.suffix(Self.most))
    }

    private static func text(_ events: some Sequence<(time: Double, level: String, text: String)>) -> String {
        var formatter = CephFormatter.strict(.json)
        formatter.array("") { list in
            for event in events {
                list.object("event") {
                    $0.float("time", event.time)
                    $0.string("level", event.level)
                    $0.string("text", event.text)
                }
            }
        }
        return formatter.text
    }

    private static func isShown(_ line: LogEntry) -> Bool {
        guard line.name.type == .mon else { return false }
        return line.message.hasPrefix("mon.") || line.message.hasPrefix("Health check")
            || line.message.hasPrefix("Cluster is now healthy")
    }
}

extension CephFormatter {
    /// Writes a range of seconds since 1970.
    package mutating func timeRange(_ name: String, _ range: ClosedRange<Double>) {
        object(name) {
            $0.float("from", range.lowerBound)
            $0.float("to", range.upperBound)
        }
    }
}
