import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import MonitorStore
import NIOCore

/// The things that operators have created in a cluster, by which they can choose between two histories.
package struct StoreInventory {
    package static let scope = "pools, OSDs, file systems, cephx keys, config-keys and options"

    /// Each thing's description, and bytes that identify its state. The bytes may be secret.
    private var items: [String: ByteBuffer] = [:]

    package init(_ entry: StoreRanking.Entry) {
        let (source, map) = (entry.source, entry.profile.osdMap ?? OSDMap())
        for (id, name) in map.poolNames { items["pool \(name)"] = CephEncoder.encode(id) }
        for (osd, uuid) in zip(map.osdNumbers, map.osdUUIDs) where map.exists(osd) {
            items["osd.\(osd)"] = CephEncoder.encode(uuid)
        }
        let version = source.version(.lastCommitted(StorePrefix.mdsMap)) ?? 0
        for (id, system) in source.record(StoreKey(StorePrefix.mdsMap, "\(version)"), as: FSMap.self)?
            .filesystems ?? [:]
        {
            items["file system \(system.mdsMap.fsName)"] = CephEncoder.encode(id)
        }
        for (name, auth) in RescuedAuth.newest(in: source)?.state.keys.secrets ?? [:] {
            items["key \(name)"] = CephEncoder.encode(auth)
        }
        for key in source.keys(of: StorePrefix.configKeys) where !key.hasPrefix("config-history/") {
            let name = key.hasPrefix("config/") ? "option \(key.dropFirst(7))" : "config-key \(key)"
            items[name] = source.value(of: StoreKey(StorePrefix.configKeys, key))
        }
    }

    /// The things that `other` lacks, followed by those that it has in another state.
    package func items(notIn other: StoreInventory) -> [String] {
        let names = items.filter { other.items[$0.key] != $0.value }.keys.sorted { left, right in
            // Managers write many config-keys, which would hide the rest.
            (left.hasPrefix("config-key") ? 1 : 0, left) < (right.hasPrefix("config-key") ? 1 : 0, right)
        }
        return names.filter { other.items[$0] == nil }
            + names.filter { other.items[$0] != nil }.map { "another \($0)" }
    }
}
