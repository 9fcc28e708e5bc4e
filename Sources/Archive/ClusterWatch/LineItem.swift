import CephEncoding
import CephTypes
import StatusPage
import StoreAnalysis

/// A mark on the line of time: something that somebody looks for. It names nobody, and no option and key: strangers may
/// see the page.
struct LineItem: Sendable, Equatable {
    /// The rows of the line.
    enum Row: Int, CaseIterable, Sendable {
        case monitors, osds, pools
        /// Said among the events, and no mark.
        case none

        var name: String { "\(self)" }
    }

    var time: Double
    var row: Row
    /// Of the cluster log.
    var level: String
    var text: String

    /// What an event of the history comes to here.
    static func items(of event: HistoryEvent) -> [LineItem] {
        guard let time = event.time?.seconds1970 else { return [] }
        func item(_ row: Row, _ level: String, _ text: String) -> LineItem {
            LineItem(time: time, row: row, level: level, text: text)
        }
        switch event.service {
        case "logm": return event.changes.compactMap { logLine($0).map { item($0.row, $0.level, $0.text) } }
        case "monmap":
            return event.changes.filter { !$0.hasPrefix("the oldest version") }.map {
                item(.monitors, $0.contains(" removed") ? "[WRN]" : "[INF]", $0.upTo(" at ["))
            }
        case "mdsmap":
            return event.changes.filter {
                $0.hasPrefix("file system") && ($0.contains(" created on") || $0.hasSuffix(" removed"))
            }.map { item(.pools, $0.hasSuffix(" removed") ? "[WRN]" : "[INF]", $0) }
        case "osdmap":
            let osds = event.changes.filter(isOfOSDs).map { $0.upTo(" at [") }
            var items = event.changes.filter(isOfPools).map {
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

    private static func isOfOSDs(_ change: String) -> Bool {
        if change.hasPrefix("flags ") { return true }
        guard change.hasPrefix("osd.") else { return false }
        let what = change.drop { $0 != " " }.dropFirst()
        return ["up at", "down", "removed", "created", "marked ", "restarted"].contains { what.hasPrefix($0) }
    }

    private static func isOfPools(_ change: String) -> Bool {
        guard change.hasPrefix("pool ") else { return false }
        // After the name, which may have any words.
        let what = change.lastIndex(of: "'").map { change[change.index(after: $0)...] } ?? change[...]
        if change.contains(" renamed to ") { return true }
        guard !change.contains(" snapshot"), !change.contains(" application") else { return false }
        return what.hasSuffix(") removed") || what.contains(" size ") || what.hasPrefix(" min_size ")
            || change.contains(") created: ")
    }

    /// Lines of the cluster log about elections and health, as the monitors' own page shows them.
    private static func logLine(_ line: String) -> (row: Row, level: String, text: String)? {
        guard line.hasPrefix("["), let end = line.firstIndex(of: " ") else { return nil }
        let (level, text) = (String(line[..<end]), String(line[line.index(after: end)...]))
        if text.hasPrefix("mon.") {
            return (text.contains(" is new leader") ? .monitors : .none, level, text)
        }
        return HealthLine.isAboutHealth(text) ? (.none, level, text) : nil
    }
}

extension String {
    fileprivate func upTo(_ mark: String) -> String {
        firstRange(of: mark).map { String(self[..<$0.lowerBound]) } ?? self
    }
}
