import MonitorStore
import ToolAdvice

/// Verifies that a copy has all keys and values of a store.
package enum StoreComparison {
    package static func run(_ one: SnapshotStore, _ other: SnapshotStore) throws {
        guard let key = try one.firstDifference(from: other) else { return }
        throw ToolError(
            .corrupt, "verification failed: the new store differs at \(key); the old store is unchanged")
    }
}
