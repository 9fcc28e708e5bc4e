import CephCommands
import CephEncoding
import CephTypes
import NIOCore
import StoreModel

/// Reconstructs a store as it was at an earlier Paxos version.
///
/// A value that has been overwritten since is known if the Paxos log still has the transaction that wrote it.
/// A service's `last_committed` is derived from its later versions. Keys that the log does not cover are
/// reported as unknown.
package enum PastStore {
    /// Builds the store as of `version`.
    /// - Parameter version: in `paxos/first_committed … paxos/last_committed`.
    /// - Returns: an in-memory copy, and the keys whose value at that version is no longer known.
    package static func make(
        from store: any KeyValueReader, at version: UInt64
    ) throws -> (store: MemoryStore, unknown: [StoreKey]) {
        let first = try store.version(.firstCommitted(StorePrefix.paxos)) ?? 0
        let last = try store.version(.lastCommitted(StorePrefix.paxos)) ?? 0
        guard version >= max(first, 1), version <= last else {
            throw CommandError(
                .invalid, "paxos version \(version) is not in the log, which has \(first) to \(last)")
        }
        var before: [StoreKey: ByteBuffer?] = [:]
        var after: [StoreKey: Bool] = [:]
        // Iterate over the versions that exist, because a corrupt counter may hold any number.
        let numbers = try store.keys(of: StorePrefix.paxos).compactMap { UInt64($0) }.filter {
            (first...last).contains($0)
        }
        for number in numbers.sorted() {
            guard let value = try store.value(of: StoreKey(StorePrefix.paxos, String(number))) else {
                continue
            }
            let transaction = try CephDecoder.decode(
                StoreTransaction.self, from: value, named: "paxos/\(number)")
            for operation in transaction.operations {
                switch operation {
                case .put(let key, let value):
                    if number <= version { before[key] = .some(value) } else { after[key] = true }
                case .erase(let key):
                    if number <= version {
                        before[key] = .some(nil)
                    } else {
                        after[key] = after[key] ?? false
                    }
                case .eraseRange, .compact: break
                }
            }
        }
        let copy = try copyWithoutLog(store)
        var changes = StoreTransaction()
        var unknown: [StoreKey] = []
        for (key, wasPut) in after {
            if let known = before[key] {
                if let value = known {
                    changes.put(key, value)
                } else {
                    changes.erase(key)
                }
            } else if !wasPut {
                // The key was erased later, so its old value is gone.
                unknown.append(key)
            } else if key.prefix == StorePrefix.configKeys {
                unknown.append(key)
                changes.erase(key)
            } else if key.key == StoreKeyName.lastCommitted,
                let earlier = earliestVersion(of: key.prefix, in: after)
            {
                changes.put(key, version: earlier - 1)
            } else {
                if !isVersion(key.key), !isLogLine(key) { unknown.append(key) }
                changes.erase(key)
            }
        }
        changes.put(.lastCommitted(StorePrefix.paxos), version: version)
        changes.put(.firstCommitted(StorePrefix.paxos), version: first)
        let value = try store.value(of: StoreKey(StorePrefix.paxos, String(version))) ?? ByteBuffer()
        changes.put(StorePrefix.paxos, version, value)
        try copy.apply(changes)
        return (copy, unknown.sorted { $0.combined.lexicographicallyPrecedes($1.combined) })
    }

    private static func isVersion(_ key: String) -> Bool {
        UInt64(key) != nil || (StoreKeyName.version(ofFull: key) != nil)
    }

    /// Whether a key is a log entry (`logm/CHANNEL/NUMBER`), which is written only once, like a version.
    private static func isLogLine(_ key: StoreKey) -> Bool {
        key.prefix == StorePrefix.log && key.key.contains("/")
    }

    private static func earliestVersion(of prefix: String, in keys: [StoreKey: Bool]) -> UInt64? {
        let written = keys.filter { key, wasPut in wasPut && key.prefix == prefix }
        let versions = written.keys.compactMap { UInt64($0.key) }
        return versions.filter { $0 > 0 }.min()
    }

    private static func copyWithoutLog(_ store: any KeyValueReader) throws -> MemoryStore {
        let copy = MemoryStore()
        var batch = WriteBatch()
        try store.forEach { prefix, key, value in
            if !prefix.elementsEqual(StorePrefix.paxos.utf8) {
                batch.put(Array(prefix) + [0] + Array(key), ByteBuffer(bytes: value))
            }
            return true
        }
        copy.write(batch, sync: false)
        return copy
    }
}
