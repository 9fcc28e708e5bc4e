import CephCluster
import CephCommon
import CephEncoding
import ClusterArchive
import StatusPage
import StoreHistory

/// The events, health and gaps that the timeline page shows.
struct Timeline: Sendable {
    /// Beyond this number, the oldest items are dropped. A day of flapping OSDs produces a few thousand.
    private static let maxItems = 100_000

    private var items: [TimelineItem] = []
    private var health = HealthTimeline()
    private(set) var gaps: [Archive.Gap] = []
    var observed = ObservedTimes()
    /// The time of the first state.
    private(set) var begin: Double?
    /// The time of the newest state when the archive was read.
    private(set) var end = 0.0
    /// Whether the archive's history has been read.
    private(set) var isRead = false
    /// The events that arrived while the history was being read.
    private var waiting: [HistoryEvent] = []
    private var newestVersions: [String: UInt64] = [:]

    /// Reads an archive's entire history, which can be slow.
    init(reading archive: Archive) throws {
        begin = try archive.firstTime?.inSeconds
        end = try archive.lastCommit?.time.inSeconds ?? 0
        gaps = try archive.gaps()
        observed.read(try archive.unobservedTimes(), until: try archive.lastCommit?.time)
        let services = [StorePrefix.monMap, StorePrefix.osdMap, StorePrefix.mdsMap, StorePrefix.log]
        try ArchiveHistory(archive, services: services, log: LogChoice(hasAudit: false, level: .info))
            .forEach(since: nil, until: nil) { insert($0) }
        isRead = true
    }

    /// Creates an empty timeline, which buffers new events until ``replace(_:)``.
    init() {}

    /// Replaces the contents with a timeline from the archive, and adds the buffered events that it lacks.
    mutating func replace(_ other: Timeline) {
        let meanwhile = waiting
        var times = observed
        times.read(from: other.observed)
        self = other
        observed = times
        let known = newestVersions
        for event in meanwhile where event.version > known[event.service] ?? 0 { insert(event) }
    }

    mutating func add(_ events: [HistoryEvent]) {
        guard isRead else {
            waiting += events
            return
        }
        for event in events { insert(event) }
    }

    private mutating func insert(_ event: HistoryEvent) {
        // Not the maximum: versions go back after a recovery.
        newestVersions[event.service] = event.version
        if event.service == StorePrefix.log, let time = event.time?.inSeconds {
            for line in event.changes {
                let level = String(line.prefix { $0 != " " })
                health.add(String(line.dropFirst(level.count + 1)), level: level, at: time)
            }
        }
        for item in TimelineItem.items(of: event) {
            // Log entries from peons can arrive out of order.
            let index = items.lastIndex { $0.time <= item.time }.map { $0 + 1 } ?? 0
            items.insert(item, at: index)
        }
        if items.count > Self.maxItems + Self.maxItems / 10 { items.removeFirst(items.count - Self.maxItems) }
        health.limit(to: Self.maxItems)
    }

    // MARK: Queries

    /// The last 500 items up to a time, oldest first.
    func events(until time: Double) -> ArraySlice<TimelineItem> {
        items[..<firstIndex(after: time)].suffix(500)
    }

    private func firstIndex(after time: Double) -> Int {
        var (low, high) = (0, items.count)
        while low < high {
            let middle = (low + high) / 2
            if items[middle].time <= time { low = middle + 1 } else { high = middle }
        }
        return low
    }

    func status(at time: Double) -> HealthStatus? { health.changes.last { $0.time <= time }?.status }

    /// A time range as JSON, reduced to the resolution of a screen.
    /// - Parameter now: the present, if commits have stopped arriving.
    func json(from: Double, to: Double, newest: Double, silentUntil now: UTime? = nil) -> [UInt8] {
        var formatter = CephFormatter.strict(.json)
        formatter.object("") { line in
            line.bool("read", isRead)
            line.float("begin", begin ?? newest)
            line.float("newest", newest)
            line.float("from", from)
            line.float("to", to)
            line.array("gaps") { list in
                for gap in gaps where gap.to.inSeconds > from && gap.from.inSeconds < to {
                    list.object("gap") {
                        $0.float("from", gap.from.inSeconds)
                        $0.float("to", gap.to.inSeconds)
                        $0.int("versions", gap.versions)
                    }
                }
            }
            line.array("unobserved") { list in
                for time in observed.unobserved(from: from, to: to, silentUntil: now) {
                    list.timeRange("time", time)
                }
            }
            line.array("health") { list in
                for change in worstHealth(from: from, to: to) {
                    list.object("change") {
                        $0.float("time", change.time)
                        $0.stream("status", change.status)
                    }
                }
            }
            line.array("marks") { list in
                for mark in marks(from: from, to: to) {
                    list.object("mark") {
                        $0.float("time", mark.item.time)
                        $0.string("row", mark.item.row.name)
                        $0.string("level", mark.item.level)
                        $0.string("text", mark.item.text)
                        $0.int("more", mark.more)
                    }
                }
            }
        }
        return formatter.drain()
    }

    private static let columns = 600.0

    /// Each column shows its worst status, so that a brief error stays visible.
    private func worstHealth(from: Double, to: Double) -> [HealthTimeline.Change] {
        let width = max((to - from) / Self.columns, 1e-3)
        var result: [HealthTimeline.Change] = []
        if let status = status(at: from) { result.append(HealthTimeline.Change(time: from, status: status)) }
        // The status at the end of the previous column, which may be better than its worst.
        var after: HealthTimeline.Change?
        for change in health.changes where change.time > from && change.time <= to {
            guard let last = result.last, change.time - last.time < width else {
                if let after, after.status != result.last?.status { result.append(after) }
                after = nil
                result.append(change)
                continue
            }
            if change.status < last.status {
                result[result.count - 1].status = change.status
                after = nil
            } else {
                after = HealthTimeline.Change(time: last.time + width, status: change.status)
            }
        }
        if let after, after.status != result.last?.status { result.append(after) }
        return result
    }

    /// One marker per row and column, with the number of other items that it stands for.
    private func marks(from: Double, to: Double) -> [(item: TimelineItem, more: Int)] {
        let width = max((to - from) / Self.columns, 1e-3)
        var result: [(item: TimelineItem, more: Int)] = []
        var last: [TimelineItem.Row: (column: Int, index: Int)] = [:]
        for item in items[firstIndex(after: from - 1e-6)..<firstIndex(after: to)] where item.row != .none {
            let column = Int((item.time - from) / width)
            if let seen = last[item.row], seen.column == column {
                let more = result[seen.index].more + 1
                // The marker shows the most severe item.
                if item.level != "[INF]", result[seen.index].item.level == "[INF]" {
                    result[seen.index].item = item
                }
                result[seen.index].more = more
            } else {
                last[item.row] = (column, result.count)
                result.append((item, 0))
            }
        }
        return result
    }
}
