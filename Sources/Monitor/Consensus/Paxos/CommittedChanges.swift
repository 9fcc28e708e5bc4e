import CephEncoding
import MonitorStore
import NIOCore

/// Changes by committed values that the services have not seen yet.
///
/// Looking a key up in the store takes as long as the rest of a small commit. So what is in the values
/// themselves is not read again.
struct CommittedChanges {
    /// `first_committed`, `last_committed`, `format_version`
    private static let counterKeys: Set<String> = ["first_committed", "last_committed", "format_version"]

    private(set) var prefixes: Set<String> = []
    private var counters: [StoreKey: UInt64] = [:]
    /// The new values of `health`, to which each service adds its own with every change; empty for erased ones.
    private(set) var health: [String: ByteBuffer] = [:]

    /// - Parameter services: the prefixes that have counters. In others, keys are words of users: one of `config-key` may be
    ///   called `last_committed`, and have any value.
    mutating func note(_ change: StoreTransaction, countersOf services: Set<String>) throws {
        var (last, hasCounters) = ("", false)
        for operation in change.operations {
            if operation.prefix != last {
                last = operation.prefix
                hasCounters = services.contains(last)
                prefixes.insert(last)
            }
            if last == HealthService.prefix { noteHealth(operation) }
            guard hasCounters, case .put(let key, let value) = operation, Self.counterKeys.contains(key.key)
            else { continue }
            counters[key] = try CephDecoder.decode(
                UInt64.self, from: value, named: "\(key.prefix)/\(key.key)")
        }
    }

    private mutating func noteHealth(_ operation: StoreTransaction.Operation) {
        switch operation {
        // A copy: the value is a part of the whole proposal.
        case .put(let key, let value): health[key.key] = ByteBuffer(bytes: value.readableBytesView)
        case .erase(let key): health[key.key] = ByteBuffer()
        // Nobody erases a range of them.
        case .eraseRange, .compact: break
        }
    }

    mutating func merge(_ later: CommittedChanges) {
        health.merge(later.health) { $1 }
        prefixes.formUnion(later.prefixes)
        counters.merge(later.counters) { $1 }
    }

    /// The new value of a counter; nil if it has not changed.
    func counter(_ prefix: String, _ key: String) -> UInt64? { counters[StoreKey(prefix, key)] }
}

extension Monitor {
    /// What a committed value changes in the store. The requests that it carries out are told so.
    func changes(of value: ByteBuffer) throws -> StoreTransaction {
        changes(in: try CephDecoder.decode(StoreTransaction.self, from: value))
    }

    /// The same for a value that need not be decoded.
    func changes(in value: consuming StoreTransaction) -> StoreTransaction {
        noteMarks(in: value)
        return RequestMark.removing(from: value)
    }
}
