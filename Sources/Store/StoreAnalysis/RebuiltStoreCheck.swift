import CephCluster
import CephCommon
import CephEncoding
import ClusterFounding
import MonitorStore

extension KeyValueReader {
    /// The first monmap of a store that `rebuild` has made, and on which no monitor has formed a quorum; nil for any other store.
    func monMapOfRebuild() throws -> MonMap? {
        guard try value(of: .joined) == nil, try value(of: .lastCommitted(StorePrefix.monMap)) == nil,
            try value(of: .lastCommitted(StorePrefix.osdMap)) != nil,
            let value = try value(of: .initialMonMap)
        else { return nil }
        return try? MonMap.decode(from: value)
    }
}

extension StoreChecker {
    /// Says what the first start makes of a rebuilt store, which cannot be undone.
    mutating func checkRebuiltStore() throws {
        // The other checks report the values that cannot be read.
        guard let stored = try reader.monMapOfRebuild(), let map = try? stored.resolved(in: reader) else {
            return
        }
        func names(_ map: MonMap) -> String {
            map.ciphers.allowed.map(\.description).joined(separator: " and ")
        }
        let difference =
            stored.hasCiphers && names(stored) != names(map)
            ? "; ceph-mon would allow only \(names(stored))" : ""
        list.add(
            .warning, StoreKey.initialMonMap,
            "the store was rebuilt, and has had no quorum yet; it starts at release \(map.encodingLevel), or at that of a "
                + "newer installed Ceph, and allows \(map.hasCiphers ? names(map) : "aes") keys\(difference)",
            fix: .advice("start the monitors \(map.nameList), each on a copy of this store"))
    }
}
