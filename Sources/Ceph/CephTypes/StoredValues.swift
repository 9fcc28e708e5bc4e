import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import NIOCore

/// Maps the keys of a monitor's store to the record types of their values.
public enum StoredValues {
    /// The record type stored at `prefix`/`key`; nil if this library knows no encoding for that key.
    public static func type(prefix: String, key: String) -> (any CephRecord.Type)? {
        switch prefix {
        case StorePrefix.osdMap: osdMap(key)
        case StorePrefix.auth:
            key == StoreKeyName.formatVersion
                ? StoredNumber.self : stashed(key, AuthVersion.self, full: AuthFull.self)
        case StorePrefix.log:
            isLogLine(key) ? LogEntry.self : stashed(key, LogVersion.self, full: LogSummary.self)
        case StorePrefix.keyValues: stashed(key, KeyValueVersion.self, full: nil)
        case StorePrefix.mgrStat: stashed(key, MgrStat.self, full: nil)
        case StorePrefix.config: stashed(key, KeyValueVersion.self, full: nil)
        case StorePrefix.creatingPGs: key == "creating" ? CreatingPGs.self : nil
        case StorePrefix.configKeys: StoredBytes.self
        case StorePrefix.paxos: isCounter(key) || key == StoreKeyName.connectivityScores ? paxos(key) : nil
        default: ClusterStoreValues.type(prefix: prefix, key: key)
        }
    }

    /// Decodes a value as the record type that belongs to its key.
    /// - Returns: nil if no record type is known for the key.
    public static func decode(
        _ value: ByteBuffer, prefix: String, key: String
    ) throws -> (any CephRecord)? {
        guard let type = type(prefix: prefix, key: key) else { return nil }
        do {
            return try type.decode(from: value)
        } catch let error as CephDecodingError {
            throw error.within("\(prefix)/\(key)")
        }
    }

    private static let counters: Set<String> = [
        StoreKeyName.firstCommitted, StoreKeyName.lastCommitted, StoreKeyName.fullLatest, StoreKeyName.lastPN,
        StoreKeyName.acceptedPN, StoreKeyName.pendingVersion,
        StoreKeyName.pendingPN,
    ]

    /// Whether a key holds a bare number in every service.
    public static func isCounter(_ key: String) -> Bool { counters.contains(key) }

    private static func paxos(_ key: String) -> any CephRecord.Type {
        key == StoreKeyName.connectivityScores ? ConnectionTracker.self : StoredNumber.self
    }

    /// Whether a key is `CHANNEL/NUMBER` with eight hexadecimal digits, under which 17.2 and later store each
    /// log entry.
    private static func isLogLine(_ key: String) -> Bool {
        guard let slash = key.lastIndex(of: "/") else { return false }
        let number = key[slash...].dropFirst()
        return number.utf8.count == 8 && UInt32(number, radix: 16) != nil
    }

    private static func osdMap(_ key: String) -> (any CephRecord.Type)? {
        if key == BlocklistRenewals.key { return BlocklistRenewals.self }
        return stashed(key, OSDMap.Incremental.self, full: OSDMap.self)
    }

    /// The record type for a key of a service that stores one value per version and occasional full copies.
    private static func stashed(
        _ key: String, _ version: any CephRecord.Type, full: (any CephRecord.Type)?
    ) -> (any CephRecord.Type)? {
        if isCounter(key) { return StoredNumber.self }
        if UInt64(key) != nil { return version }
        return StoreKeyName.version(ofFull: key) != nil ? full : nil
    }
}

/// An opaque value, such as one stored with `config-key`.
public struct StoredBytes: Hashable, Sendable {
    public var bytes: ByteBuffer
    public init(_ bytes: ByteBuffer) { self.bytes = bytes }
}

extension StoredBytes: CephRecord {
    public static let cephTypeName = "bytes"

    public init(from decoder: inout CephDecoder) { bytes = decoder.rest() }
    public func encode(into encoder: inout CephEncoder) { encoder.raw(bytes) }
    public func dump(to formatter: inout CephFormatter) {
        formatter.int("length", bytes.readableBytes)
        let isText = bytes.readableBytesView.allSatisfy {
            (0x20..<0x7f).contains($0) || $0 == 0x0a || $0 == 0x09
        }
        if isText { formatter.string("text", String(cephBytes: bytes.byteArray)) }
    }
}

// Ceph has no dump format for these stored values, so the field names follow the records that they contain.

extension AuthVersion: CephRecord {
    public static let cephTypeName = "AuthMonitor version"

    public func dump(to formatter: inout CephFormatter) {
        formatter.array("changes") { list in
            for change in changes {
                list.object("change") { item in
                    change.dump(to: &item)
                    guard case .authData(Self.cephx, let data) = change,
                        let keys = try? KeyServerData.Incremental.decode(from: data)
                    else { return }
                    item.dump("auth_data", keys)
                }
            }
        }
    }

    private static let cephx = AuthMonitorIncremental.cephx
}

extension AuthFull: CephRecord {
    public static let cephTypeName = "AuthMonitor full"

    public func dump(to formatter: inout CephFormatter) {
        formatter.int("max_global_id", maxGlobalID)
        formatter.dump("key_server", keys)
    }
}

extension LogVersion: CephRecord {
    public static let cephTypeName = "LogMonitor version"

    public func dump(to formatter: inout CephFormatter) {
        formatter.dump("entries", each: "entry", entries)
    }
}

extension KeyValueVersion: CephRecord {
    public static let cephTypeName = "KVMonitor version"

    public func dump(to formatter: inout CephFormatter) {
        formatter.array("changes") { list in
            for (key, value) in changes {
                list.object("change") { item in
                    item.string("key", key)
                    if let value { StoredBytes(value).dump(to: &item) } else { item.bool("removed", true) }
                }
            }
        }
    }
}

extension MgrStat: CephRecord {
    public static let cephTypeName = "MgrStatMonitor version"

    public func dump(to formatter: inout CephFormatter) {
        formatter.dump("digest", digest)
        if serviceMap.readableBytes > 0, let map = try? ServiceMap.decode(from: serviceMap) {
            formatter.dump("service_map", map)
        }
        formatter.array("progress_events") { list in
            for (id, event) in progressEvents ?? [:] {
                list.object("event") {
                    $0.string("id", id)
                    event.dump(to: &$0)
                }
            }
        }
        guard !poolAvailability.isEmpty else { return }
        formatter.object("pool_availability") { pools in
            for (pool, availability) in poolAvailability { pools.dump("\(pool)", availability) }
        }
    }
}
