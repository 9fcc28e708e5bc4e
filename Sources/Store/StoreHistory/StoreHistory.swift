import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import StoreContents
import StoreModel

/// The history of a cluster, from the versions in its monitor's store, with all services merged in time order.
///
/// Only the previous state of each service is kept. A version is described by comparing the two states, so
/// that incrementals and full maps give the same result. A version without a timestamp gets an estimate
/// (``PaxosOrder``), marked with `~`. The versions of one service keep their order even if the clock was set
/// back.
package struct StoreHistory {
    /// Services with a history, in the order in which events of the same time are shown.
    package static let services = [
        StorePrefix.monMap, StorePrefix.osdMap, StorePrefix.mdsMap, StorePrefix.mgr, StorePrefix.mgrStat,
        StorePrefix.auth, StorePrefix.config, StorePrefix.keyValues, StorePrefix.gateways, StorePrefix.log,
    ]
    /// The services that are shown by default. `mgrstat` is left out because it has a version every few
    /// seconds.
    package static let usualServices = services.filter { $0 != StorePrefix.mgrStat }

    private let sources: [HistorySource]

    /// - Parameters:
    ///   - services: names from ``services``; others are ignored.
    ///   - log: the filter for the service `logm`.
    package init(
        reader: any KeyValueReader, services: [String] = usualServices, log: LogChoice = LogChoice()
    ) throws {
        try self.init(
            reader: reader, order: PaxosOrder(reader: reader), services: services, log: log)
    }

    /// - Parameters:
    ///   - order: the commit order and times of the versions.
    ///   - known: the newest version of each service that the caller already knows. Events up to it may be skipped.
    package init(
        reader: any KeyValueReader, order: PaxosOrder, services: [String], log: LogChoice,
        after known: [String: UInt64] = [:]
    ) throws {
        let histories = Self.services.filter(services.contains).compactMap {
            Self.history(of: $0, in: reader, log)
        }
        self.init(
            sources: try histories.map { try HistorySource($0, order: order, after: known[$0.service] ?? 0) })
    }

    init(sources: [HistorySource]) { self.sources = sources }

    /// Calls `body` with every wanted event in order.
    /// - Parameter isWanted: sees an event before its changes are described, which saves that work for the others.
    package func forEach(
        where isWanted: (HistoryEvent) -> Bool = { _ in true }, _ body: (HistoryEvent) throws -> Void
    ) rethrows {
        var last: UTime?
        while let (source, key) = next() {
            guard var next = source.take() else { return }
            if next.event.time == nil { next.event.time = last ?? key }
            last = next.event.time
            guard isWanted(next.event) else { continue }
            try body(next.event.with(changes: next.describe()))
        }
    }

    /// The source with the next event, and the earliest time of all.
    private func next() -> (HistorySource, UTime?)? {
        var best: (source: HistorySource, head: HistorySource.Keyed)?
        var earliest: UTime?
        for source in sources {
            guard let head = source.peek() else { continue }
            earliest = [earliest, head.key].compactMap(\.self).min()
            guard let current = best else {
                best = (source, head)
                continue
            }
            if Self.precedes(head, current.head) { best = (source, head) }
        }
        return best.map { ($0.source, earliest) }
    }

    /// Sorts by time, then by Paxos version. An event without a time comes first: it is older than all
    /// others.
    private static func precedes(_ left: HistorySource.Keyed, _ right: HistorySource.Keyed) -> Bool {
        guard let first = left.key else { return right.key != nil }
        guard let second = right.key else { return false }
        return (first, left.position) < (second, right.position)
    }

    private static func history(
        of service: String, in reader: any KeyValueReader, _ log: LogChoice
    ) -> (any ServiceHistory)? {
        switch service {
        case StorePrefix.monMap: FullMapHistory<MonMap>(service: service, reader: reader)
        case StorePrefix.mdsMap: FullMapHistory<FSMap>(service: service, reader: reader)
        case StorePrefix.mgr: FullMapHistory<MgrMap>(service: service, reader: reader)
        case StorePrefix.mgrStat: FullMapHistory<MgrStat>(service: service, reader: reader)
        case StorePrefix.gateways: FullMapHistory<NVMeofMap>(service: service, reader: reader)
        case StorePrefix.osdMap: OSDMapHistory(reader: reader)
        case StorePrefix.auth: AuthHistory(reader: reader)
        case StorePrefix.config: ConfigHistory(reader: reader)
        case StorePrefix.keyValues: KeyValueHistory(reader: reader)
        case StorePrefix.log: LogHistory(reader: reader, choice: log)
        default: nil
        }
    }
}

/// A map that can describe its differences from an earlier version.
package protocol HistoryMap: CephRecord {
    /// - Parameter old: nil if there is no earlier version.
    func changes(since old: Self?) -> [String]
    /// The time at which it was made, if it contains that.
    func time(since old: Self?) -> UTime?
    /// Whether that time may be long before the commit.
    func mayHaveEarlyTime(since old: Self?) -> Bool
}

extension HistoryMap {
    package func mayHaveEarlyTime(since old: Self?) -> Bool { false }
}

/// The history of a service that stores a full map for each version.
struct FullMapHistory<Map: HistoryMap>: ServiceHistory {
    let service: String
    let reader: any KeyValueReader
    /// The last readable map.
    private var previous: Map?

    init(service: String, reader: any KeyValueReader) {
        self.service = service
        self.reader = reader
    }

    func versions() throws -> [UInt64] { try reader.storedVersions(of: service) }

    mutating func moments(of version: UInt64) throws -> [HistoryMoment] {
        let map = try Map.decode(from: try reader.value(of: service, version))
        defer { previous = map }
        let changes = map.changes(since: previous)
        guard !changes.isEmpty else { return [] }
        var moment = HistoryMoment(time: map.time(since: previous), changes)
        moment.mayBeEarly = map.mayHaveEarlyTime(since: previous)
        return [moment]
    }
}
