import CephEncoding
import CephPlacement
import MonitorStore

/// Sources of one cluster that do not contradict each other. A source from before a split is on both of its sides.
package struct RecoverySide {
    /// A store, a store of collected maps, or the OSDs that have the same newest map.
    private struct Member {
        let name: String
        let map: OSDMap?
        let cluster: CephUUID?
        /// A store that has the predecessors of ``map``.
        var source: StoreSource?
        var entry: StoreRanking.Entry?
        var osds: [SeenMap] = []

        func agrees(with other: Member) -> Bool {
            guard Set([cluster, other.cluster].compactMap(\.self)).count < 2 else { return false }
            if let entry, let theirs = other.entry { return !entry.isRival(of: theirs) }
            guard let map, let theirs = other.map else { return true }
            guard theirs.epoch <= map.epoch else { return other.agrees(with: self) }
            return DivergedMaps.isOfOneHistory(theirs, map) { epoch in
                source.flatMap { OSDMapSource.fullMap(epoch, $0) }
            }
        }
    }

    private var members: [Member]
    /// The names of sources that are together only on this side.
    package private(set) var selection: [String] = []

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
            return RecoverySide(
                members: side.map { members[$0] },
                selection: (own.map { [$0] } ?? side).map { members[$0].name })
        }
    }

    private static func members(of inputs: Rescue.Inputs) -> [Member] {
        let stores = StoreRanking(inputs.old).entries.map {
            Member(
                name: $0.source.name, map: $0.source.newestOSDMap, cluster: $0.profile.cluster,
                source: $0.source,
                entry: $0)
        }
        var osds: [Member] = []
        for seen in inputs.seen.sorted(by: { ($1.map.epoch, $0.osd) < ($0.map.epoch, $1.osd) }) {
            func isSame(_ map: OSDMap?) -> Bool {
                map?.fsid == seen.map.fsid && map?.epoch == seen.map.epoch
                    && map?.modified == seen.map.modified
            }
            if let known = osds.firstIndex(where: { isSame($0.map) }) {
                osds[known].osds.append(seen)
                continue
            }
            let source = (inputs.maps + inputs.old).first {
                isSame(OSDMapSource.fullMap(UInt64(seen.map.epoch), $0))
            }
            // Two clusters have OSDs with the same numbers.
            let name = "osd.\(seen.osd)@\(seen.map.fsid.description.prefix(8))"
            osds.append(
                Member(name: name, map: seen.map, cluster: seen.map.fsid, source: source, osds: [seen]))
        }
        let collected = inputs.maps.map {
            Member(name: $0.name, map: $0.newestOSDMap, cluster: $0.newestOSDMap?.fsid, source: $0)
        }
        return stores + osds + collected
    }
}

/// The sources belong to several clusters or histories, and only the operator can choose among them.
package struct UnchosenSides: Error {
    /// The error is handled by the thread that has opened the sources.
    package nonisolated(unsafe) let sides: [RecoverySide]
}

extension Rescue.Inputs {
    /// Keeps the sources of one side, the newest store first, so that the versions of their services can be compared.
    /// - Parameter names: sources on the side that the operator has chosen.
    /// - Returns: the stores of other clusters.
    /// - Throws: ``UnchosenSides`` unless exactly one side has all these sources.
    @discardableResult
    package mutating func chooseSide(named names: [String] = []) throws -> [StoreSource] {
        let sides = RecoverySide.all(of: self)
        guard !sides.isEmpty else { return [] }
        let matches = sides.filter { names.allSatisfy($0.contains) }
        guard matches.count == 1, let side = matches.first else { throw UnchosenSides(sides: sides) }
        func isOwn(_ cluster: CephUUID?) -> Bool { cluster == nil || cluster == side.cluster }
        let rest = (old + maps).filter { !side.contains($0.name) }
        let foreign = rest.filter { !isOwn(StoreProfile($0).cluster) }
        let chosen = side.osds
        leftOut = rest.filter { source in !foreign.contains { $0 === source } }
        otherOSDs = seen.filter { other in
            isOwn(other.map.fsid)
                && !chosen.contains { $0.osd == other.osd && $0.map.modified == other.map.modified }
        }
        seen = chosen
        ranking = side.entries
        old = ranking.map(\.source)
        maps.removeAll { !side.contains($0.name) }
        // One store of collected maps serves all OSDs of a host, and has the history of only one of them.
        if (old + maps).allSatisfy({ $0.newestOSDMap == nil }), let newest = chosen.first {
            let store = MemoryStore()
            try store.apply(newest.map.standaloneEpoch)
            maps.append(try StoreSource(name: "osd.\(newest.osd)", store))
        }
        return foreign
    }
}
