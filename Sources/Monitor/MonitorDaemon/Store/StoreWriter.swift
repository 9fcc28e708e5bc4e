import CephCommon
import CephEncoding
import Dispatch
import MonitorStore
import NIOConcurrencyHelpers
import SystemSupport

/// Writes to the store on a dedicated queue. Queued writes are batched, with a single sync for the batch.
///
/// Compactions have a separate queue, so that commits do not wait for them.
final class StoreWriter: Sendable {
    /// Called on the writing thread.
    typealias Completion = @Sendable (Done) -> Void

    /// Jobs that were written together, or have failed.
    struct Done: Sendable {
        let jobs: [UInt64]
        let error: StoreError?
        var isSynced = false
        var time = Duration.zero
    }

    struct Job: Sendable {
        let id: UInt64
        let transaction: StoreTransaction
        let sync: Bool
    }

    let clock = WriteClock()
    private let store: any DatabaseStore
    private let waiting = NIOLockedValueBox<[Job]>([])
    private let writer = DispatchQueue(label: "store-writer")
    private let compactor = DispatchQueue(label: "store-compactor")
    private let ranges = NIOLockedValueBox(CompactionQueue())
    private let isClosed = NIOLockedValueBox(false)
    private let completion: Completion

    init(store: any DatabaseStore, completion: @escaping Completion) {
        self.store = store
        self.completion = completion
    }

    /// Queues transactions. They are applied in the order of these calls.
    func submit(_ jobs: [Job]) {
        let wasEmpty = waiting.withLockedValue { waiting in
            defer { waiting += jobs }
            return waiting.isEmpty
        }
        if wasEmpty { writer.async { [self] in write(takeWaiting(), completion) } }
    }

    private func takeWaiting() -> [Job] {
        waiting.withLockedValue { waiting in
            defer { waiting = [] }
            return waiting
        }
    }

    /// Writes on the caller's thread before it returns. Only allowed while nothing is queued.
    func writeNow(_ jobs: [Job], _ completion: (Done) -> Void) { write(jobs, completion) }

    /// Compacts some prefixes, or everything, while writes go on.
    func compact(_ prefixes: [String]?, _ done: @escaping @Sendable (StoreError?) -> Void) {
        store.counters.queuedCompactions.add()
        compactor.async { [store, isClosed] in
            store.counters.queuedCompactions.subtract()
            guard !isClosed.withLockedValue(\.self) else { return }
            let error = StoreWriter.catching {
                guard let prefixes else { return try store.compactUnguarded(from: nil, to: nil) }
                for range in prefixes.map(StoreKey.range) {
                    try store.compactUnguarded(from: range.from, to: range.to)
                }
            }
            // The lock keeps `close()` from returning during the call.
            isClosed.withLockedValue { if !$0 { done(error) } }
        }
    }

    /// Returns when all queued writes are done. Queued compactions are dropped, and a running one ends with the process,
    /// which both engines allow at any moment.
    func close() {
        writer.sync {}
        isClosed.withLockedValue { $0 = true }
        ranges.withLockedValue { $0 = CompactionQueue() }
    }

    /// Joins as many jobs as possible into one batch.
    private func write(_ jobs: [Job], _ completion: (Done) -> Void) {
        var group: [Job] = []
        var batch = WriteBatch()
        func flush() {
            guard !group.isEmpty else { return }
            let sync = group.contains(where: \.sync)
            var error: StoreError?
            let time = clock.measure(isSync: sync) {
                error = StoreWriter.catching { try store.write(batch, sync: sync) }
            }
            completion(Done(jobs: group.map(\.id), error: error, isSynced: sync, time: time))
            if error == nil { startCompactions(of: group) }
            group = []
            batch = WriteBatch()
        }
        for job in jobs {
            if job.transaction.erasesRanges { flush() }
            let error = StoreWriter.catching { try store.append(job.transaction, to: &batch) }
            if let error {
                flush()
                completion(Done(jobs: [job.id], error: error))
                continue
            }
            group.append(job)
        }
        flush()
    }

    private func startCompactions(of jobs: [Job]) {
        for job in jobs {
            for range in job.transaction.compactions { startCompaction(from: range.from, to: range.to) }
        }
    }

    private func startCompaction(from: [UInt8], to: [UInt8]) {
        switch ranges.withLockedValue({ $0.add(from: from, to: to) }) {
        case .known: return
        case .merged: return store.counters.mergedCompactions.add()
        case .added: store.counters.queuedCompactions.add()
        }
        let rest = ranges.withLockedValue { $0.rest(at: .now) }
        compactor.asyncAfter(deadline: .now() + rest / .seconds(1)) { [weak self] in self?.compactNext() }
    }

    private func compactNext() {
        store.counters.queuedCompactions.subtract()
        // After a shortage, each attempt would fill the free space again. After a fault, the monitor decides when to try again.
        guard let range = ranges.withLockedValue({ $0.next() }), !store.counters.compactionSpace.isShort,
            store.counters.compactionFault.error == nil
        else { return }
        let began = ContinuousClock.now
        // A compaction changes no value. If the disk has failed, the next write reports the error.
        _ = StoreWriter.catching { try store.compactUnguarded(from: range.from, to: range.to) }
        ranges.withLockedValue { $0.noteCompaction(from: began, to: .now) }
    }

    private static func catching(_ body: () throws -> Void) -> StoreError? {
        do {
            try body()
            return nil
        } catch let error as StoreError {
            return error
        } catch let error as SystemError {
            return StoreError(error)
        } catch {
            return StoreError(.inputOutput, "\(error)")
        }
    }
}

extension DatabaseStore {
    fileprivate func compactUnguarded(from: [UInt8]?, to: [UInt8]?) throws {
        guard let guarded = self as? GuardedStore else {
            return try compactWithinFreeSpace(from: from, to: to)
        }
        try guarded.compacting { try $0.compactWithinFreeSpace(from: from, to: to) }
    }
}
