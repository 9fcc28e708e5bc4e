import CephEncoding
import CephPlacement
import CephTypes
import MonitorStore

/// The newest map that an OSD has.
package struct SeenMap: Sendable {
    package let osd: Int32
    package let map: OSDMap

    package init(osd: Int32, map: OSDMap) { (self.osd, self.map) = (osd, map) }
}

extension OSDMap {
    /// Whether `seen` is this map or one of its predecessors.
    /// - Parameter stored: returns the predecessor with a given epoch.
    func continues(_ seen: OSDMap, stored: (UInt64) -> OSDMap?) -> Bool {
        if seen.epoch == epoch { return seen.modified == modified }
        guard seen.epoch < epoch else { return false }
        if let same = stored(UInt64(seen.epoch)) { return same.modified == seen.modified }
        // The store has trimmed that epoch, because the OSD was down for a long time.
        return seen.poolMax <= poolMax && seen.modified <= modified
            && seen.pools.allSatisfy { number, pool in
                pools[number].map { $0.createTime == pool.createTime } ?? true
            }
    }

    /// Whether `seen` is this map or one of its predecessors.
    /// - Parameter store: the store that has this map.
    package func continues(_ seen: OSDMap, in store: any KeyValueReader) -> Bool {
        continues(seen) { epoch in
            try? store.value(of: .full(StorePrefix.osdMap, epoch)).map { try OSDMap.decode(from: $0) }
        }
    }
}
