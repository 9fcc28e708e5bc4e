import CephCommon
import MonitorStore
import NIOConcurrencyHelpers
import NIOCore

/// The daemon's database. It reports the first sign of corruption, even if the caller ignores the error.
///
/// The monitor needs no result of a compaction, so a block that one cannot read is only a ``compactionFault``.
///
/// Any other read needs more blocks than those of the keys that it returns. A search for a range of keys reads every block that
/// holds or borders a key of the range, even an erased key. A failure in any of these blocks counts as corruption.
final class GuardedStore: DatabaseStore, Sendable {
    private struct State {
        var database: (any DatabaseStore)?
        var witness: SyncWitness?
        var corruption: StoreError?
        var onCorruption: (@Sendable () -> Void)?
    }

    let path: String
    let counters: StoreCounters
    private let state: NIOLockedValueBox<UncheckedState>
    private let runningJobs = NIOLockedValueBox(0)

    /// The wrapper is safe because the lock protects the witness.
    private struct UncheckedState: @unchecked Sendable { var value: State }

    init(_ database: any DatabaseStore, witness: SyncWitness?) {
        (path, counters) = (database.path, database.counters)
        state = NIOLockedValueBox(UncheckedState(value: State(database: database, witness: witness)))
    }

    /// The first error that showed corruption.
    var corruption: StoreError? { state.withLockedValue { $0.value.corruption } }

    var compactionFault: StoreError? { counters.compactionFault.error }

    /// The database for reads whose failure the caller handles.
    var unguarded: any KeyValueReader { (try? database) ?? self }

    /// - Parameter action: called once, on the thread that meets the corruption.
    func onCorruption(_ action: @escaping @Sendable () -> Void) {
        state.withLockedValue { $0.value.onCorruption = action }
    }

    /// Closes the database, so that its directory may be renamed.
    /// - Parameter isStopping: ends the wait for a running compaction or backup.
    /// - Returns: false if it is still open ten seconds after that wait.
    func close(isStopping: () -> Bool) async -> Bool {
        weak let database: AnyObject? = state.withLockedValue { $0.value.database }
        let released = state.withLockedValue { state in
            defer { state.value = State(corruption: state.value.corruption) }
            return state
        }
        _ = consume released
        while runningJobs.withLockedValue({ $0 > 0 }), !isStopping() {
            try? await Task.sleep(for: .milliseconds(10))
        }
        for _ in 0..<1000 where database != nil { try? await Task.sleep(for: .milliseconds(10)) }
        return database == nil
    }

    /// The search for an absent key reads the block into which it would sort. `paxos/801` sorts among long-trimmed versions.
    func value(of key: StoreKey) throws -> ByteBuffer? {
        try reading {
            do {
                return try database.value(of: key)
            } catch let error as StoreError where error.isUnreadableBlock {
                guard try database.hasNeverWritten(key) else { throw error }
                return nil
            }
        }
    }

    func makeCursor() throws -> any StoreCursor {
        Cursor(try reading { try database.makeCursor() }, of: self)
    }

    func makeCursor(before limit: [UInt8]) throws -> any StoreCursor {
        Cursor(try reading { try database.makeCursor(before: limit) }, of: self)
    }

    func approximateSize(from: [UInt8], to: [UInt8]) throws -> UInt64 {
        try reading { try database.approximateSize(from: from, to: to) }
    }

    func property(_ name: String) -> String? { try? database.property(name) }

    /// Only one thread writes at a time, so the witness counts operations in the database's order.
    func write(_ batch: borrowing WriteBatch, sync: Bool) throws {
        let log: UInt64?
        do {
            log = try database.writeNotingLog(batch, sync: sync)
        } catch {
            throw noted(error, isRead: false)
        }
        let count = batch.operations.count
        state.withLockedValue { $0.value.witness }?.wrote(count, to: log, synced: sync)
    }

    func compact(from: [UInt8]?, to: [UInt8]?) throws {
        try compacting { try $0.compact(from: from, to: to) }
    }

    /// Runs a compaction, and the reads that plan it, on the unguarded database.
    func compacting(_ body: (any DatabaseStore) throws -> Void) throws {
        do {
            try lending(body)
        } catch let error as StoreError where error.isUnreadableBlock {
            counters.compactionFault.note(error)
            throw error
        }
    }

    /// Runs a long job on the unguarded database. Closing waits for it.
    func lending<Result>(_ body: (any DatabaseStore) throws -> Result) throws -> Result {
        runningJobs.withLockedValue { $0 += 1 }
        defer { runningJobs.withLockedValue { $0 -= 1 } }
        return try body(database)
    }

    private var database: any DatabaseStore {
        get throws {
            guard let database = state.withLockedValue({ $0.value.database }) else {
                throw StoreError(.inputOutput, "\(path) is closed")
            }
            return database
        }
    }

    private func reading<Result>(_ body: () throws -> Result) throws -> Result {
        do {
            return try body()
        } catch {
            throw noted(error, isRead: true)
        }
    }

    private func noted(_ error: any Error, isRead: Bool) -> any Error {
        guard let error = error as? StoreError, isRead ? error.meansLostData : error.kind == .corruption
        else {
            return error
        }
        let action = state.withLockedValue { state in
            guard state.value.corruption == nil else { return (@Sendable () -> Void)?.none }
            state.value.corruption = error
            return state.value.onCorruption
        }
        action?()
        return error
    }

    private final class Cursor: StoreCursor {
        private let cursor: any StoreCursor
        private let store: GuardedStore

        init(_ cursor: any StoreCursor, of store: GuardedStore) {
            (self.cursor, self.store) = (cursor, store)
        }

        var isValid: Bool { cursor.isValid }
        var rawKey: UnsafeRawBufferPointer { cursor.rawKey }
        var rawValue: UnsafeRawBufferPointer { cursor.rawValue }
        func seekToFirst() throws { try store.reading { try cursor.seekToFirst() } }
        func seek(_ key: [UInt8]) throws { try store.reading { try cursor.seek(key) } }
        func next() throws { try store.reading { try cursor.next() } }
    }
}

extension KeyValueReader {
    /// Whether the counters prove that a version does not exist yet. Each version is written together with its service's
    /// `last_committed`, or as an accepted Paxos value with `pending_v`.
    func hasNeverWritten(_ key: StoreKey) throws -> Bool {
        guard key.prefix != StorePrefix.configKeys,
            let wanted = UInt64(key.key) ?? StoreKeyName.version(ofFull: key.key),
            let last = try version(.lastCommitted(key.prefix)), wanted > last
        else { return false }
        return try key.prefix != StorePrefix.paxos || wanted > version(.pendingVersion) ?? 0
    }
}
