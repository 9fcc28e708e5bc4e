import CephCluster
import CephCommon
import CephEncoding
import MonitorStore
import ToolAdvice

// Checks of the per-monitor keys, which Paxos does not replicate (src/mon/Monitor.cc, `preinit`,
// `sync_start`; src/ceph_mon.cc).

extension StoreChecker {
    mutating func checkMonitor() throws {
        try checkIdentity()
        try checkFSIDs()
        try checkSynchronization()
    }

    private mutating func checkIdentity() throws {
        // Even a new store has keys, because mkfs writes the magic first.
        guard scan.keys > 0 else {
            list.add(.error, "database", "contains no keys", fix: .advice(Self.elsewhere))
            return
        }
        let key = StoreKey.magic
        let magic = try value(.magic, as: StoredText.self)
        if magic != StoredText.monitorMagic {
            list.add(
                .error, key,
                magic.map { "is \($0.text.debugDescription), so a monitor refuses to start" }
                    ?? "is missing, so a monitor refuses to start",
                fix: .repair(.putMagic))
        }
    }

    /// Checks that all maps belong to one cluster.
    private mutating func checkFSIDs() throws {
        let own = try value(.clusterUUID, as: StoredText.self)?.line
        var newest: CephUUID?
        if let version = scan.usable(StorePrefix.monMap).last {
            newest = try value(StoreKey(StorePrefix.monMap, "\(version)"), as: MonMap.self)?.fsid
        }
        if let own, let newest, own != newest.description {
            list.add(
                .error, "monitor/cluster_uuid", "is \(own), but the monmap has fsid \(newest)",
                fix: .advice("find out which cluster this store belongs to before you use it"))
        }
        guard let expected = newest ?? own.flatMap({ CephUUID($0) }) else { return }
        for (fsid, found) in scan.fsids.sorted(by: { $0.value.first < $1.value.first })
        where fsid != expected && fsid != .zero {
            list.add(
                .error, found.first,
                "is from another cluster (fsid \(fsid))\(andOthers(found.count)); this cluster's "
                    + "fsid is \(expected)",
                fix: .advice("find out which cluster this store belongs to before you use it"))
        }
    }

    private mutating func checkSynchronization() throws {
        for mark in [StoreKeyName.inSync, StoreKeyName.forceSync] {
            guard try reader.value(of: StoreKey(StorePrefix.sync, mark)) != nil else { continue }
            let advice: Advice =
                "start the monitor, which clears its store and syncs from the other monitors; if it is the only monitor, restore a backup instead"
            list.add(
                .warning, "mon_sync/\(mark)",
                mark == StoreKeyName.inSync
                    ? "a sync from another monitor was interrupted, so the store may be inconsistent"
                    : "a full sync from another monitor was requested",
                fix: .advice(advice))
        }
    }
}
