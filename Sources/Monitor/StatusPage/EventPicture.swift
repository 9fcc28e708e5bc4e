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

    private let lines: [LogEntry]

    /// The maximum number of events; older events are dropped.
    private static let most = 500

    /// - Parameter earlier: a previous picture of the same log, which may hold lines that have since been
    ///   trimmed.
    package init(_ log: LogService, after earlier: EventPicture? = nil) {
        version = log.lastCommitted
        let known = earlier.flatMap { $0.version <= log.lastCommitted ? $0 : nil }
        let new = ((try? log.lines(after: known?.version ?? 0)) ?? []).filter(Self.isShown)
        // Lines from peons arrive late, so sort by time.
        let lines = Array(((known?.lines ?? []) + new).sorted { $0.stamp < $1.stamp }.suffix(Self.most))
        self.lines = lines
        text = Self.text(lines.map { ($0.stamp.seconds1970, "\($0.priority)", $0.message) })
    }

    /// Creates the picture from an archive's events, oldest first.
    package init(described events: some Sequence<(time: Double, level: String, text: String)>) {
        (version, lines) = (0, [])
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

extension UTime {
    /// The time in fractional seconds since 1970, for JavaScript.
    package var seconds1970: Double { Double(seconds) + Double(nanoseconds) / 1e9 }
}
