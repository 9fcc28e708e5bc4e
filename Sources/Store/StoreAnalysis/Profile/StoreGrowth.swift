import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import MonitorStore
import NIOCore

/// The reasons why a store is larger than a healthy one, and what to do about each.
package struct StoreGrowth {
    package struct Reason: Sendable, Equatable {
        package let sentence: String
        package let advice: String
    }

    package private(set) var reasons: [Reason] = []
    private let reader: any KeyValueReader

    /// - Parameters:
    ///   - sizes: the bytes of keys and values by prefix.
    ///   - onDisk: the size of the database's files.
    package init(_ reader: any KeyValueReader, sizes: [String: UInt64], onDisk: UInt64) {
        self.reader = reader
        let live = sizes.values.reduce(0, +)
        findDeadSpace(live: live, onDisk: onDisk)
        findOldMaps()
        findLoudDaemons(
            share: live == 0 ? 0 : Double(sizes[StorePrefix.log] ?? 0) / Double(live),
            bytes: sizes[StorePrefix.log] ?? 0)
        findLargeKeys(bytes: sizes[StorePrefix.configKeys] ?? 0, live: live)
        findLargeChanges(bytes: sizes[StorePrefix.paxos] ?? 0, live: live)
    }

    private mutating func findDeadSpace(live: UInt64, onDisk: UInt64) {
        let dead = onDisk > live ? onDisk - live : 0
        guard dead > max(live / 4, 8 << 20) else { return }
        reasons.append(
            Reason(
                sentence:
                    "\(CephUnits.bytes(dead)) of \(CephUnits.bytes(onDisk)) is reclaimable: "
                    + "overwritten and deleted values",
                advice:
                    "stop the monitor and run `monstore-tool PATH compact`, or run `ceph tell "
                    + "mon.NAME compact`"
            ))
    }

    private func number(_ key: StoreKey) -> UInt64? {
        (try? reader.version(key)) ?? nil
    }

    private func record<R: CephCodable>(_ key: StoreKey, as type: R.Type) -> R? {
        guard let value = try? reader.value(of: key) else { return nil }
        return try? CephDecoder.decode(type, from: value)
    }

    // MARK: OSD maps

    /// Reports untrimmed osdmaps. Monitors keep the newest 500 to 750, and every map since all PGs were last
    /// clean.
    private mutating func findOldMaps() {
        guard let first = number(.firstCommitted(StorePrefix.osdMap)),
            let last = number(.lastCommitted(StorePrefix.osdMap)),
            last >= first, last - first > 1000
        else { return }
        let since = record(.full(StorePrefix.osdMap, first), as: OSDMap.self).map {
            " since \($0.modified.toTheSecond.prefix(10))"
        }
        let map = record(.full(StorePrefix.osdMap, last), as: OSDMap.self)
        let causes = [creatingPools(map) ?? uncleanPools(map), map?.osdsThatBlockTrimming].compactMap(\.self)
        let why = causes.isEmpty ? nil : causes.joined(separator: "; ")
        reasons.append(
            Reason(
                sentence:
                    "\(last - first &+ 1) OSD maps\(since ?? ""), where a healthy cluster keeps 500 to 750"
                    + (why.map { ": \($0)" } ?? ""),
                advice: why == nil
                    ? "a PG may not be clean, or an OSD may be stuck on an old osdmap; see `ceph "
                        + "health detail` and `ceph pg dump_stuck`"
                    : "the monitors trim old osdmaps once all PGs are active+clean; see `ceph pg "
                        + "dump_stuck`, and compact the store afterwards"))
    }

    private func name(_ pool: Int64, _ map: OSDMap?) -> String { "'\(map?.poolNames[pool] ?? "\(pool)")'" }

    private func creatingPools(_ map: OSDMap?) -> String? {
        guard let creating = record(StoreKey(StorePrefix.creatingPGs, "creating"), as: CreatingPGs.self),
            !creating.pgs.isEmpty
        else {
            return nil
        }
        let pools = Set(creating.pgs.keys.map(\.pool)).sorted().map { name($0, map) }
        return "PGs of pool \(pools.joined(separator: ", ")) are still being created"
    }

    private func uncleanPools(_ map: OSDMap?) -> String? {
        guard let version = number(.lastCommitted(StorePrefix.mgrStat)),
            let digest = record(StoreKey(StorePrefix.mgrStat, "\(version)"), as: MgrStat.self)?.digest
        else { return nil }
        let unclean = digest.poolSum.elements.filter { pool, stat in
            let sum = stat.stats.sum
            return (sum.numObjectsDegraded > 0 || sum.numObjectsMisplaced > 0 || sum.numObjectsUnfound > 0)
                && map?.pools.contains(Int64(pool)) ?? true
        }.map { Int64($0.key) }
        guard !unclean.isEmpty else { return nil }
        let names = unclean.map { name($0, map) }
        return "pool \(names.joined(separator: ", ")) \(names.count == 1 ? "is" : "are") not clean"
    }

    // MARK: The log

    private mutating func findLoudDaemons(share: Double, bytes: UInt64) {
        guard bytes > 1 << 20, share > 0.25 else { return }
        var sizes: [String: (bytes: Int, last: String)] = [:]
        var total = 0
        try? reader.forEach(prefix: StorePrefix.log) { _, key, value in
            guard UInt64(String(cephBytes: key)) != nil,
                let version = try? CephDecoder.decode(LogVersion.self, from: ByteBuffer(bytes: value))
            else { return true }
            for entry in version.entries {
                let writer = Self.sender(ofCommandIn: entry) ?? "\(entry.name)"
                sizes[writer, default: (0, "")].bytes += entry.message.utf8.count
                sizes[writer, default: (0, "")].last = entry.message
                total += entry.message.utf8.count
            }
            return true
        }
        guard let loudest = sizes.max(by: { $0.value.bytes < $1.value.bytes }), total > 0,
            loudest.value.bytes * 10 > total * 4
        else { return }
        let line =
            loudest.value.last.split(whereSeparator: \.isNewline).first.map { String($0.prefix(100)) } ?? ""
        let isCommands = loudest.key.hasPrefix(Self.commandsOf)
        reasons.append(
            Reason(
                sentence:
                    "the cluster log uses \(CephUnits.bytes(bytes)); "
                    + "\(loudest.value.bytes * 100 / total)% of it comes from \(loudest.key): "
                    + "\"\(line)\"",
                advice: (isCommands
                    ? "find the client by the address in that entry, and make it send fewer commands; "
                    : "fix the problem that it reports, or run `ceph config set \(loudest.key) "
                        + "clog_to_monitors false`; ")
                    + "compact the store after the old entries are trimmed"))
    }

    private static let commandsOf = "commands of "

    /// Returns the client that sent an audited command. The monitor writes the entry, but the client causes
    /// it.
    private static func sender(ofCommandIn entry: LogEntry) -> String? {
        guard entry.channel == "audit", let start = entry.message.firstRange(of: "entity='") else {
            return nil
        }
        return commandsOf + entry.message[start.upperBound...].prefix { $0 != "'" }
    }

    // MARK: config-key

    private mutating func findLargeKeys(bytes: UInt64, live: UInt64) {
        guard bytes > 16 << 20, bytes > live / 4 else { return }
        var sizes: [String: Int] = [:]
        try? reader.forEach(prefix: StorePrefix.configKeys) { _, key, value in
            let parts = String(cephBytes: key).split(separator: "/", omittingEmptySubsequences: false)
            sizes[parts.prefix(2).joined(separator: "/"), default: 0] += value.count
            return true
        }
        guard let largest = sizes.max(by: { $0.value < $1.value }) else { return }
        reasons.append(
            Reason(
                sentence: "config-keys use \(CephUnits.bytes(bytes)); the largest share is under "
                    + "'\(largest.key)' (\(CephUnits.bytes(UInt64(largest.value))))",
                advice:
                    "find out what uses these keys (usually a manager module), then remove "
                    + "unneeded ones with `ceph config-key rm`"
            ))
    }

    // MARK: Paxos

    /// Reports a large Paxos log. Monitors keep the last 500 to 750 versions regardless of their size.
    private mutating func findLargeChanges(bytes: UInt64, live: UInt64) {
        guard bytes > 32 << 20, bytes > live / 4 else { return }
        var (sizes, changes): ([String: Int], Int) = ([:], 0)
        try? reader.forEach(prefix: StorePrefix.paxos) { _, key, value in
            guard UInt64(String(cephBytes: key)) != nil,
                let change = try? CephDecoder.decode(StoreTransaction.self, from: ByteBuffer(bytes: value))
            else { return true }
            changes += 1
            for case .put(let key, let value) in change.operations {
                sizes[Self.part(of: key), default: 0] += value.readableBytes
            }
            return true
        }
        guard let largest = sizes.max(by: { $0.value < $1.value }) else { return }
        let isKeys = largest.key.hasPrefix(StorePrefix.configKeys)
        reasons.append(
            Reason(
                sentence:
                    "the last \(changes) Paxos versions use \(CephUnits.bytes(bytes)); the "
                    + "largest share is for '\(largest.key)' "
                    + "(\(CephUnits.bytes(UInt64(largest.value))))",
                advice: (isKeys
                    ? "a client repeatedly writes large values to these keys: find it and reduce "
                        + "its writes; "
                    : "monitors that rejoin the quorum need these versions to catch up; ")
                    + "old versions are trimmed as new ones are committed"))
    }

    /// Returns the key's prefix. For a config-key, adds the first two path components, which identify its
    /// owner.
    private static func part(of key: StoreKey) -> String {
        guard key.prefix == StorePrefix.configKeys else { return key.prefix }
        let parts = key.key.split(separator: "/", omittingEmptySubsequences: false)
        return ([key.prefix] + parts.prefix(2).map(String.init)).joined(separator: "/")
    }
}
