import CephCommon
import StoreModel

/// A Paxos service that keeps its versions in the store.
package struct StoreService: Sendable, Hashable {
    /// The service's key prefix, such as `osdmap`.
    package let prefix: String
    /// Whether the service keeps full maps (`full_N`) in addition to incrementals.
    package let stashesFullMaps: Bool

    package init(prefix: String, stashesFullMaps: Bool) {
        self.prefix = prefix
        self.stashesFullMaps = stashesFullMaps
    }

    /// All services, in the order in which a monitor refreshes them (src/mon/mon_types.h, `PAXOS_*`).
    /// `nvmeofgw` was added in 20.2, and in some vendors' builds of 19.2.
    package static let all: [StoreService] = [
        StoreService(prefix: StorePrefix.mdsMap, stashesFullMaps: false),
        StoreService(prefix: StorePrefix.osdMap, stashesFullMaps: true),
        StoreService(prefix: StorePrefix.log, stashesFullMaps: true),
        StoreService(prefix: StorePrefix.monMap, stashesFullMaps: false),
        StoreService(prefix: StorePrefix.auth, stashesFullMaps: true),
        StoreService(prefix: StorePrefix.mgr, stashesFullMaps: false),
        StoreService(prefix: StorePrefix.mgrStat, stashesFullMaps: false),
        StoreService(prefix: StorePrefix.health, stashesFullMaps: false),
        StoreService(prefix: StorePrefix.config, stashesFullMaps: false),
        StoreService(prefix: StorePrefix.keyValues, stashesFullMaps: false),
        StoreService(prefix: StorePrefix.gateways, stashesFullMaps: false),
    ]
}
