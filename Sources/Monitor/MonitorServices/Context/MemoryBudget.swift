import CephCluster

/// Divides `mon_memory_target` among queues and caches. The rest is for maps, sessions and the store's write buffers.
package struct MemoryBudget {
    private let target: Int
    /// Unanswered requests of clients, and of OSDs and MDS daemons. A forwarded request counts on its peon, so these budgets
    /// also bound the queues between monitors.
    package let clientBytes: Int
    package let daemonBytes: Int

    package init(_ options: MonitorOptions) {
        let target = min(max(options.int(.mon_memory_target), 128 << 20), 8 << 30)
        func limit(_ name: IntOption, perDefaultTarget megabytes: Int) -> Int {
            options.isSet(name) ? options.int(name) : target / 2048 * megabytes
        }
        self.target = target
        clientBytes = limit(.mon_client_bytes, perDefaultTarget: 100)
        daemonBytes = limit(.mon_daemon_bytes, perDefaultTarget: 400)
    }

    /// The number of unanswered requests of each of those groups. Even the smallest request takes a kilobyte.
    package var requestCount: Int { target >> 14 }
    package var unsentBytes: Int { target / 8 }
    /// A monitor seldom reads a value twice, so a large cache would only take memory.
    package var storeCache: Int { target / 32 }
    var incrementalCache: Int { target / 64 }
    /// The unsent bytes above which OSDs get short messages.
    var mapBacklog: Int { target / 128 }
}
