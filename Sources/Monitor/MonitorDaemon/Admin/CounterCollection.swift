import CephCluster
import CephCommon
import Messenger
import Monitor
import MonitorStore

/// All counters of the process, for commands and reports (`PerfCountersCollection`).
///
/// They count from the start, or from the last reset. Used only on the monitor's loop.
final class CounterCollection {
    private struct Key: Hashable {
        var group: String
        var name: String
    }

    private let monitor: Monitor
    private let store: StoreCounters
    let messenger: Messenger?
    var backups: BackupSchedule?
    /// The values of counters at their last reset.
    private var resets: [Key: PerfCounter.Value] = [:]

    init(monitor: Monitor, store: StoreCounters, messenger: Messenger?) {
        self.monitor = monitor
        self.store = store
        self.messenger = messenger
    }

    /// The engine of the store.
    var engine: StoreEngine { store.engine }

    /// All counters, sorted by group and within a group in Ceph's order. Only the group `cluster` is sometimes
    /// absent.
    var all: [PerfCounter] {
        guard !resets.isEmpty else { return counted }
        return counted.map { counter in
            var counter = counter
            if let reset = resets[Key(group: counter.group, name: counter.name)] {
                counter.value = counter.value.since(reset)
            }
            return counter
        }
    }

    private var counted: [PerfCounter] {
        var counters = (messenger?.counters ?? []) + store.counters + monitor.perfCounters
        let endOfGroup = counters.lastIndex { $0.group == "mon" }.map { $0 + 1 } ?? counters.endIndex
        counters.insert(contentsOf: backups?.counters ?? [], at: endOfGroup)
        if !monitor.options.bool(.throttler_perf_counter) {
            counters.removeAll { $0.group.hasPrefix("throttle-") }
        }
        // ceph-exporter reads the ID from the counter's name.
        let id = monitor.options.string(.service_unique_id)
        if !id.isEmpty {
            counters.append(
                PerfCounter(
                    "service_unique_id", id, "the ID that this daemon was given", .gauge(0), priority: 0))
        }
        return counters
    }

    /// Resets the counters of a group, or of all groups with `all`. Gauges keep their values.
    /// - Returns: whether there is such a group.
    func reset(_ group: String) -> Bool {
        let chosen = counted.filter { group == "all" || $0.group == group }
        for counter in chosen { resets[Key(group: counter.group, name: counter.name)] = counter.value }
        return !chosen.isEmpty
    }
}
