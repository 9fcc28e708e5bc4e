import CephEncoding
import CephTypes
import MonitorStore
import StoreAnalysis

/// What happened in a cluster since its archive began, in order of time.
package struct ArchiveHistory {
    private let archive: Archive
    private let services: [String]
    private let log: LogChoice

    /// - Parameter services: of `StoreHistory.services`.
    package init(_ archive: Archive, services: [String], log: LogChoice) {
        (self.archive, self.services, self.log) = (archive, services, log)
    }

    /// Calls `body` with every event in a time.
    package func forEach(
        since: UTime?, until: UTime?, _ body: (HistoryEvent) throws -> Void
    ) throws {
        // Segments overlap: each begins with what the store still had.
        var seen: [String: UInt64] = [:]
        func tell(_ event: HistoryEvent) throws {
            guard event.version > seen[event.service] ?? 0 else { return }
            if let time = event.time, time < since ?? .zero || until.map({ time >= $0 }) ?? false { return }
            try body(event)
        }
        func note(_ events: [String: UInt64]) { seen.merge(events) { max($0, $1) } }
        for name in names(since: since) {
            var highest: [String: UInt64] = [:]
            func take(_ event: HistoryEvent) throws {
                highest[event.service] = max(highest[event.service] ?? 0, event.version)
                try tell(event)
            }
            if let told = try ToldEvents(name, archive.keys), !services.contains("mgrstat") {
                for event in told.events where services.contains(event.service) && log.includes(event) {
                    try take(event)
                }
            } else if archive.segments.contains(name) {
                let segment = try archive.segment(name)
                if let since, segment.last.time < since {
                    note(try segment.store().newestVersions())
                    continue
                }
                if let until, segment.first.time >= until, !seen.isEmpty { return }
                try segment.history(services: services, log: log, after: seen).forEach(take)
            }
            note(highest)
        }
    }

    /// The segments of a time, and the one before them: it has what the first of them tells again.
    private func names(since: UTime?) -> ArraySlice<SegmentName> {
        let names = archive.everySegment
        guard let since else { return names[...] }
        let first = names.lastIndex { name in
            // One that can't be read may have been told, and so stops nobody here.
            guard archive.segments.contains(name), let ends = try? archive.ends(of: name) else {
                return false
            }
            return ends.first.time <= since
        }
        return names[max((first ?? 0) - 1, 0)...]
    }
}

extension Segment {
    /// - Parameters:
    ///   - services: of `StoreHistory.services`.
    ///   - known: versions that need not be told again.
    func history(
        services: [String], log: LogChoice, after known: [String: UInt64]
    ) throws -> StoreHistory {
        var order = PaxosOrder()
        try add(to: &order)
        let reader = try everyVersion(
            without: services.contains("mgrstat") ? ["paxos"] : ["paxos", "mgrstat"])
        return try StoreHistory(reader: reader, order: order, services: services, log: log, after: known)
    }
}

extension Segment {
    /// Says when the segment's commits were made.
    fileprivate func add(to order: inout PaxosOrder) throws {
        try notes { note in
            let keys = note.operations.lazy.compactMap { operation -> StoreKey? in
                if case .put(let key, _) = operation { key } else { nil }
            }
            order.add(keys: keys, at: note.version, time: note.time)
        }
    }
}

extension Archive {
    /// When which version was committed, of all that is kept.
    package var order: PaxosOrder {
        get throws {
            var order = PaxosOrder()
            for name in segments { try segment(name).add(to: &order) }
            return order
        }
    }
}

extension KeyValueReader {
    /// The newest version of each service with a history.
    func newestVersions() throws -> [String: UInt64] {
        var versions: [String: UInt64] = [:]
        for service in StoreHistory.services { versions[service] = try version(service, "last_committed") }
        return versions
    }
}
