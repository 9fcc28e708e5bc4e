import CephCommon
import CephEncoding
import MonitorStore
import StoreHistory

/// The events of a cluster since its archive began, oldest first.
package struct ArchiveHistory {
    private let archive: Archive
    private let services: [String]
    private let log: LogChoice

    /// - Parameter services: a subset of `StoreHistory.services`.
    package init(_ archive: Archive, services: [String], log: LogChoice) {
        (self.archive, self.services, self.log) = (archive, services, log)
    }

    /// Calls `body` with every event in a time range.
    /// - Parameter warn: is called for each corrupt file. The history continues after it.
    package func forEach(
        since: UTime?, until: UTime?, warn: (String) -> Void = { _ in }, _ body: (HistoryEvent) throws -> Void
    ) throws {
        func isInRange(_ event: HistoryEvent) -> Bool {
            guard let time = event.time else { return true }
            return time >= since ?? .zero && until.map { time < $0 } ?? true
        }
        func warnOfLoss(_ loss: String) { warn("\(loss); the history may be incomplete") }
        for name in names(since: since) {
            let hasStates = archive.segments.contains(name)
            if !hasStates || !services.contains(StorePrefix.mgrStat),
                let file = try archive.unlessCorrupt(EventsFile(name, archive.keys), report: warnOfLoss)
                    ?? nil
            {
                for event in file.events where services.contains(event.service) && log.includes(event) {
                    if isInRange(event) { try body(event) }
                }
            } else if hasStates,
                let segment = try archive.unlessCorrupt(archive.segment(name), report: warnOfLoss)
            {
                if let loss = segment.loss { warnOfLoss(loss) }
                if let since, segment.last.time < since { continue }
                try archive.forEachNewEvent(in: segment, services: services, log: log, where: isInRange, body)
                if let until, segment.first.time >= until { return }
            }
        }
    }

    /// The segments that can have events at or after a time.
    private func names(since: UTime?) -> ArraySlice<SegmentName> {
        let names = archive.allSegments
        guard let since else { return names[...] }
        let first = names.lastIndex { name in
            // An unreadable segment may still have an events file.
            guard archive.segments.contains(name), let ends = try? archive.ends(of: name) else {
                return false
            }
            return ends.first.time <= since
        }
        return names[max((first ?? 0) - 1, 0)...]
    }
}

extension Archive {
    /// Calls `body` with the events of a segment that the segments before it do not have. Segments overlap, because each
    /// full copy contains recent versions.
    func forEachNewEvent(
        in segment: Segment, services: [String], log: LogChoice,
        where isWanted: (HistoryEvent) -> Bool = { _ in true }, _ body: (HistoryEvent) throws -> Void
    ) throws {
        let start = try start(of: segment)
        let order = try PaxosOrder(of: [segment], afterRollback: start.isRollback)
        let reader = try segment.everyVersion(
            without: services.contains(StorePrefix.mgrStat)
                ? [StorePrefix.paxos] : [StorePrefix.paxos, StorePrefix.mgrStat])
        try StoreHistory(reader: reader, order: order, services: services, log: log, after: start.known)
            .forEach(where: { $0.version > start.known[$0.service] ?? 0 && isWanted($0) }, body)
    }
}
