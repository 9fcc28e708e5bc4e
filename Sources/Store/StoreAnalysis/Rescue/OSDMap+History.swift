import CephEncoding
import CephPlacement
import CephTypes
import MonitorStore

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

    /// The epochs at which the OSD that these maps were collected from has changed sides.
    func findChangesOfSide() -> [UInt64] {
        guard isCollected else { return [] }
        let epochs = Set(keys(of: StorePrefix.osdMap).compactMap(fullNumber)).subtracting(
            versions(of: StorePrefix.osdMap))
        return epochs.filter { epoch in OSDMap.goesBackwards(at: epoch) { OSDMapSource.fullMap($0, self) } }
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

    /// Whether `seen` is this map or one of its predecessors.
    /// - Parameter stored: returns the predecessor with a given epoch.
    func continues(_ seen: OSDMap, stored: (UInt64) -> OSDMap?) -> Bool {
        if seen.epoch == epoch { return seen.modified == modified }
        guard seen.epoch < epoch else { return false }
        if let same = stored(UInt64(seen.epoch)) { return same.modified == seen.modified }
        return mayDescend(from: seen)
    }

    /// Whether `seen` is this map or one of its predecessors.
    /// - Parameter store: the store that has this map.
    package func continues(_ seen: OSDMap, in store: any KeyValueReader) -> Bool {
        func stored(_ epoch: UInt64) -> OSDMap? {
            try? store.value(of: .full(StorePrefix.osdMap, epoch)).map { try OSDMap.decode(from: $0) }
        }
        guard continues(seen, stored: stored) else { return false }
        guard stored(UInt64(seen.epoch)) != nil else { return true }
        return !(seen.epoch..<epoch).lazy.map { UInt64($0) + 1 }.contains { next in
            (try? store.value(of: StoreKey(StorePrefix.osdMap, "\(next)"))) == nil
                && Self.goesBackwards(at: next, stored)
        }
    }

    /// Whether an epoch that has no incremental contradicts the one before it.
    ///
    /// An OSD that changes sides keeps its earlier maps. It cannot apply the other side's next incremental, and stores only the
    /// full map. A missing incremental alone proves nothing: an OSD also gets full maps when it boots, and in upgrades.
    fileprivate static func goesBackwards(at epoch: UInt64, _ stored: (UInt64) -> OSDMap?) -> Bool {
        guard let map = stored(epoch), let previous = stored(epoch &- 1) else { return false }
        return !map.mayDescend(from: previous)
    }
}
