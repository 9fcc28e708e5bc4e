import DatabaseReader
import Synchronization

/// Keeps a LevelDB database writable after a compaction has met an unreadable block.
///
/// The failed compaction has changed nothing, but LevelDB then refuses every write, and it has no switch for compactions.
/// So the database is opened again, in an instance whose background work never runs. That also stops flushes, so each
/// full write buffer takes another instance. The files remain an ordinary database. Another attempt to compact
/// takes an ordinary instance again.
final class LevelDBSuccession: Sendable {
    /// The size of a write.
    struct Batch {
        var operations = 0
        var bytes = 0
    }

    private struct Writes {
        /// The database's last sequence number is at least this one.
        var sequence: UInt64
        /// The memory that the current instance has used for writes; nil while it flushes by itself.
        var unflushedBytes: Int?
        /// After a failed write or sync, the log's contents are unknown, so no new instance may replay it.
        var failure: (any Error)?
    }

    /// The memory that LevelDB needs for an operation besides its key and value, roughly.
    private static let bytesPerOperation = 32

    private let path: String
    private let options: LevelDBOptions
    private let fault: CompactionFault
    private let newest: Mutex<LevelDBInstance>
    private let writes: Mutex<Writes>

    init(path: String, options: LevelDBOptions, fault: CompactionFault) throws {
        self.path = path
        self.options = options
        self.fault = fault
        let logs = options.paranoid ? try LogReplayCheck.run(on: path) : nil
        try logs?.trimTornTails()
        writes = Mutex(Writes(sequence: logs?.snapshot.snapshot.lastSequence ?? 0))
        newest = Mutex(try LevelDBInstance(path: path, options: options))
    }

    var current: LevelDBInstance { newest.withLock { $0 } }

    /// Throws the error that has stopped the compactions again, if there is one.
    /// - Parameter endsFault: whether a compaction has just reached the end of the store.
    func confirmCompaction(endsFault: Bool) throws {
        try writes.withLock { writes in
            if writes.unflushedBytes != nil, let error = fault.error { throw error }
            if endsFault { fault.clear() }
        }
    }

    /// Returns an instance that compacts, which may be a new one.
    func resume() throws -> LevelDBInstance {
        try writes.withLock { writes in
            guard writes.unflushedBytes != nil else { return current }
            if let failure = writes.failure { throw failure }
            do {
                try replaceInstance(&writes, isPaused: false)
            } catch {
                // The previous instance no longer writes files.
                writes.failure = error
                throw error
            }
            return current
        }
    }

    /// Runs `write` on an instance that accepts it.
    func write(_ batch: Batch, _ write: (OpaquePointer) throws -> Void) throws {
        try writes.withLock { writes in
            do {
                try attempt(write, &writes)
            } catch {
                writes.failure = error
                throw error
            }
            writes.sequence &+= UInt64(batch.operations)
            writes.unflushedBytes? += batch.bytes + batch.operations * Self.bytesPerOperation
        }
    }

    private func attempt(_ write: (OpaquePointer) throws -> Void, _ writes: inout Writes) throws {
        if let unflushed = writes.unflushedBytes {
            if let failure = writes.failure { throw failure }
            // Zero stands for LevelDB's default. The upper limit is far below the instance's own.
            let limit = options.writeBufferSize > 0 ? min(options.writeBufferSize, 256 << 20) : 4 << 20
            if unflushed >= limit { try replaceInstance(&writes, isPaused: true) }
            return try current.use(write)
        }
        do {
            try current.use(write)
        } catch let error as StoreError where error.isUnreadableBlock && writes.failure == nil {
            // A write reads no table, so this is a compaction's error. LevelDB returns it before it logs anything.
            fault.note(error)
            try replaceInstance(&writes, isPaused: true)
            try current.use(write)
        }
    }

    private func replaceInstance(_ writes: inout Writes, isPaused: Bool) throws {
        writes.unflushedBytes = 0
        // The new instance gets the recent writes from the log instead of from memory.
        if let found = try LogReplayCheck.run(on: path)?.snapshot.snapshot.lastSequence,
            found < writes.sequence
        {
            throw StoreError(
                .corruption, "\(path): the log ends at sequence number \(found) instead of \(writes.sequence)"
            )
        }
        try openSuccessor(isPaused: isPaused)
        if isPaused { current.removeObsoleteTables() } else { writes.unflushedBytes = nil }
    }

    /// The previous instance closes when this returns, unless a reader still uses it.
    private func openSuccessor(isPaused: Bool) throws {
        let previous = current
        let next = try LevelDBInstance(path: path, options: options, succeeding: previous, isPaused: isPaused)
        withExtendedLifetime(previous) { newest.withLock { $0 = next } }
    }
}
