import CephEncoding
import NIOCore

/// Keys under a prefix of the config-key store, for a manager that subscribed to them
/// (src/messages/MKVData.h).
package struct MKVData: CephMessage, Equatable {
    package static let type = MessageType.kvData
    package static let access = MessageAccess.nobody

    package var version: UInt64
    package var prefix: String
    /// Whether ``values`` holds only the changes, rather than all keys under the prefix.
    package var isIncremental: Bool
    /// The values by key; nil for a key that was removed.
    package var values: CephMap<String, ByteBuffer?>

    package init(
        version: UInt64 = 0, prefix: String = "", isIncremental: Bool = false,
        values: CephMap<String, ByteBuffer?> = [:]
    ) {
        self.version = version
        self.prefix = prefix
        self.isIncremental = isIncremental
        self.values = values
    }
}

extension MKVData {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        self.version = try decoder.decode("version")
        prefix = try decoder.decode("prefix")
        isIncremental = try decoder.decode("incremental")
        values = try decoder.decode("data")
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.integer(version)
        encoder.encode(prefix)
        encoder.encode(isIncremental)
        encoder.encode(values)
        return Self.current
    }
}

extension MKVData: CustomStringConvertible {
    package var description: String {
        "kv_data(v\(version) prefix \(prefix), \(isIncremental ? "incremental" : "full"), \(values.count) keys)"
    }
}
