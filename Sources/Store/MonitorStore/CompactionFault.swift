import Synchronization

/// The unreadable block that has stopped the compactions of an open database.
///
/// A compaction can neither copy such a block nor tell that nothing needs it. So the database stops compacting by itself, and
/// grows. Writes continue, and so do reads of all other blocks. After an I/O error, a requested compaction tries again, and the
/// fault ends when one has reached the end of the store.
package final class CompactionFault: Sendable {
    private let cause = Mutex<StoreError?>(nil)

    package var error: StoreError? { cause.withLock { $0 } }

    /// Keeps the first error, unless a later one proves corruption.
    package func note(_ error: StoreError) {
        cause.withLock { cause in
            let provesMore = error.provesCorruption && cause?.provesCorruption == false
            if cause == nil || provesMore { cause = error }
        }
    }

    /// Throws the error if it will not pass, so that a hopeless compaction writes no tables.
    func throwIfCorrupt() throws {
        if let error, error.provesCorruption { throw error }
    }

    func clear() { cause.withLock { $0 = nil } }
}
