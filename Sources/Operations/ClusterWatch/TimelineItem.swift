import CephCommon
import CephEncoding
import StatusPage
import StoreHistory

/// An event on the timeline. It contains no client names, options or keys, because the page needs no
/// authentication.
struct TimelineItem: Sendable, Equatable {
    /// The rows of the timeline.
    enum Row: Int, CaseIterable, Sendable {
        case monitors, osds, pools
        /// Listed among the events, without a marker on the timeline.
        case none

        var name: String { "\(self)" }
    }

    var time: Double
    var row: Row
    /// The log level, such as `[WRN]`.
    var level: String
    var text: String

    /// The items for a history event.
    static func items(of event: HistoryEvent) -> [TimelineItem] {
        guard let time = event.time?.inSeconds else { return [] }
        func item(_ row: Row, _ level: String, _ text: String) -> TimelineItem {
            TimelineItem(time: time, row: row, level: level, text: text)
        }
        switch event.service {
        case StorePrefix.log:
            return event.changes.compactMap { logLine($0).map { item($0.row, $0.level, $0.text) } }
        case StorePrefix.monMap:
            return event.changes.filter { !$0.hasPrefix("the oldest version") }.map {
                item(.monitors, $0.contains(" removed") ? "[WRN]" : "[INF]", $0.upTo(" at ["))
            }
        case StorePrefix.mdsMap:
            return event.changes.filter {
                $0.hasPrefix("file system") && ($0.contains(" created on") || $0.hasSuffix(" removed"))
            }.map { item(.pools, $0.hasSuffix(" removed") ? "[WRN]" : "[INF]", $0) }
        case StorePrefix.osdMap:
            let osds = event.changes.filter(isAboutOSDs).map { $0.upTo(" at [") }
            var items = event.changes.filter(isAboutPools).map {
                item(.pools, $0.hasSuffix(" removed") ? "[WRN]" : "[INF]", $0.upTo(": "))
            }
            if !osds.isEmpty {
                let isBad = osds.contains { $0.hasSuffix(" down") || $0.hasSuffix(" removed") }
                items.append(item(.osds, isBad ? "[WRN]" : "[INF]", listed(osds)))
            }
            return items
        default: return []
        }
    }

    private static func listed(_ changes: [String]) -> String {
        let more = changes.count > 6 ? ", and \(changes.count - 6) more changes" : ""
        return changes.prefix(6).joined(separator: ", ") + more
    }

    private static func isAboutOSDs(_ change: String) -> Bool {
        if change.hasPrefix("flags ") { return true }
        guard change.hasPrefix("osd.") else { return false }
        let what = change.drop { $0 != " " }.dropFirst()
        return ["up at", "down", "removed", "created", "marked ", "restarted"].contains { what.hasPrefix($0) }
    }

    private static func isAboutPools(_ change: String) -> Bool {
        guard change.hasPrefix("pool ") else { return false }
        // Only the text after the pool name counts, because a name may contain any word.
        let what = change.lastIndex(of: "'").map { change[change.index(after: $0)...] } ?? change[...]
        if change.contains(" renamed to ") { return true }
        guard !change.contains(" snapshot"), !change.contains(" application") else { return false }
        return what.hasSuffix(") removed") || what.contains(" size ") || what.hasPrefix(" min_size ")
            || change.contains(") created: ")
    }

    /// Selects the log lines about elections and health, like the monitor's status page.
    private static func logLine(_ line: String) -> (row: Row, level: String, text: String)? {
        guard line.hasPrefix("["), let end = line.firstIndex(of: " ") else { return nil }
        let (level, text) = (String(line[..<end]), String(line[line.index(after: end)...]))
        if text.hasPrefix("mon.") {
            return (text.contains(" is new leader") ? .monitors : .none, level, text)
        }
        return HealthTimeline.isAboutHealth(text) ? (.none, level, text) : nil
    }
}

extension String {
    fileprivate func upTo(_ mark: String) -> String {
        firstRange(of: mark).map { String(self[..<$0.lowerBound]) } ?? self
    }
}
