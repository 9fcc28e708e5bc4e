import CephCommon
import CephEncoding
import CephPlacement
import MonitorStore
import NIOCore

/// The offline repair of an `osdmap_manifest` that pins trimmed maps. A leader proposes the same change.
enum ManifestRepair {
    static let key = StoreKey(StorePrefix.osdMap, "osdmap_manifest")

    /// Unpins the maps before `start`; nil if the manifest cannot be read.
    static func transaction(start: UInt64, in reader: any KeyValueReader) throws -> StoreTransaction? {
        guard let manifest = try reader.value(of: key).flatMap(decode) else { return nil }
        var transaction = StoreTransaction()
        if let rest = manifest.trimmed(to: start) {
            transaction.put(key, CephEncoder.encode(rest))
        } else {
            transaction.erase(key)
        }
        return transaction
    }

    /// Whether this repair is the reason why a key differs from the Paxos log, which still has the faulty manifest.
    static func explains(_ other: StoreKey, _ replay: PaxosReplay, in reader: any KeyValueReader) throws
        -> Bool
    {
        guard other.prefix == key.prefix, let version = replay.outcomes[key]?.paxosVersion,
            let first = try? reader.version(.firstCommitted(StorePrefix.osdMap)),
            other == key || other.key == StoreKeyName.firstCommitted
                || versionNumber(other.key) ?? .max < first,
            case .put(let value) = try PaxosReplay.value(of: key, after: version, in: reader),
            let agreed = decode(value), agreed.firstPinned < first
        else { return false }
        return try reader.value(of: key) == agreed.trimmed(to: first).map { CephEncoder.encode($0) }
    }

    private static func decode(_ value: ByteBuffer) -> OSDMapManifest? {
        try? CephDecoder.decode(OSDMapManifest.self, from: value)
    }
}
