import CephCommon
import CephEncoding
import NIOCore

/// One version of the `kv` service: the keys that it changed (src/mon/KVMonitor.cc).
///
/// It is encoded as a map from key to optional bufferlist; a deleted key has no value.
public struct KeyValueVersion: Hashable, Sendable {
    /// The number of versions kept in addition to the newest.
    public static let history: UInt64 = 50

    public var changes: CephMap<String, ByteBuffer?>

    public init(_ changes: CephMap<String, ByteBuffer?> = [:]) { self.changes = changes }
}

extension KeyValueVersion: CephCodable {
    public init(from decoder: inout CephDecoder) throws { changes = try decoder.decode("pending") }
    public func encode(into encoder: inout CephEncoder) { encoder.encode(changes) }
}

/// Formats the replies of the `config-key` commands (store prefix `mon_config_key`).
public enum StoredKeys {
    /// `config-key ls`: an array of keys.
    public static func dumpList(_ keys: some Sequence<String>, to formatter: inout CephFormatter) {
        formatter.strings("keys", each: "key", keys)
    }

    /// `config-key dump`: an object of keys and values. A value with control characters or non-ASCII bytes is
    /// replaced by a note of its length.
    public static func dump(
        _ keys: some Sequence<(key: String, value: ByteBuffer)>, to formatter: inout CephFormatter
    ) {
        formatter.object("config-key store") { object in
            for (key, value) in keys {
                let isText = value.readableBytesView.allSatisfy(Self.isText)
                object.string(
                    key,
                    isText
                        ? String(cephBytes: value.byteArray)
                        : "<<< binary blob of length \(value.readableBytes) >>>")
            }
        }
    }

    private static func isText(_ byte: UInt8) -> Bool {
        (0x20..<0x7f).contains(byte) || byte == 0x0a || byte == 0x09
    }
}
