import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import MonitorStore

// Tracks which OSDs' maps were collected, and which OSDs need a dm-crypt key.

extension Rescue {
    /// The OSDs of the new osdmap whose maps are among the inputs. After a split, each must have shown its own newest map.
    private var readOSDs: Set<Int32> {
        let seen = (inputs.seen + inputs.otherOSDs).filter { !osdMap.hasAnother($0.osd, than: $0.map) }
        let collected = splitOSDs.isEmpty ? inputs.collected.flatMap(\.collectedOSDs) : []
        return Set(seen.map(\.osd) + collected)
    }

    /// OSDs whose own maps are not among the inputs, and that may have seen pools that this store does not know. In a single
    /// history, these are the OSDs that are up. After a split, any OSD may have followed the other side for a while.
    package var unreadOSDs: [Int32] {
        Set(osdMap.osdNumbers.filter(osdMap.isUp) + splitOSDs).subtracting(readOSDs).sorted()
    }

    /// The hosts of ``unreadOSDs``, as far as old stores record them.
    package var hostsOfUnreadOSDs: [String] {
        let names = unreadOSDs.compactMap { osd in
            (inputs.old + inputs.leftOut).lazy.compactMap {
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
        return inputs.oldWithOSDMap.contains { store in
            if (store.version(.lastCommitted(StorePrefix.osdMap)) ?? 0) > UInt64(osdMap.epoch) { return true }
            return store.mayHide(.lastCommitted(StorePrefix.osdMap))
                && store.mayHide(StoreKey(StorePrefix.osdMap, "\(osdMap.epoch &+ 1)"))
        }
    }

    /// Whether OSDs may delete pools that nobody has removed.
    package var mayLosePools: Bool { mayLackMaps || !unreadOSDs.isEmpty }

    /// Finds the PGs that need OSDs that are absent or kept out. If no OSD was read at all, none counts as absent.
    func findLastHolders() -> LastHolders {
        let read = readOSDs
        guard !read.isEmpty else { return LastHolders() }
        let present = read.subtracting(keptOutOSDs)
        let absent = osdMap.osdNumbers.filter { osdMap.exists($0) && !present.contains($0) }
        return LastHolders(osdMap, absent: Set(absent), earlier: osdMaps.map)
    }

    /// The OSDs whose disks are encrypted, by their UUIDs: each has a lockbox entity for fetching its disk key.
    var encryptedOSDs: Set<String> {
        let lists = inputs.old.compactMap { RescuedAuth.newest(in: $0)?.state.keys.secrets.keys }.joined()
        let names = lists + inputs.keyrings.flatMap { $0.ring.keys.keys }
        let existing = Set(osdMap.osdNumbers.filter(osdMap.exists).map { "\(osdMap.osdUUIDs[Int($0)])" })
        return Set(
            names.filter { $0.type == .client && $0.id.hasPrefix("osd-lockbox.") }
                .map { String($0.id.dropFirst(12)) }
        ).intersection(existing)
    }

    package var hasUnreadEncryptedOSDs: Bool { !encryptedOSDs.isEmpty && !unreadOSDs.isEmpty }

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
            return count == 0 ? "found, and none is a disk key" : "with disk keys of \(count) encrypted OSDs"
        }
        return count == 0
            ? "perhaps without disk keys of encrypted OSDs"
            : "with disk keys of \(count) encrypted OSDs; others may be missing"
    }
}
