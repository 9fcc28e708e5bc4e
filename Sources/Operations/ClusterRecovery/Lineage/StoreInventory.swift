import ByteText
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

    /// - Parameter map: replaces the store's osdmap.
    package init(_ source: StoreSource?, map: OSDMap? = nil) {
        let version = source?.intactVersions(of: StorePrefix.mdsMap)?.upperBound ?? 0
        self.init(
            map ?? source?.newestOSDMap ?? OSDMap(),
            source?.record(StoreKey(StorePrefix.mdsMap, "\(version)"), as: FSMap.self) ?? FSMap(),
            source.flatMap(RescuedAuth.newest)?.state ?? AuthFull(), configKeys: source?.configKeys ?? [])
    }

    init(_ map: OSDMap, _ fsMap: FSMap, _ auth: AuthFull, configKeys: [(key: String, value: ByteBuffer)]) {
        for (id, name) in map.poolNames { items["pool \(name)"] = CephEncoder.encode(id) }
        for (osd, uuid) in zip(map.osdNumbers, map.osdUUIDs) where map.exists(osd) {
            items["osd.\(osd)"] = CephEncoder.encode(uuid)
        }
        for (id, system) in fsMap.filesystems {
            items["file system \(system.mdsMap.fsName)"] = CephEncoder.encode(id)
        }
        for (name, entity) in auth.keys.secrets { items["key \(name)"] = CephEncoder.encode(entity) }
        for (key, value) in configKeys where !key.hasPrefix("config-history/") {
            items[key.hasPrefix("config/") ? "option \(key.dropFirst(7))" : "config-key \(key)"] = value
        }
    }

    /// A line for each of two stores, with what only that store has.
    package static func contrast(_ first: StoreSource, _ second: StoreSource) -> [String] {
        let (one, other) = (StoreInventory(first), StoreInventory(second))
        return [
            "only in \(first.name): \(shortList(one.items(notIn: other)))",
            "only in \(second.name): \(shortList(other.items(notIn: one)))",
        ]
    }

    /// The first of some items, on one line.
    static func shortList(_ items: [String]) -> String {
        guard !items.isEmpty else { return "nothing among the \(scope)" }
        let rest = items.count > 20 ? ", and \(items.count - 20) more that 'compare -f json' lists" : ""
        return Escape.line(items.prefix(20).joined(separator: ", ")) + rest
    }

    /// A short list must have the keys of encrypted disks. Managers write many config-keys, which would hide the rest.
    private static func priority(of item: String) -> Int {
        item.hasPrefix("config-key dm-crypt/") ? 0 : item.hasPrefix("config-key") ? 2 : 1
    }

    /// The things that `other` lacks, followed by those that it has in another state.
    package func items(notIn other: StoreInventory) -> [String] {
        let names = items.filter { other.items[$0.key] != $0.value }.keys.sorted { left, right in
            (Self.priority(of: left), left) < (Self.priority(of: right), right)
        }
        return names.filter { other.items[$0] == nil }
            + names.filter { other.items[$0] != nil }.map { "another \($0)" }
    }
}

extension StoreSource {
    var configKeys: [(key: String, value: ByteBuffer)] {
        keys(of: StorePrefix.configKeys).compactMap { key in
            value(of: StoreKey(StorePrefix.configKeys, key)).map { (key, $0) }
        }
    }
}
