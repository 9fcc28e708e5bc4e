import CephCluster
import CephEncoding
import MonitorStore
import NIOCore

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
        Kind(title: "configuration and config-keys", service: "kv", others: ["mon_config_key", "config"]),
        Kind(title: "file systems", service: "mdsmap", others: ["mds_metadata", "mds_health"]),
        Kind(title: "manager modules", service: "mgr", others: ["mgr_metadata", "mgr_command_descs"]),
        Kind(title: "statistics", service: "mgrstat"),
        Kind(title: "NVMe-oF gateways", service: "nvmeofgw"),
        Kind(title: "cluster log", service: "logm"),
        Kind(title: "health mutes", service: "health"),
    ]

    let kind: Kind
    /// The path of the old store.
    package let source: String
    /// Version of the service; 0 if it has none.
    package let version: UInt64
    package var title: String { kind.title }

    /// Nil if no old store has it.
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
        case "kv":
            guard !source.keys(of: "mon_config_key").isEmpty else { return nil }
            // Before 15.2 there was no service of this name.
            return (source.version("kv", "last_committed") ?? 0)
                &+ (source.version("config", "last_committed") ?? 0)
        case "health": return source.version("health", "last_committed")
        case "logm": return logRange(in: source)?.upperBound
        default: return source.intactVersions(of: kind.service)?.upperBound
        }
    }

    /// The versions of the log that lead from a summary to the newest; a monitor reads these when it starts.
    private static func logRange(in source: StoreSource) -> ClosedRange<UInt64>? {
        guard let intact = source.intactVersions(of: "logm"), let latest = latestSummary(intact, source),
            latest >= intact.lowerBound || latest == intact.lowerBound &- 1
        else { return nil }
        return intact
    }

    private static func latestSummary(_ range: ClosedRange<UInt64>, _ source: StoreSource) -> UInt64? {
        source.keys(of: "logm").compactMap { fullNumber($0) }
            .filter { $0 <= range.upperBound && source.isIntact("logm", "full_\($0)") }.max()
    }

    func store(in sources: [StoreSource]) -> StoreSource? { sources.first { $0.name == source } }

    /// The newest map of a service that stores full maps.
    func newest<Map: CephCodable>(in sources: [StoreSource]) -> Map? {
        store(in: sources)?.record(kind.service, "\(version)", as: Map.self)
    }

    /// Copies all intact values.
    /// - Parameter fsMap: replaces the store's FSMap.
    func write(
        from source: StoreSource, fsMap: FSMap, level: CephRelease, apply: (StoreTransaction) throws -> Void
    ) throws {
        for prefix in kind.others { try Self.copy(prefix, from: source, apply: apply) { _ in true } }
        switch kind.service {
        case "health": try Self.copy("health", from: source, apply: apply) { _ in true }
        case "mgr", "mdsmap":
            try apply(raised(source, fsMap, level))
        case "logm":
            guard let range = Self.logRange(in: source), let latest = Self.latestSummary(range, source) else {
                return
            }
            try Self.copy("logm", from: source, apply: apply) { key in
                if let full = key.hasPrefix("full_") ? UInt64(key.dropFirst(5)) : nil {
                    return full <= latest
                }
                return UInt64(key).map(range.contains) ?? !Self.counters.contains(key)
            }
            var counters = StoreTransaction()
            counters.put("logm", "full_latest", version: latest)
            Self.put(range, "logm", in: &counters)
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
    private func raised(_ source: StoreSource, _ fsMap: FSMap, _ level: CephRelease) -> StoreTransaction {
        let next = version &+ 100_000
        var transaction = StoreTransaction()
        if kind.service == "mgr", var map = source.record("mgr", "\(version)", as: MgrMap.self) {
            map.epoch = UInt32(clamping: next)
            transaction.put("mgr", next, map.encoded(level: level))
        } else if kind.service == "mdsmap" {
            var map = fsMap
            map.epoch = UInt32(clamping: next)
            for (id, var filesystem) in map.filesystems {
                filesystem.mdsMap.epoch = map.epoch
                map.filesystems[id] = filesystem
            }
            transaction.put("mdsmap", next, map.encoded(level: level))
        }
        Self.put(next...next, kind.service, in: &transaction)
        return transaction
    }

    static let counters: Set<String> = ["first_committed", "last_committed", "full_latest", "latest"]

    static func put(_ range: ClosedRange<UInt64>, _ prefix: String, in transaction: inout StoreTransaction) {
        transaction.put(prefix, "first_committed", version: range.lowerBound)
        transaction.put(prefix, "last_committed", version: range.upperBound)
    }

    /// Copies the intact values of a prefix, in transactions of bounded size.
    static func copy(
        _ prefix: String, from source: StoreSource, apply: (StoreTransaction) throws -> Void,
        where isWanted: (String) -> Bool
    ) throws {
        var transaction = StoreTransaction()
        for key in source.keys(of: prefix) where isWanted(key) {
            guard source.isIntact(prefix, key), let value = source.value(of: StoreKey(prefix, key)) else {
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
