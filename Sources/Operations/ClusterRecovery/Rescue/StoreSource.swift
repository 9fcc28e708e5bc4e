import CephEncoding
import CephPlacement
import CephTypes
import MonitorStore
import NIOCore
import StoreCheck

/// The readable contents of a store that may be corrupt. Lost values are recovered from its Paxos log if possible.
package final class StoreSource {
    /// The store's path, as shown in reports.
    package let name: String
    /// The store's condition; nil if the caller needs only its contents, and has not checked it.
    package internal(set) var report: CheckReport?
    /// The parts that are unreadable, that a repair or another loss has removed, or that a sync has not copied yet.
    package private(set) var gaps: [StoreGap]
    /// Whether `ceph-objectstore-tool --op update-mon-db` made the store, from OSDs.
    package private(set) var isCollected = false
    /// The newest osdmap that is intact.
    private(set) lazy var newestOSDMap = OSDMapSource.findNewestMap(in: self)
    let reader: any KeyValueReader
    /// The readable keys, in database order.
    private var keysByPrefix: [String: [String]] = [:]
    /// The Paxos log, if parts of the store are unreadable.
    private var log: PaxosReplay?
    /// Whether a newer value of a key may be lost.
    private let mayBeOld: (StoreKey) -> Bool

    /// - Parameters:
    ///   - reader: the readable contents of the store.
    ///   - keys: all keys of `reader` by prefix, if a check has listed them. Otherwise every key is read once.
    ///   - gaps: the unreadable parts.
    package init(
        name: String, _ reader: any KeyValueReader, report: CheckReport? = nil,
        keys: [String: [String]]? = nil,
        gaps: [StoreGap] = [], mayBeOld: @escaping (StoreKey) -> Bool = { _ in false }
    ) throws {
        self.name = name
        self.reader = reader
        self.report = report
        let outdated = Set(report?.findings.flatMap(\.remedies).compactMap(\.replayedKey) ?? [])
        self.mayBeOld = { outdated.contains($0) || mayBeOld($0) }
        self.gaps = try gaps + RepairDoubts.recorded(in: reader)
        keysByPrefix = try keys ?? Self.listKeys(of: reader)
        if try reader.value(of: .inSync) != nil {
            self.gaps.append(.ofSync(lastConfigKey: self.keys(of: StorePrefix.configKeys).last))
        } else if !isCorrupt, hasOnlyCollectedKeys {
            isCollected = true
        } else if let loss = report?.signOfLostKeys {
            self.gaps.append(StoreGap(loss))
        }
        if isCorrupt { try indexLog() }
    }

    private static func listKeys(of reader: any KeyValueReader) throws -> [String: [String]] {
        var keys: [String: [String]] = [:]
        try reader.forEach { prefix, key, _ in
            keys[String(cephBytes: prefix), default: []].append(String(cephBytes: key))
            return true
        }
        return keys
    }

    private var hasOnlyCollectedKeys: Bool {
        !keys(of: StorePrefix.osdMap).isEmpty
            && [StorePrefix.paxos, StorePrefix.monMap, StorePrefix.mkfs].allSatisfy { keys(of: $0).isEmpty }
    }

    /// Whether the store may lack keys.
    package var isCorrupt: Bool { !gaps.isEmpty }

    /// Whether the contiguous end of the Paxos log shows that a missing key was removed, and not lost.
    func hasRemoved(_ key: StoreKey) -> Bool {
        guard let log else { return false }
        if let outcome = log.outcomes[key] {
            return outcome.value == nil && outcome.paxosVersion >= log.unbrokenFrom
        }
        return log.erasedRanges.contains { prefix, start, end, version in
            version >= log.unbrokenFrom && !StoreKey.precedes(key, StoreKey(prefix, start))
                && StoreKey.precedes(key, StoreKey(prefix, end))
        }
    }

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

    /// Whether one of the store's keys has a value that decodes as the type that the key implies.
    func isIntact(_ key: StoreKey) -> Bool {
        if report?.isClean == true { return true }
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
