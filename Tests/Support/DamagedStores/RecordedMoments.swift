import CephEncoding
import MonitorStore
import TestSupport

/// Reconstructs earlier states of a recorded store, whose Paxos log reaches back to the cluster's creation.
package enum RecordedMoments {
    package static func newest(_ name: String = "small") throws -> any KeyValueReader {
        try SnapshotStore(path: "\(Fixtures.directory)/stores/\(name)/store.db")
    }

    /// The state right before a key was written.
    package static func before(_ prefix: String, _ key: String, in name: String = "small") throws
        -> MemoryStore
    {
        let (recorded, store) = (try newest(name), MemoryStore())
        let last = try recorded.version("paxos", "last_committed") ?? 0
        for version in 1...max(1, last) {
            guard let value = try recorded.value(of: StoreKey("paxos", "\(version)")) else { continue }
            let transaction = try CephDecoder.decode(StoreTransaction.self, from: value)
            let isMoment = transaction.operations.contains { operation in
                if case .put(let written, _) = operation { written == StoreKey(prefix, key) } else { false }
            }
            if isMoment { return store }
            try store.apply(transaction)
        }
        return store
    }
}
