import CephEncoding
import CephPlacement
import CephTypes
import MonitorStore
import NIOCore

/// The newest map that an OSD has.
package struct SeenMap: Sendable {
    package let osd: Int32
    package let map: OSDMap

    package init(osd: Int32, map: OSDMap) { (self.osd, self.map) = (osd, map) }

    /// The map of the only OSD from which a store was collected. Nil for several OSDs: Ceph's tool takes each epoch from
    /// just one of them, so such a store does not show which history the others have followed.
    package init?(onlyOSDOf collected: StoreSource) {
        let osds = collected.collectedOSDs
        guard osds.count == 1, let map = collected.newestOSDMap else { return nil }
        self.init(osd: osds[0], map: map)
    }
}

extension StoreSource {
    /// The OSDs from which this store was collected. Each has left its key here.
    var collectedOSDs: [Int32] {
        let names = RescuedAuth.newest(in: self)?.state.keys.secrets.keys ?? []
        return names.compactMap { $0.type == .osd ? Int32($0.id) : nil }
    }
}

extension OSDMap {
    func isSame(as other: OSDMap?) -> Bool {
        other?.fsid == fsid && other?.epoch == epoch && other?.modified == modified
    }

    /// Whether this map and `other` give one number to different OSDs.
    func hasAnother(_ osd: Int32, than other: OSDMap) -> Bool {
        exists(osd) && other.exists(osd) && osdUUIDs[Int(osd)] != other.osdUUIDs[Int(osd)]
    }

    /// Whether `earlier` may be this map or one of its predecessors. This decides how two histories relate, for stores and
    /// OSDs alike. Only a contradiction counts: a trimmed or lost epoch is none.
    /// - Parameter stored: reads the store that has this map.
    func continues(_ earlier: OSDMap, stored: (StoreKey) -> ByteBuffer?) -> Bool {
        guard earlier.epoch < epoch else { return isSame(as: earlier) }
        func full(_ epoch: UInt64) -> OSDMap? {
            let map = stored(.full(StorePrefix.osdMap, epoch)).flatMap { try? OSDMap.decode(from: $0) }
            return map?.verifiedCRC == false ? nil : map
        }
        func incremental(_ epoch: UInt64) -> ByteBuffer? { stored(StoreKey(StorePrefix.osdMap, "\(epoch)")) }
        let start = UInt64(earlier.epoch)
        // A pruned epoch has only its incremental.
        let time =
            full(start)?.modified
            ?? incremental(start).flatMap { try? Incremental.decode(from: $0) }?.modified
        guard let time else { return mayDescend(from: earlier) }
        guard time == earlier.modified else { return false }
        // An OSD that changes sides keeps its earlier maps. It cannot apply the other side's next incremental, and stores only
        // the full map. A missing incremental alone proves nothing: an OSD also gets full maps when it boots, and in upgrades.
        for next in (start + 1)...UInt64(epoch) where incremental(next) == nil {
            guard let map = full(next), let previous = full(next - 1) else {
                return mayDescend(from: earlier)
            }
            guard map.mayDescend(from: previous) else { return false }
        }
        return true
    }

    /// - Parameter store: the store that has this map.
    package func continues(_ earlier: OSDMap, in store: any KeyValueReader) -> Bool {
        continues(earlier) { try? store.value(of: $0) }
    }
}
