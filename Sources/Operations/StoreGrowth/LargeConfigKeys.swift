import CephCommon
import MonitorStore
import ToolAdvice

/// Finds the owner of the config keys that fill a store.
enum LargeConfigKeys {
    static func reason(in reader: any KeyValueReader, _ usage: StoreUsage) -> GrowthReason? {
        let bytes = usage[StorePrefix.configKeys].bytes
        // Paxos and the service `kv` may have three further copies of the values.
        guard bytes > 16 << 20, bytes > usage.bytes / 8 else { return nil }
        var sizes: [String: UInt64] = [:]
        try? reader.forEachKeyAndSize(prefix: StorePrefix.configKeys) { combined, valueSize in
            sizes[owner(of: StoreKey(combined: combined).key), default: 0] += UInt64(
                combined.count + valueSize)
        }
        guard let (owner, size) = sizes.largest else { return nil }
        return GrowthReason(
            sentence: "config-keys use \(CephUnits.bytes(bytes)); the largest share is under "
                + "'\(owner)' (\(CephUnits.bytes(size)))",
            advice:
                "find out what uses these keys (usually a manager module), then remove unneeded ones with `ceph config-key rm`",
            freedBytes: size, prefix: StorePrefix.configKeys)
    }

    /// The start of a key that identifies its owner: up to two directories that are not numbers, as in `mgr/crash`, or else
    /// the key without its number.
    static func owner(of key: String) -> String {
        let directories = key.split(separator: "/", omittingEmptySubsequences: false).dropLast().prefix(2)
        let named = directories.prefix { $0.first?.isNumber != true }
        return named.isEmpty ? String(key.prefix { !$0.isNumber }) : named.joined(separator: "/")
    }
}

extension Dictionary where Key == String, Value: Comparable {
    /// The entry with the largest value. The key decides between equal values, so that the result is repeatable.
    var largest: (key: String, value: Value)? { self.max { ($0.value, $0.key) < ($1.value, $1.key) } }
}
