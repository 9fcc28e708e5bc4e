import CephCluster
import CephCommon
import CephEncoding
import MonitorStore
import NIOCore
import StoreCheck

/// A part of a cluster's state that only monitors keep, and the old store that has the newest intact version of it.
package struct RescuedService: Sendable {
    /// A group of prefixes that must come from the same store.
    struct Kind: Sendable {
        /// The name shown in reports.
        let title: String
        /// The service whose versions determine which store is the newest.
        let service: String
        /// Prefixes without versions of their own.
        var others: [String] = []
    }

    static let kinds = [
        Kind(
            title: "configuration and config-keys", service: StorePrefix.keyValues,
            others: [StorePrefix.configKeys, StorePrefix.config]),
        Kind(
            title: "file systems", service: StorePrefix.mdsMap,
            others: [StorePrefix.mdsMetadata, StorePrefix.mdsHealth]),
        Kind(
            title: "manager modules", service: StorePrefix.mgr,
            others: [StorePrefix.mgrMetadata, StorePrefix.mgrCommands]),
        Kind(title: "statistics", service: StorePrefix.mgrStat),
        Kind(title: "NVMe-oF gateways", service: StorePrefix.gateways),
        Kind(title: "cluster log", service: StorePrefix.log),
        Kind(title: "health mutes", service: StorePrefix.health),
    ]

    let kind: Kind
    /// The path of the old store.
    package let source: String
    /// Version of the service; 0 if it has none.
    package let version: UInt64
    package var title: String { kind.title }

    /// Nil if no old store has it.
    /// - Parameter sources: the newest first.
    init?(_ kind: Kind, in sources: [StoreSource]) {
        let found = sources.compactMap { source in Self.version(of: kind, in: source).map { (source, $0) } }
        // Of two stores with the same version, prefer an intact one.
        guard let best = found.max(by: { ($0.1, $1.0.gaps.count) < ($1.1, $0.0.gaps.count) }) else {
            return nil
        }
        (self.kind, source, version) = (kind, best.0.name, best.1)
    }

    private static func version(of kind: Kind, in source: StoreSource) -> UInt64? {
        switch kind.service {
        case StorePrefix.keyValues:
            guard !source.keys(of: StorePrefix.configKeys).isEmpty else { return nil }
            // Before 15.2 there was no service of this name.
            return (source.version(.lastCommitted(StorePrefix.keyValues)) ?? 0)
                &+ (source.version(.lastCommitted(StorePrefix.config)) ?? 0)
        case StorePrefix.health: return source.version(.lastCommitted(StorePrefix.health))
        case StorePrefix.log: return logRange(in: source)?.upperBound
        default: return source.intactVersions(of: kind.service)?.upperBound
        }
    }

    /// The versions of the log that lead from a summary to the newest; a monitor reads these when it starts.
    private static func logRange(in source: StoreSource) -> ClosedRange<UInt64>? {
        guard let intact = source.intactVersions(of: StorePrefix.log),
            let latest = latestSummary(intact, source),
            latest >= intact.lowerBound || latest == intact.lowerBound &- 1
        else { return nil }
        return intact
    }

    private static func latestSummary(_ range: ClosedRange<UInt64>, _ source: StoreSource) -> UInt64? {
        source.keys(of: StorePrefix.log).compactMap { fullNumber($0) }
            .filter { $0 <= range.upperBound && source.isIntact(.full(StorePrefix.log, $0)) }.max()
    }

    func store(in sources: [StoreSource]) -> StoreSource? { sources.first { $0.name == source } }

    /// The newest map of a service that stores full maps.
    func newest<Map: CephCodable>(in sources: [StoreSource]) -> Map? {
        store(in: sources)?.record(StoreKey(kind.service, "\(version)"), as: Map.self)
    }

    /// Copies all intact values.
    /// `fsMap` and `mgrMap` replace the store's own maps.
    func write(
        from source: StoreSource, fsMap: FSMap, mgrMap: MgrMap, release: CephRelease,
        apply: (StoreTransaction) throws -> Void
    ) throws {
        for prefix in kind.others { try Self.copy(prefix, from: source, apply: apply) { _ in true } }
        switch kind.service {
        case StorePrefix.health:
            // The checks describe the lost monitors, and would be shown until each service has committed again.
            try Self.copy(StorePrefix.health, from: source, apply: apply) {
                $0 == "mutes" || Self.counters.contains($0)
            }
        case StorePrefix.mgr, StorePrefix.mdsMap:
            try apply(raised(fsMap, mgrMap, release))
        case StorePrefix.log:
            guard let range = Self.logRange(in: source), let latest = Self.latestSummary(range, source) else {
                return
            }
            try Self.copy(StorePrefix.log, from: source, apply: apply) { key in
                if let full = StoreKeyName.version(ofFull: key) {
                    return full <= latest
                }
                return UInt64(key).map(range.contains) ?? !Self.counters.contains(key)
            }
            var counters = StoreTransaction()
            counters.put(.fullLatest(StorePrefix.log), version: latest)
            Self.put(range, StorePrefix.log, in: &counters)
            try apply(counters)
        default:
            guard let range = source.intactVersions(of: kind.service) else { return }
            try Self.copy(kind.service, from: source, apply: apply) {
                UInt64($0).map(range.contains) ?? !Self.counters.contains($0)
            }
            var counters = StoreTransaction()
            Self.put(range, kind.service, in: &counters)
            try apply(counters)
        }
    }

    /// Copies only the newest map, with a far higher version. Daemons may have seen later maps, and would ignore lower ones.
    private func raised(_ fsMap: FSMap, _ mgrMap: MgrMap, _ release: CephRelease) -> StoreTransaction {
        let next = version &+ 100_000
        var transaction = StoreTransaction()
        if kind.service == StorePrefix.mgr {
            var map = mgrMap
            map.epoch = UInt32(clamping: next)
            transaction.put(StorePrefix.mgr, next, map.encoded(level: release))
        } else {
            var map = fsMap
            map.epoch = UInt32(clamping: next)
            for (id, var filesystem) in map.filesystems {
                filesystem.mdsMap.epoch = map.epoch
                map.filesystems[id] = filesystem
            }
            transaction.put(StorePrefix.mdsMap, next, map.encoded(level: release))
        }
        Self.put(next...next, kind.service, in: &transaction)
        return transaction
    }

    static let counters: Set<String> = [
        StoreKeyName.firstCommitted, StoreKeyName.lastCommitted, StoreKeyName.fullLatest, "latest",
    ]

    static func put(_ range: ClosedRange<UInt64>, _ prefix: String, in transaction: inout StoreTransaction) {
        transaction.put(.firstCommitted(prefix), version: range.lowerBound)
        transaction.put(.lastCommitted(prefix), version: range.upperBound)
    }

    /// Copies the intact values of a prefix, in transactions of bounded size.
    static func copy(
        _ prefix: String, from source: StoreSource, apply: (StoreTransaction) throws -> Void,
        where isWanted: (String) -> Bool
    ) throws {
        var transaction = StoreTransaction()
        for key in source.keys(of: prefix) where isWanted(key) {
            guard source.isIntact(StoreKey(prefix, key)), let value = source.value(of: StoreKey(prefix, key))
            else {
                continue
            }
            transaction.put(prefix, key, value)
            guard transaction.byteCount > 1 << 20 else { continue }
            try apply(transaction)
            transaction = StoreTransaction()
        }
        if !transaction.isEmpty { try apply(transaction) }
    }
}
