import CephEncoding
import CephPlacement
import CephTypes
import MonitorStore
import StoreContents

/// Sources of one cluster that do not contradict each other. A source from before a split is on both of its sides.
package struct RecoverySide {
    /// A store, a store of collected maps, or the OSDs that have the same newest map.
    private struct Member {
        let name: String
        let map: OSDMap?
        let cluster: CephUUID?
        /// The stores that have ``map``, and so may have its predecessors.
        var holders: [StoreSource] = []
        var entry: StoreRanking.Entry?
        var osds: [SeenMap] = []

        func agrees(with other: Member) -> Bool {
            guard Set([cluster, other.cluster].compactMap(\.self)).count < 2 else { return false }
            if let entry, let theirs = other.entry { return !entry.isRival(of: theirs) }
            guard let map, let theirs = other.map else { return true }
            guard theirs.epoch <= map.epoch else { return other.agrees(with: self) }
            let earlier = UInt64(theirs.epoch)
            let stores = holders.filter { $0.value(of: .full(StorePrefix.osdMap, earlier)) != nil }
            guard !stores.isEmpty else { return map.continues(theirs) { holders.first?.value(of: $0) } }
            return stores.contains { map.continues(theirs, stored: $0.value(of:)) }
        }
    }

    private var members: [Member]
    /// The names of sources that are together only on this side.
    package private(set) var selection: [String] = []
    /// The cluster's OSDs that have followed another history.
    package private(set) var strayOSDs: Set<Int32> = []

    package var cluster: CephUUID? { members.lazy.compactMap(\.cluster).first }
    /// The monitor stores and backups, the newest first.
    package var entries: [StoreRanking.Entry] { StoreRanking.sorted(members.compactMap(\.entry)) }
    package var osds: [SeenMap] { members.flatMap(\.osds) }
    package var newestMap: OSDMap? { members.compactMap(\.map).max { $0.epoch < $1.epoch } }

    /// The pools, keys and other things that this side has, and that another side lacks.
    package func items(notIn sides: [RecoverySide]) -> String {
        let own = inventory
        var listed: Set<String> = []
        let items = sides.flatMap { own.items(notIn: $0.inventory) }.filter { listed.insert($0).inserted }
        return StoreInventory.shortList(items)
    }

    /// The side that has all OSDs of this side's cluster. Nil if the OSDs disagree, or if none was read.
    package func sideOfAllOSDs(among sides: [RecoverySide]) -> RecoverySide? {
        sides.first { $0.cluster == cluster && $0.strayOSDs.isEmpty && !$0.osds.isEmpty }
    }

    private var inventory: StoreInventory { StoreInventory(entries.first?.source, map: newestMap) }

    fileprivate func contains(_ name: String) -> Bool { members.contains { $0.name == name } }

    /// Divides the sources into sides, so that each is on at least one. Sources of one history make one side.
    fileprivate static func all(of inputs: Rescue.Inputs) -> [RecoverySide] {
        let members = members(of: inputs)
        var sides: [[Int]] = []
        for first in members.indices where !sides.joined().contains(first) {
            var side = [first]
            for next in members.indices
            where next != first && side.allSatisfy({ members[$0].agrees(with: members[next]) }) {
                side.append(next)
            }
            sides.append(side.sorted())
        }
        return sides.map { side in
            let own = side.first { index in sides.count { $0.contains(index) } == 1 }
            var result = RecoverySide(members: side.map { members[$0] })
            result.selection = (own.map { [$0] } ?? side).map { members[$0].name }
            let others = members.filter { $0.cluster == result.cluster && !result.contains($0.name) }
            result.strayOSDs = Set(others.flatMap(\.osds).map(\.osd))
            return result
        }
    }

    private static func members(of inputs: Rescue.Inputs) -> [Member] {
        let stores = StoreRanking(inputs.old).entries.map {
            Member(name: $0.source.name, map: $0.source.newestOSDMap, cluster: $0.profile.cluster, entry: $0)
        }
        let collected = inputs.maps.map {
            Member(name: $0.name, map: $0.newestOSDMap, cluster: $0.newestOSDMap?.fsid)
        }
        return (stores + groups(of: inputs.seen) + collected).map { member in
            var member = member
            guard let map = member.map else { return member }
            member.holders = (inputs.old + inputs.maps).filter {
                map.isSame(as: OSDMapSource.fullMap(UInt64(map.epoch), $0))
            }
            return member
        }
    }

    /// A member for each map that is the newest of some OSDs.
    private static func groups(of osds: [SeenMap]) -> [Member] {
        var groups: [Member] = []
        for seen in osds.sorted(by: { ($1.map.epoch, $0.osd) < ($0.map.epoch, $1.osd) }) {
            if let known = groups.firstIndex(where: { seen.map.isSame(as: $0.map) }) {
                groups[known].osds.append(seen)
                continue
            }
            // Two clusters have OSDs with the same numbers, and so may two histories.
            var name = "osd.\(seen.osd)@\(seen.map.fsid.description.prefix(8))"
            if groups.contains(where: { $0.name == name }) { name += ".\(groups.count)" }
            groups.append(Member(name: name, map: seen.map, cluster: seen.map.fsid, osds: [seen]))
        }
        return groups
    }
}

/// The sources belong to several clusters or histories, and only the operator can choose among them.
package struct UnchosenSides: Error {
    /// The error is handled by the thread that has opened the sources.
    package nonisolated(unsafe) let sides: [RecoverySide]
}

/// The operator's choice among the sides.
package struct ChosenSide {
    /// The names of sources on the side.
    package var sources: [String]
    /// Whether the OSDs' osdmap replaces that of the side's stores.
    package var takesOSDMapFromOSDs: Bool

    package init(sources: [String] = [], takesOSDMapFromOSDs: Bool = false) {
        self.sources = sources
        self.takesOSDMapFromOSDs = takesOSDMapFromOSDs
    }
}

extension Rescue.Inputs {
    /// Keeps the sources of one side, the newest store first, so that the versions of their services can be compared.
    /// - Returns: the stores of other clusters.
    /// - Throws: ``UnchosenSides`` unless exactly one side has all the sources that the operator has named.
    @discardableResult
    package mutating func chooseSide(_ choice: ChosenSide = ChosenSide()) throws -> [StoreSource] {
        let sides = RecoverySide.all(of: self)
        guard !sides.isEmpty else { return [] }
        let matches = sides.filter { choice.sources.allSatisfy($0.contains) }
        guard matches.count == 1, let side = matches.first else { throw UnchosenSides(sides: sides) }
        guard let mapSide = choice.takesOSDMapFromOSDs ? side.sideOfAllOSDs(among: sides) : side else {
            throw Rescue.Failure(
                description:
                    "cannot take the osdmap from the OSDs: they have several histories, or none was read; "
                    + "leave out --osdmap-from-osds")
        }
        func isOwn(_ cluster: CephUUID?) -> Bool { cluster == nil || cluster == side.cluster }
        let all = old + maps
        let foreign = all.filter { !side.contains($0.name) && !isOwn(StoreProfile($0).cluster) }
        borrowsOSDMap = choice.takesOSDMapFromOSDs
        ranking = side.entries
        old = ranking.map(\.source)
        maps.removeAll { !mapSide.contains($0.name) }
        leftOut = all.filter { source in !(foreign + old + maps).contains { $0 === source } }
        let chosen = mapSide.osds
        otherOSDs = seen.filter { other in
            isOwn(other.map.fsid) && !chosen.contains { $0.map.isSame(as: other.map) }
        }
        seen = chosen
        try addNewestSeenMap()
        return foreign
    }

    /// Adds the newest map of an OSD whose other maps are in no store. Older `gather` files have only one history per host.
    private mutating func addNewestSeenMap() throws {
        let stored = (oldWithOSDMap + maps).compactMap(\.newestOSDMap?.epoch).max() ?? 0
        guard let newest = seen.map(\.map).max(by: { $0.epoch < $1.epoch }), newest.epoch > stored else {
            return
        }
        let store = MemoryStore()
        try store.apply(newest.standaloneEpoch)
        maps.append(try StoreSource(name: "the OSDs' newest map", store))
    }
}
