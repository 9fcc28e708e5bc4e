import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import CephTypes
import MonitorStore
import NIOCore
import StoreContents
import ToolAdvice

/// The results of the first pass over a store.
struct StoreScan {
    var keys: UInt64 = 0
    var values: UInt64 = 0
    /// The versions of Paxos and the services, by prefix, in the database's order.
    var versions: [String: [UInt64]] = [:]
    var fulls: [String: [UInt64]] = [:]
    /// Keys whose values do not decode.
    var damaged: Set<StoreKey> = []
    /// The number of keys by prefix.
    var prefixes: [String: UInt64] = [:]
    /// The count and first key of values that re-encode to different bytes, by prefix.
    var rewritten: [String: (count: Int, first: String)] = [:]
    /// The count and first key of unknown Paxos and service keys, by prefix.
    var unknownKeys: [String: (count: Int, first: String)] = [:]
    /// The count and first key of values that contain an fsid, by fsid.
    var fsids: [CephUUID: (count: Int, first: String)] = [:]

    /// Services with keys in the store, including `pgmap` (before luminous).
    var services: [StoreService] {
        (StoreService.all + [StoreService(prefix: StorePrefix.pgMap, stashesFullMaps: false)])
            .filter { prefixes[$0.prefix] != nil }
    }

    /// Returns the versions that exist and decode.
    func usable(_ prefix: String) -> VersionRuns {
        VersionRuns((versions[prefix] ?? []).filter { !damaged.contains(StoreKey(prefix, "\($0)")) })
    }

    func usableFulls(_ prefix: String) -> VersionRuns {
        VersionRuns((fulls[prefix] ?? []).filter { !damaged.contains(.full(prefix, $0)) })
    }

    /// Keys of services that are checked separately.
    static let untyped: Set<StoreKey> = [StoreKey(StorePrefix.osdMap, "osdmap_manifest")]

    static let versionedPrefixes = Set(
        StoreService.all.map(\.prefix) + [StorePrefix.pgMap, StorePrefix.paxos])

    /// Prefixes of releases up to 20, without those of the services.
    static let otherPrefixes: Set<String> = [
        StorePrefix.paxos, StorePrefix.monitor, StorePrefix.mkfs, StorePrefix.sync, StorePrefix.monitorStore,
        StorePrefix.configKeys, StorePrefix.mdsMetadata,
        StorePrefix.mdsHealth, StorePrefix.osdMetadata, StorePrefix.mgrMetadata, StorePrefix.mgrCommands,
        StorePrefix.creatingPGs, StorePrefix.snapshots,
        StorePrefix.pgMapMeta, StorePrefix.pgStats, StorePrefix.osdStats, "device",
    ]
}

extension StoreChecker {
    /// Reads every key, and decodes every value of a known type.
    mutating func scanValues() throws {
        let cursor = try reader.makeCursor()
        try cursor.seekToFirst()
        while cursor.isValid {
            scan.keys += 1
            if cursor.rawKey.contains(0) {
                let key = StoreKey(combined: cursor.rawKey)
                scan.prefixes[key.prefix, default: 0] += 1
                visit(key)
                note(key)
                try checkValue(key, ByteBuffer(bytes: cursor.rawValue))
            } else {
                list.add(
                    .error, String(cephBytes: cursor.rawKey),
                    "has no zero byte between prefix and key, so it was not written by a monitor",
                    fix: .advice("find out what wrote the key, then remove it with ceph-kvstore-tool"))
            }
            try cursor.next()
        }
        reportPrefixes()
    }

    private mutating func note(_ key: StoreKey) {
        guard StoreScan.versionedPrefixes.contains(key.prefix) else { return }
        if let version = versionNumber(key.key) {
            scan.versions[key.prefix, default: []].append(version)
        } else if let version = fullNumber(key.key) {
            scan.fulls[key.prefix, default: []].append(version)
        }
    }

    private mutating func checkValue(_ key: StoreKey, _ value: ByteBuffer) throws {
        guard let type = Self.type(of: key) else {
            guard
                StoreService.all.contains(where: { $0.prefix == key.prefix })
                    || key.prefix == StorePrefix.paxos,
                !StoreScan.untyped.contains(key)
            else { return }
            let first = scan.unknownKeys[key.prefix]?.first ?? key.description
            scan.unknownKeys[key.prefix] = ((scan.unknownKeys[key.prefix]?.count ?? 0) + 1, first)
            return
        }
        scan.values += 1
        let record: any CephRecord
        do {
            record = try type.decode(from: value)
        } catch let error as CephDecodingError {
            return reportCorrupt(key, error.description)
        }
        guard checkContents(key, record) else { return }
        if encode(record) != value {
            let first = scan.rewritten[key.prefix]?.first ?? key.description
            scan.rewritten[key.prefix] = ((scan.rewritten[key.prefix]?.count ?? 0) + 1, first)
        }
    }

    mutating func reportCorrupt(_ key: StoreKey, _ reason: String) {
        scan.damaged.insert(key)
        list.add(.error, key, "the value is corrupt: \(reason)", fix: .advice(Self.elsewhere))
    }

    static let elsewhere: Advice =
        "replace this monitor, so that it syncs from the others, or restore it from a backup; "
        + "this store has no other copy of the data"

    static func type(of key: StoreKey) -> (any CephRecord.Type)? {
        if key.prefix == StorePrefix.paxos, versionNumber(key.key) != nil { return StoreTransaction.self }
        return StoredValues.type(prefix: key.prefix, key: key.key)
    }

    /// Encodes a record as the cluster's monitors do.
    private func encode(_ record: any CephRecord) -> ByteBuffer {
        switch record {
        case let map as OSDMap: map.encodedWithCRC(features: map.encodingFeatures).bytes
        case let change as OSDMap.Incremental: change.encodedWithCRC(features: change.encodeFeatures).bytes
        default: record.encoded(level: release)
        }
    }

    /// Checks a value against its key.
    /// - Returns: whether the value is intact.
    private mutating func checkContents(_ key: StoreKey, _ record: any CephRecord) -> Bool {
        let facts = RecordFacts(record)
        if facts.checksumIsWrong {
            reportCorrupt(key, "checksum mismatch")
            return false
        }
        if let fsid = facts.fsid {
            let first = scan.fsids[fsid]?.first ?? key.description
            scan.fsids[fsid] = ((scan.fsids[fsid]?.count ?? 0) + 1, first)
        }
        let number = versionNumber(of: key)
        if let number, let epoch = facts.epoch, number != epoch {
            reportCorrupt(key, "it contains epoch \(epoch), not \(number)")
            return false
        }
        return true
    }

    private mutating func reportPrefixes() {
        let known = StoreScan.versionedPrefixes.union(StoreScan.otherPrefixes)
        for (prefix, count) in scan.prefixes.sorted(by: { $0.key < $1.key }) where !known.contains(prefix) {
            list.add(.info, prefix, "unknown prefix with \(count) keys")
        }
        for (prefix, found) in scan.unknownKeys.sorted(by: { $0.key < $1.key }) {
            list.add(
                .info, found.first,
                "is unknown to this tool" + andOthers(found.count, " in \(prefix)"))
        }
        for (prefix, found) in scan.rewritten.sorted(by: { $0.key < $1.key }) {
            list.add(
                .info, found.first,
                "is not in the encoding of Ceph \(release.rawValue).2"
                    + andOthers(found.count, " in \(prefix)"))
        }
    }
}

/// Returns a suffix such as `, as are 3 more in osdmap`, or an empty string if `count` is 1.
func andOthers(_ count: Int, _ kind: String = "") -> String {
    count > 1 ? ", as \(count == 2 ? "is" : "are") \(count - 1) more\(kind)" : ""
}

/// The epoch, fsid and checksum status of a record, if it has them.
private struct RecordFacts {
    var epoch: UInt64?
    var fsid: CephUUID?
    var checksumIsWrong = false

    init(_ record: any CephRecord) {
        switch record {
        case let map as OSDMap:
            (epoch, fsid) = (UInt64(map.epoch), map.fsid)
            checksumIsWrong = map.verifiedCRC == false
        case let change as OSDMap.Incremental:
            (epoch, fsid) = (UInt64(change.epoch), change.fsid)
            checksumIsWrong = change.verifiedCRC == false
        case let map as MonMap: (epoch, fsid) = (UInt64(map.epoch), map.fsid)
        case let map as FSMap: epoch = UInt64(map.epoch)
        case let map as MgrMap: epoch = UInt64(map.epoch)
        case let map as NVMeofMap: epoch = UInt64(map.epoch)
        case let summary as LogSummary: epoch = summary.version
        case let full as AuthFull: epoch = full.keys.version
        default: break
        }
    }
}
