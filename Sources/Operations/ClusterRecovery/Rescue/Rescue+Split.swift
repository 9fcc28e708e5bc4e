import CephEncoding
import CephPlacement

// Two histories of the osdmap cannot be merged: they use the same epochs, pool ids, snapshot ids and object versions for
// different things. The new store therefore has one history, and keeps out the OSDs that may have followed another.

extension Rescue.Inputs {
    /// The newest osdmaps of the stores and OSDs whose history the new store does not continue.
    var rivalMaps: [OSDMap] {
        (leftOut + (borrowsOSDMap ? old : [])).compactMap(\.newestOSDMap) + otherOSDs.map(\.map)
    }

    /// Whether a source on another side has an osdmap that contradicts `maps`, or that is ahead of them.
    func isSplit(from maps: OSDMapSource) -> Bool {
        !otherOSDs.isEmpty || !rivalMaps.allSatisfy(maps.mayInclude)
    }

    /// Whether an OSD of `map` shares its number with another OSD, so that a key or a data directory may belong to either.
    func isReused(_ osd: Int32, in map: OSDMap) -> Bool {
        (rivalMaps + seen.filter { $0.osd == osd }.map(\.map)).contains { map.hasAnother(osd, than: $0) }
    }

    /// The OSDs that may have followed another history than `maps`. After a split, these are all but the OSDs whose own
    /// newest map is one of `maps`.
    func splitOSDs(of maps: OSDMapSource) -> Set<Int32> {
        guard isSplit(from: maps) else { return [] }
        let known = ([maps.map] + rivalMaps).flatMap { map in
            map.osdNumbers.filter { map.exists($0) && !map.state(of: $0).contains(.destroyed) }
        }
        let proven = seen.filter {
            $0.map.isSame(as: maps.map($0.map.epoch)) && !isReused($0.osd, in: maps.map)
        }
        return Set(known).subtracting(proven.map(\.osd)).union(otherOSDs.map(\.osd))
    }
}

extension Rescue {
    /// Reports what the other histories of the osdmap have, and the OSDs that are kept out.
    var splitLosses: [RescueLoss] { otherHistory + strayOSDs + unverifiedOSDs }

    /// The numbers that belong only to OSDs of the other side.
    private var strayNumbers: Set<Int32> {
        let others = Set(inputs.otherOSDs.map(\.osd)).subtracting(inputs.seen.map(\.osd))
        return others.filter { !inputs.isReused($0, in: osdMap) }
    }

    private var otherHistory: [RescueLoss] {
        guard inputs.isSplit(from: osdMaps) else { return [] }
        let pools = inputs.rivalMaps.flatMap { rival in
            rival.pools.filter { osdMap.pools[$0.key]?.createTime != $0.value.createTime }.keys
                .map { "pool \(rival.poolNames[$0] ?? "\($0)")" }
        }
        let origin =
            inputs.borrowsOSDMap
            ? "the new store has the OSDs' osdmap, and not that of the chosen side's stores"
            : "the new store has only the osdmap of the chosen side"
        let lost = pools.isEmpty ? "" : ". That map lacks \(StoreInventory.shortList(Set(pools).sorted()))"
        return [
            RescueLoss(
                what: "everything that was written or changed in the other history of the osdmap",
                meaning: origin + lost)
        ]
    }

    private var strayOSDs: [RescueLoss] {
        let osds = strayNumbers.sorted()
        guard !osds.isEmpty else { return [] }
        return [
            RescueLoss(
                what: "\(Self.names(of: osds)), on the other side",
                meaning:
                    "\(Self.keepOutNotice) They may have the only copies of some objects. Before you wipe them, see \(Self.keepOutManual)",
                commands: markDownCommand(for: osds))
        ]
    }

    /// The OSDs that this recovery or an earlier one has kept out without knowing their history.
    private var unverifiedOSDs: [RescueLoss] {
        let barred = osdMap.osdNumbers.filter { osdMap.exists($0) && authKeys.isBarred($0) }
        let osds = Set(barred + splitOSDs).subtracting(strayNumbers).sorted()
        guard !osds.isEmpty else { return [] }
        let reused = osds.filter { inputs.isReused($0, in: osdMap) }.map {
            " Two OSDs have the number \($0), and the cluster's has the UUID \(osdMap.osdUUIDs[Int($0)])."
        }
        return [
            RescueLoss(
                what: "\(Self.names(of: osds)), perhaps on the other side of a split",
                meaning:
                    "\(Self.keepOutNotice)\(reused.joined()) To let in an OSD that has not followed the other side, see \(Self.keepOutManual)",
                commands: markDownCommand(for: osds))
        ]
    }

    static let keepOutManual = "'OSDs that are kept out' in docs/operating/split-histories.md"

    private static let keepOutNotice =
        "these OSDs are kept out, because an OSD of another history would delete pools and mix up objects. Their keys have no "
        + "capabilities in the new store, so they cannot start."

    /// Without this command, PGs can wait 15 minutes for an OSD that the map shows as up.
    func markDownCommand(for osds: [Int32]) -> [String] {
        let up = osds.filter(osdMap.isUp).map { "\($0)" }
        return up.isEmpty ? [] : ["ceph osd down \(up.joined(separator: " "))"]
    }

    static func names(of osds: [Int32]) -> String { osds.map { "osd.\($0)" }.joined(separator: ", ") }
}
