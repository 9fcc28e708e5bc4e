import CephCommon

/// Ceph's counters for an open store (src/kv/LevelDBStore.cc, RocksDBStore.cc).
public final class StoreCounters: Sendable {
    let gets = AtomicLatency()
    let writes = AtomicLatency()
    let syncedWrites = AtomicLatency()
    let compactions = AtomicCounter()
    let rangeCompactions = AtomicCounter()
    /// Ranges that were joined with a waiting one. Counted by the owner of the queue.
    public let mergedCompactions = AtomicCounter()
    /// The number of waiting compactions. Set by the owner of the queue.
    public let queuedCompactions = AtomicCounter()

    /// The engine of the store.
    public let engine: StoreEngine
    package let compactionSpace: CompactionSpace
    package let compactionFault = CompactionFault()

    init(_ engine: StoreEngine, database: String) {
        self.engine = engine
        compactionSpace = CompactionSpace(database: database)
    }

    /// The counters of the section `leveldb` or `rocksdb` in `perf dump`.
    public var counters: [PerfCounter] {
        switch engine {
        case .leveldb: levelDBCounters
        case .rocksdb: rocksDBCounters
        }
    }

    private var levelDBCounters: [PerfCounter] {
        let transactions = writes.times + syncedWrites.times
        let own = [
            PerfCounter("leveldb", "leveldb_get", "Key lookups", .counter(gets.times)),
            PerfCounter("leveldb", "leveldb_transaction", "Write batches", .counter(transactions)),
        ]
        return own + latencies(prefix: "leveldb_")
            + compactions(prefix: "leveldb_")
    }

    private var rocksDBCounters: [PerfCounter] {
        let own = [
            PerfCounter("rocksdb", "get", "Key lookups", .counter(gets.times)),
            PerfCounter("rocksdb", "submit_transaction", "Unsynced write batches", .counter(writes.times)),
            PerfCounter(
                "rocksdb", "submit_transaction_sync", "Synced write batches",
                .counter(syncedWrites.times)),
        ]
        return own + latencies(prefix: "") + compactions(prefix: "")
    }

    private func latencies(prefix: String) -> [PerfCounter] {
        [
            PerfCounter(engine.rawValue, prefix + "get_latency", "Time per key lookup", gets.value),
            PerfCounter(engine.rawValue, prefix + "submit_latency", "Time per unsynced write", writes.value),
            PerfCounter(
                engine.rawValue, prefix + "submit_sync_latency", "Time per synced write", syncedWrites.value),
        ]
    }

    private func compactions(prefix: String) -> [PerfCounter] {
        func counter(_ name: String, _ description: String, _ value: PerfCounter.Value) -> PerfCounter {
            PerfCounter(engine.rawValue, prefix + name, description, value)
        }
        return [
            counter("compact", "Compactions of the whole store", .counter(compactions.value)),
            counter("compact_range", "Compactions of a key range", .counter(rangeCompactions.value)),
            counter(
                "compact_queue_merge", "Key ranges joined with a queued compaction",
                .counter(mergedCompactions.value)),
            counter("compact_queue_len", "Compactions waiting to run", .gauge(queuedCompactions.value)),
        ]
    }
}
