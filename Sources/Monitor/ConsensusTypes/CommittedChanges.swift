import CephCommon
import CephEncoding
import NIOCore
import StoreModel

/// The changes made by committed values that the services have not seen yet.
///
/// One store lookup takes as long as the rest of a small commit, so counters and health checks are taken from
/// the committed values instead of being read back.
package struct CommittedChanges {
    /// The per-service keys whose values are tracked.
    private static let counterKeys: Set<String> = [
        StoreKeyName.firstCommitted, StoreKeyName.lastCommitted, StoreKeyName.formatVersion,
    ]

    package private(set) var prefixes: Set<String> = []
    private var counters: [StoreKey: UInt64] = [:]
    /// The new values under the `health` prefix, which each service writes with every change. An erased key
    /// has an empty value.
    package private(set) var health: [String: ByteBuffer] = [:]

    package init() {}

    /// Records the changes of one committed transaction.
    /// - Parameter services: the prefixes that have counters. Keys under other prefixes may be chosen by
    ///   users: a `config-key` entry may be named `last_committed` and hold any value.
    package mutating func note(_ change: StoreTransaction, countersOf services: Set<String>) throws {
        var prefix = ""
        var hasCounters = false
        for operation in change.operations {
            // Consecutive operations mostly share their prefix, which is then looked up only once.
            if operation.prefix != prefix {
                prefix = operation.prefix
                hasCounters = services.contains(prefix)
                prefixes.insert(prefix)
            }
            if prefix == StorePrefix.health { noteHealth(operation) }
            if hasCounters { try noteCounter(operation) }
        }
    }

    private mutating func noteCounter(_ operation: StoreTransaction.Operation) throws {
        guard case .put(let key, let value) = operation else { return }
        let name = key.key
        guard Self.counterKeys.contains(name) else { return }
        counters[key] = try CephDecoder.decode(UInt64.self, from: value, named: "\(key.prefix)/\(name)")
    }

    private mutating func noteHealth(_ operation: StoreTransaction.Operation) {
        switch operation {
        // The value is copied because it is a slice that would keep the whole proposal in memory.
        case .put(let key, let value): health[key.key] = ByteBuffer(bytes: value.readableBytesView)
        case .erase(let key): health[key.key] = ByteBuffer()
        // Health keys are never erased by range.
        case .eraseRange, .compact: break
        }
    }

    package mutating func merge(_ later: CommittedChanges) {
        health.merge(later.health) { _, newer in newer }
        prefixes.formUnion(later.prefixes)
        counters.merge(later.counters) { _, newer in newer }
    }

    /// The new value of a counter; nil if it has not changed.
    package func counter(_ key: StoreKey) -> UInt64? { counters[key] }
}
