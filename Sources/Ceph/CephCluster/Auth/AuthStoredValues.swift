import CephCommon
import CephEncoding

/// The value stored under a version number in prefix `auth`: the changes of one commit.
///
/// Stored: version byte 1, then incrementals to the end of the value (src/mon/AuthMonitor.cc). The prefix also holds
/// `full_N` (an ``AuthFull``) for the newest full version, `full_latest`, `first_committed`, `last_committed` and
/// `format_version`, each a u64.
public struct AuthVersion: Hashable, Sendable {
    /// The value that 16.2 stores under `format_version`.
    public static let formatVersion: UInt64 = 3

    public var changes: [AuthMonitorIncremental]

    public init(_ changes: [AuthMonitorIncremental] = []) { self.changes = changes }
}

extension AuthVersion: CephCodable {
    public init(from decoder: inout CephDecoder) throws {
        try decoder.skip(1)
        changes = []
        while decoder.remaining > 0 {
            let index = changes.count
            changes.append(try decoder.field("[\(index)]") { try AuthMonitorIncremental(from: &$0) })
        }
    }

    public func encode(into encoder: inout CephEncoder) {
        encoder.integer(UInt8(1))
        for change in changes { encoder.encode(change) }
    }
}

/// The value stored under `full_N` in prefix `auth`: all keys as they were in version N.
///
/// Stored: version byte 1, highest global id u64, ``KeyServerData``.
public struct AuthFull: Hashable, Sendable {
    /// The first global id: `MIN_GLOBAL_ID`.
    public static let firstGlobalID: UInt64 = 0x1000

    public var maxGlobalID: UInt64
    public var keys: KeyServerData

    public init(maxGlobalID: UInt64 = 0, keys: KeyServerData = KeyServerData()) {
        self.maxGlobalID = maxGlobalID
        self.keys = keys
    }

    /// Applies the changes of the next version.
    /// - Throws: `CephDecodingError` if a cephx change cannot be decoded.
    public mutating func apply(_ version: AuthVersion) throws {
        // Keys present before the first version are only bootstrap keys.
        if keys.version == 0 { keys.secrets.removeAll() }
        var incrementals: [KeyServerData.Incremental] = []
        for change in version.changes {
            switch change {
            case .globalID(let max): maxGlobalID = max
            case .authData(_, let data): incrementals.append(try .decode(from: data))
            }
        }
        try keys.apply(all: incrementals)
        keys.version &+= 1
    }
}

extension AuthFull: CephCodable {
    public init(from decoder: inout CephDecoder) throws {
        try decoder.skip(1)
        maxGlobalID = try decoder.decode("max_global_id")
        keys = try decoder.decode("key_server")
    }

    public func encode(into encoder: inout CephEncoder) {
        encoder.integer(UInt8(1))
        encoder.integer(maxGlobalID)
        encoder.encode(keys)
    }
}
