import ByteText
import CephCommon
import CephEncoding
import NIOCore
import StoreModel
import ToolAdvice

/// The values in the Paxos log, by their owners. Monitors keep the last 500 to 750 versions regardless of their size.
struct PaxosLogContents {
    /// The bytes by prefix, and for config keys by prefix and owner.
    private var sizes: [String: UInt64] = [:]
    private var versions = 0

    /// The size of the copies of the cluster log.
    var logBytes: UInt64 { sizes[StorePrefix.log] ?? 0 }

    init(_ reader: any KeyValueReader) {
        try? reader.forEach(prefix: StorePrefix.paxos) { _, key, value in
            guard UInt64(String(cephBytes: key)) != nil,
                let change = try? CephDecoder.decode(StoreTransaction.self, from: ByteBuffer(bytes: value))
            else { return true }
            versions += 1
            for case .put(let key, let value) in change.operations {
                sizes[Self.part(of: key), default: 0] += UInt64(value.readableBytes)
            }
            return true
        }
    }

    static func isLarge(_ usage: StoreUsage) -> Bool {
        let bytes = usage[StorePrefix.paxos].bytes
        return bytes > 32 << 20 && bytes > usage.bytes / 4
    }

    /// - Parameter hasFlood: whether another reason explains the copies of the cluster log.
    func reason(_ usage: StoreUsage, hasFlood: Bool) -> GrowthReason? {
        // The service `kv` logs a copy of each config key that is set.
        guard let (part, size) = sizes.filter({ $0.key != StorePrefix.keyValues }).largest,
            part != StorePrefix.log || !hasFlood
        else { return nil }
        let isKeys = part.hasPrefix(StorePrefix.configKeys)
        let step =
            isKeys
            ? "a client writes many large values to these keys: find it and reduce its writes"
            : "monitors that rejoin the quorum need these versions to catch up"
        return GrowthReason(
            sentence:
                "the last \(versions) Paxos versions use \(CephUnits.bytes(usage[StorePrefix.paxos].bytes)); the "
                + "largest share is for '\(part)' (\(CephUnits.bytes(size)))",
            advice: "\(step); old versions are trimmed as new ones are committed",
            freedBytes: isKeys ? size + min(size, sizes[StorePrefix.keyValues] ?? 0) : nil,
            prefix: StorePrefix.paxos)
    }

    private static func part(of key: StoreKey) -> String {
        key.prefix == StorePrefix.configKeys
            ? "\(key.prefix)/\(LargeConfigKeys.owner(of: key.key))" : key.prefix
    }
}
