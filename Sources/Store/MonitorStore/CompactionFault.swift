import Synchronization

/// The first unreadable block that a compaction of an open database has met.
///
/// A compaction can neither copy such a block nor tell that nothing needs it. So the database stops compacting until it is
/// closed, and grows. Writes continue, and so do reads of all other blocks.
package final class CompactionFault: Sendable {
    private let first = Mutex<StoreError?>(nil)

    package var error: StoreError? { first.withLock { $0 } }

    package func note(_ error: StoreError) { first.withLock { $0 = $0 ?? error } }
}

extension StoreError {
    /// Whether a block has a bad checksum or lies on a bad sector. A failed write is neither.
    package var isUnreadableBlock: Bool {
        kind == .corruption || meansLostData && description.contains("While pread")
    }
}
