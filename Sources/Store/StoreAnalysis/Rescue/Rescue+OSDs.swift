import CephCluster
import CephCommon
import CephPlacement
import MonitorStore

// Tracks which OSDs' maps were collected, and which OSDs need a dm-crypt key.

extension Rescue {
    /// The OSDs whose own maps are among the inputs.
    private var readOSDs: Set<Int32> {
        Set((inputs.seen + inputs.otherOSDs).map(\.osd)).union(
            inputs.collected.compactMap { RescuedAuth.newest(in: $0)?.state.keys.secrets.keys }
                .joined().compactMap { $0.type == .osd ? Int32($0.id) : nil })
    }

    /// The newest osdmaps of the stores and OSDs on the other sides.
    private var rivalMaps: [OSDMap] {
        inputs.leftOut.compactMap(\.newestOSDMap) + inputs.otherOSDs.map(\.map)
    }

    /// Whether any source has an osdmap that does not lead to that of the chosen side.
    var hasSplitOSDMap: Bool {
        guard osdMaps.diverged == nil else { return true }
        return rivalMaps.contains { rival in
            !DivergedMaps.isOfOneHistory(rival, osdMap) { OSDMapSource.fullMap($0, osdMaps.newest) }
        }
    }

    /// OSDs whose own maps are not among the inputs, and that may have seen pools that this store does not know. In a single
    /// history, these are the OSDs that are up. After a split, any OSD may have followed the other side for a while.
    package var unreadOSDs: [Int32] {
        let suspects =
            hasSplitOSDMap
            ? ([osdMap] + rivalMaps).flatMap { $0.osdNumbers.filter($0.exists) }
            : osdMap.osdNumbers.filter(osdMap.isUp)
        return Set(suspects).subtracting(readOSDs).sorted()
    }

    package var poolClashes: [PoolClash] {
        let chosen = (inputs.old + inputs.maps).compactMap(\.newestOSDMap) + inputs.seen.map(\.map)
        return PoolClash.all(in: osdMap, among: chosen + rivalMaps)
    }

    /// The hosts of ``unreadOSDs``, as far as old stores record them.
    package var hostsOfUnreadOSDs: [String] {
        let names = unreadOSDs.compactMap { osd in
            inputs.old.lazy.compactMap {
                $0.record(StoreKey(StorePrefix.osdMetadata, "\(osd)"), as: DaemonMetadata.self)?["hostname"]
            }.first
        }
        return Set(names).sorted()
    }

    /// Whether newer OSD maps may have been lost in corrupt parts of the stores, and OSDs that may have them
    /// were not read.
    package var mayLackMaps: Bool {
        let read = readOSDs
        let existing = osdMap.osdNumbers.filter(osdMap.exists)
        guard read.isEmpty || !read.isSuperset(of: existing) else { return false }
        return inputs.old.contains { store in
            if (store.version(.lastCommitted(StorePrefix.osdMap)) ?? 0) > UInt64(osdMap.epoch) { return true }
            return store.mayHide(.lastCommitted(StorePrefix.osdMap))
                && store.mayHide(StoreKey(StorePrefix.osdMap, "\(osdMap.epoch &+ 1)"))
        }
    }

    /// Whether OSDs may delete pools that nobody has removed.
    package var mayLosePools: Bool { mayLackMaps || !unreadOSDs.isEmpty }

    /// Finds the PGs that need the absent OSDs. If no OSD was read at all, none counts as absent.
    func findLastHolders() -> LastHolders {
        let read = readOSDs
        guard !read.isEmpty else { return LastHolders() }
        let absent = osdMap.osdNumbers.filter { osdMap.exists($0) && !read.contains($0) }
        return LastHolders(osdMap, absent: Set(absent), earlier: osdMaps.map)
    }

    /// The OSDs whose disks are encrypted, by their UUIDs: each has a lockbox entity for fetching its disk key.
    var encryptedOSDs: Set<String> {
        let lists = inputs.old.compactMap { RescuedAuth.newest(in: $0)?.state.keys.secrets.keys }.joined()
        let names = lists + inputs.keyrings.flatMap { $0.keys.keys }
        let existing = Set(osdMap.osdNumbers.filter(osdMap.exists).map { "\(osdMap.osdUUIDs[Int($0)])" })
        return Set(
            names.filter { $0.type == .client && $0.id.hasPrefix("osd-lockbox.") }
                .map { String($0.id.dropFirst(12)) }
        ).intersection(existing)
    }

    /// The names of the encrypted OSDs whose disk key was not found.
    package var lockedOSDs: [String] {
        let lost = encryptedOSDs.subtracting(diskKeys)
        return osdMap.osdNumbers.filter { osdMap.exists($0) && lost.contains("\(osdMap.osdUUIDs[Int($0)])") }
            .map { "osd.\($0)" }
    }

    /// `with disk keys of 3 of 5 encrypted OSDs`
    var diskKeyExtent: String {
        let count = diskKeys.count
        let lost = lockedOSDs.count
        if lost > 0 { return "with disk keys of \(count) of \(count + lost) encrypted OSDs" }
        guard mayLackConfiguration else {
            return "with disk keys of \(count == 0 ? "no" : "\(count)") encrypted OSDs"
        }
        return count == 0
            ? "perhaps without disk keys of encrypted OSDs"
            : "with disk keys of \(count) encrypted OSDs; others may be missing"
    }
}
