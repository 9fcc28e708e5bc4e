import CephEncoding
import CephTypes
import MonitorStore
import NIOCore

/// The readable contents of a store that may be corrupt. Lost values are recovered from its Paxos log if possible.
package final class StoreSource {
    /// The store's path, as shown in reports.
    package let name: String
    /// The parts that are unreadable, that were when the store was repaired, or that a sync has not copied yet.
    package let gaps: [Gap]
    /// Whether files are corrupt now.
    let needsRepair: Bool
    private let reader: any KeyValueReader
    /// The readable keys, in database order.
    private var keysByPrefix: [String: [String]] = [:]
    /// The Paxos log, if parts of the store are unreadable.
    private var log: PaxosReplay?
    /// Whether a newer value of a key may be lost.
    private let mayBeOld: (StoreKey) -> Bool

    /// Reads every key once.
    /// - Parameters:
    ///   - reader: the readable contents of the store.
    ///   - gaps: the unreadable parts.
    package init(
        name: String, _ reader: any KeyValueReader, gaps: [Gap] = [],
        mayBeOld: @escaping (StoreKey) -> Bool = { _ in false }
    ) throws {
        (self.name, self.reader, self.mayBeOld) = (name, reader, mayBeOld)
        var keys: [String: [String]] = [:]
        try reader.forEach { prefix, key, _ in
            keys[String(cephBytes: prefix), default: []].append(String(cephBytes: key))
            return true
        }
        keysByPrefix = keys
        let unsynced = try reader.value(of: .inSync).map { _ in
            Gap.ofSync(lastConfigKey: keys[StorePrefix.configKeys]?.last)
        }
        self.gaps = try gaps + RepairDoubts.recorded(in: reader) + [unsynced].compactMap(\.self)
        needsRepair = !gaps.isEmpty
        if !gaps.isEmpty { try indexLog() }
    }

    /// Whether `ceph-objectstore-tool --op update-mon-db` made it, from OSDs.
    package var isCollected: Bool {
        gaps.isEmpty && !keys(of: StorePrefix.osdMap).isEmpty && keys(of: StorePrefix.paxos).isEmpty
            && keys(of: StorePrefix.monMap).isEmpty
            && keys(of: StorePrefix.mkfs).isEmpty
    }

    package var isCorrupt: Bool { !gaps.isEmpty }

    /// Whether a key may have been in a lost part.
    func mayHide(_ key: StoreKey) -> Bool {
        gaps.contains { $0.mayHide(key) }
    }

    private func indexLog() throws {
        let versions = keys(of: StorePrefix.paxos).compactMap { versionNumber($0) }.sorted()
        let readable = versions.filter {
            record(StoreKey(StorePrefix.paxos, "\($0)"), as: StoreTransaction.self) != nil
        }
        let end = readable.last.flatMap { VersionRuns(readable).run(containing: $0) }
        let isEndReadable = readable.last == versions.last
        let log = try PaxosReplay(
            readable, unbrokenFrom: isEndReadable ? end?.lowerBound ?? .max : .max, in: reader)
        self.log = log
        for (prefix, keys) in Dictionary(
            grouping: log.outcomes.filter { $0.value.value != nil }.keys, by: \.prefix)
        {
            let known = Set(keysByPrefix[prefix] ?? [])
            let found = keys.map(\.key).filter { !known.contains($0) }
            guard !found.isEmpty else { continue }
            keysByPrefix[prefix, default: []] += found
            keysByPrefix[prefix]?.sort { $0.cephBytes.lexicographicallyPrecedes($1.cephBytes) }
        }
    }

    /// The value of a key; nil if there is none, or none that can be read.
    package func value(of key: StoreKey) -> ByteBuffer? {
        let stored = (try? reader.value(of: key)) ?? nil
        guard let log else { return stored }
        if stored != nil, !mayBeOld(key) { return stored }
        // A corrupt file can expose an older value. The Paxos log has the newest one, unless part of the log is
        // lost too.
        guard let outcome = log.outcomes[key] else { return stored }
        let isCertain = outcome.paxosVersion >= log.unbrokenFrom
        guard outcome.value != nil else { return isCertain ? nil : stored }
        if !isCertain, stored != nil { return stored }
        if case .put(let value)? = try? PaxosReplay.value(of: key, after: outcome.paxosVersion, in: reader) {
            return value
        }
        return stored
    }

    /// The keys of a prefix that have values.
    package func keys(of prefix: String) -> [String] { keysByPrefix[prefix] ?? [] }

    package func version(_ key: StoreKey) -> UInt64? {
        value(of: key).flatMap { try? CephDecoder.decode(UInt64.self, from: $0) }
    }

    /// The record at a key, if it exists and is intact.
    package func record<Record: CephCodable>(_ key: StoreKey, as type: Record.Type) -> Record? {
        value(of: key).flatMap { try? CephDecoder.decode(type, from: $0) }
    }

    /// Whether a value exists and decodes as the type that its key implies.
    func isIntact(_ key: StoreKey) -> Bool {
        guard let value = value(of: key) else { return false }
        do {
            _ = try StoredValues.decode(value, prefix: key.prefix, key: key.key)
            return true
        } catch {
            return false
        }
    }

    /// The highest Paxos version that the counter or the log shows.
    var newestCommit: UInt64 {
        max(version(.lastCommitted(StorePrefix.paxos)) ?? 0, versions(of: StorePrefix.paxos).first ?? 0)
    }

    /// The numbered versions of a service, the newest first.
    func versions(of prefix: String) -> [UInt64] {
        keys(of: prefix).compactMap { versionNumber($0) }.sorted(by: >)
    }

    /// The newest versions of a service without a gap between them, all of them intact.
    func intactVersions(of prefix: String) -> ClosedRange<UInt64>? {
        var range: ClosedRange<UInt64>?
        for version in versions(of: prefix) {
            if let range, version != range.lowerBound &- 1 { break }
            guard isIntact(StoreKey(prefix, "\(version)")) else {
                if range == nil { continue }
                break
            }
            range = version...(range?.upperBound ?? version)
        }
        return range
    }
}
