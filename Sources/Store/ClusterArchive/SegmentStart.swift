import CephCluster
import CephEncoding
import CephTypes
import MonitorStore
import NIOCore
import StoreHistory

/// How the full copy of a segment relates to the history before it.
///
/// A recovery from an older backup rolls a cluster back, and version numbers are then used a second time. So versions are
/// compared by value, not by number.
struct SegmentStart {
    /// The newest version of each service that the earlier history shares with the copy.
    private(set) var known: [String: UInt64] = [:]
    /// Whether the earlier history has versions that the copy lacks or contradicts.
    private(set) var isRollback = false

    /// - Parameters:
    ///   - copy: the full copy.
    ///   - before: the last state before it, if the archive still has one.
    ///   - reported: the newest version of each service in the events before the copy, which outlive thinned states.
    init(copy: ArchivedStore, before: ArchivedStore?, reported: [String: UInt64] = [:]) throws {
        for service in StoreHistory.services {
            let newest = try copy.version(.lastCommitted(service)) ?? 0
            let previous = try before?.version(.lastCommitted(service)) ?? 0
            var shared = min(newest, previous)
            while shared > 0, let value = try copy.value(of: Self.key(service, shared)),
                try before?.value(of: Self.key(service, shared)) != value
            { shared -= 1 }
            if shared < previous { isRollback = true }
            known[service] = shared < previous ? shared : max(shared, min(newest, reported[service] ?? 0))
        }
    }

    /// A key whose value identifies a version. The central configuration keeps its history among the config-keys.
    private static func key(_ service: String, _ version: UInt64) -> StoreKey {
        service == StorePrefix.config
            ? StoreKey(StorePrefix.configKeys, ConfigChangeSet.keyPrefix(of: version))
            : StoreKey(service, "\(version)")
    }
}

extension Archive {
    func start(of segment: Segment) throws -> SegmentStart {
        var before: Segment?
        for name in segments.reversed() where before == nil && name.number < segment.name.number {
            before = try unlessCorrupt(self.segment(name))
        }
        var reported: [String: UInt64] = [:]
        if let name = allSegments.last(where: { $0.number < segment.name.number }) {
            // Without readable events, some versions are reported twice.
            for event in (try? EventsFile(name, keys))?.events ?? [] {
                reported[event.service] = max(reported[event.service] ?? 0, event.version)
            }
        }
        return try SegmentStart(
            copy: segment.copy(), before: before?.isReadable == true ? before?.store() : nil,
            reported: reported)
    }

    /// Every version that led to a state, with the order of their commits. Versions that a rollback discarded are left
    /// out.
    /// - Parameters:
    ///   - prefixes: the store prefixes to leave out.
    ///   - warn: is called for each corrupt file.
    package func ancestry(
        of state: State, without prefixes: Set<String>, warn: (String) -> Void
    ) throws -> (store: ArchivedStore, order: PaxosOrder) {
        var chain: [Segment] = []
        var isRollback = false
        for name in segments.reversed() where name.number <= state.segment.number {
            guard let segment = try unlessCorrupt(segment(name), report: warn) else { continue }
            if let later = chain.last {
                let isSeamless =
                    (later.first.version, later.first.checksum) == (
                        segment.last.version, segment.last.checksum
                    )
                isRollback =
                    try !isSeamless && SegmentStart(copy: later.copy(), before: segment.store()).isRollback
                // Only the parts of a segment are needed from here on.
                later.contents.dropCache()
                if isRollback { break }
                if let loss = segment.loss { warn(loss) }
            }
            chain.append(segment)
        }
        chain.reverse()
        let parts = chain.flatMap(\.parts)
        let newest = parts.count - (chain.last?.parts.count ?? 0)
        let store = try ArchivedStore.everyVersion(in: PartContents(parts), without: prefixes) {
            part, entry in
            part < newest || entry.version <= state.mark.version
        }
        return (store, try PaxosOrder(of: chain, afterRollback: isRollback))
    }
}

extension PaxosOrder {
    /// The order of the commits of consecutive segments.
    /// - Parameter afterRollback: whether to begin with the Paxos log in the first copy. The commits between a rollback and
    ///   that copy are in no segment.
    init(of segments: [Segment], afterRollback: Bool) throws {
        if afterRollback, let first = segments.first {
            try self.init(reader: first.copy())
        } else {
            self.init()
        }
        for segment in segments {
            try segment.forEachCommit { entry in
                let keys = entry.operations.lazy.compactMap { operation -> StoreKey? in
                    if case .put(let key, _) = operation { key } else { nil }
                }
                add(keys: keys, at: entry.version, time: entry.time)
            }
        }
    }
}
