import CephEncoding
import CephTypes
import ClusterArchive
import StatusPage
import StoreAnalysis

/// What happened in a cluster and when, for a page on which one drags the time.
struct TimeLine: Sendable {
    /// Older marks go first. A cluster whose OSDs flap all day makes some thousand.
    private static let most = 100_000

    private var items: [LineItem] = []
    private var health = HealthLine()
    private(set) var gaps: [Archive.Gap] = []
    /// Of the first state.
    private(set) var begin: Double?
    /// Of the newest one, when the archive was read.
    private(set) var end = 0.0
    /// Whether what lies before the program's start was read.
    private(set) var isRead = false
    /// What came while that was being read.
    private var waiting: [HistoryEvent] = []
    private var told: [String: UInt64] = [:]

    /// Reads what an archive has. This may take a while.
    init(reading archive: Archive) throws {
        begin = try archive.firstTime?.seconds1970
        end = try archive.lastCommit?.time.seconds1970 ?? 0
        gaps = try archive.gaps()
        let services = ["monmap", "osdmap", "mdsmap", "logm"]
        try ArchiveHistory(archive, services: services, log: LogChoice(hasAudit: false, level: .info))
            .forEach(since: nil, until: nil) { take($0) }
        isRead = true
    }

    /// An empty line, for events from now on.
    init() {}

    /// Takes the place of an empty line, and goes on with what came meanwhile.
    mutating func replace(_ other: TimeLine) {
        let meanwhile = waiting
        self = other
        let known = told
        for event in meanwhile where event.version > known[event.service] ?? 0 { take(event) }
    }

    mutating func add(_ events: [HistoryEvent]) {
        guard isRead else {
            waiting += events
            return
        }
        for event in events { take(event) }
    }

    private mutating func take(_ event: HistoryEvent) {
        // Not the maximum: versions go back after a recovery.
        told[event.service] = event.version
        if event.service == "logm", let time = event.time?.seconds1970 {
            for line in event.changes {
                let level = String(line.prefix { $0 != " " })
                health.take(String(line.dropFirst(level.count + 1)), level: level, at: time)
            }
        }
        for item in LineItem.items(of: event) {
            // What peons say comes later.
            let place = items.lastIndex { $0.time <= item.time }.map { $0 + 1 } ?? 0
            items.insert(item, at: place)
        }
        if items.count > Self.most + Self.most / 10 { items.removeFirst(items.count - Self.most) }
        health.limit(to: Self.most)
    }

    // MARK: Looking

    /// Everything up to a time, the newest last.
    func events(until time: Double) -> ArraySlice<LineItem> {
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

    /// The part between two times as JSON, no finer than a screen shows.
    func json(from: Double, to: Double, newest: Double) -> [UInt8] {
        var formatter = CephFormatter(.json)
        formatter.object("") { line in
            line.bool("read", isRead)
            line.float("begin", begin ?? newest)
            line.float("newest", newest)
            line.float("from", from)
            line.float("to", to)
            line.array("gaps") { list in
                for gap in gaps where gap.to.seconds1970 > from && gap.from.seconds1970 < to {
                    list.object("gap") {
                        $0.float("from", gap.from.seconds1970)
                        $0.float("to", gap.to.seconds1970)
                        $0.int("versions", gap.versions)
                    }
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

    /// A short error must not vanish between two columns: each has the worst that it saw.
    private func worstHealth(from: Double, to: Double) -> [HealthLine.Change] {
        let width = max((to - from) / Self.columns, 1e-3)
        var result: [HealthLine.Change] = []
        if let status = status(at: from) { result.append(HealthLine.Change(time: from, status: status)) }
        // The status at the end of the column that was seen last, which may be better than its worst.
        var after: HealthLine.Change?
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
                after = HealthLine.Change(time: last.time + width, status: change.status)
            }
        }
        if let after, after.status != result.last?.status { result.append(after) }
        return result
    }

    /// One mark a row and column, with the number of those that it hides.
    private func marks(from: Double, to: Double) -> [(item: LineItem, more: Int)] {
        let width = max((to - from) / Self.columns, 1e-3)
        var result: [(item: LineItem, more: Int)] = []
        var last: [LineItem.Row: (column: Int, index: Int)] = [:]
        for item in items[firstIndex(after: from - 1e-6)..<firstIndex(after: to)] where item.row != .none {
            let column = Int((item.time - from) / width)
            if let seen = last[item.row], seen.column == column {
                let more = result[seen.index].more + 1
                // Of several, the page shows the worst.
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
