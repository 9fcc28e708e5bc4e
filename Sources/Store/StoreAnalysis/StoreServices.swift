import MonitorStore

/// A Paxos service that keeps its versions in the store.
package struct StoreService: Sendable, Hashable {
    /// The service's key prefix, such as `osdmap`.
    package let prefix: String
    /// Whether the service keeps full maps (`full_N`) in addition to incrementals.
    package let stashesFullMaps: Bool

    /// All services, in the order in which a monitor refreshes them (src/mon/mon_types.h, `PAXOS_*`).
    /// `nvmeofgw` was added in 20.2, and in some vendors' builds of 19.2.
    package static let all: [StoreService] = [
        StoreService(prefix: "mdsmap", stashesFullMaps: false),
        StoreService(prefix: "osdmap", stashesFullMaps: true),
        StoreService(prefix: "logm", stashesFullMaps: true),
        StoreService(prefix: "monmap", stashesFullMaps: false),
        StoreService(prefix: "auth", stashesFullMaps: true),
        StoreService(prefix: "mgr", stashesFullMaps: false),
        StoreService(prefix: "mgrstat", stashesFullMaps: false),
        StoreService(prefix: "health", stashesFullMaps: false),
        StoreService(prefix: "config", stashesFullMaps: false),
        StoreService(prefix: "kv", stashesFullMaps: false),
        StoreService(prefix: "nvmeofgw", stashesFullMaps: false),
    ]
}
