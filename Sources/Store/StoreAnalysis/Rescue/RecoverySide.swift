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
            return map.continues(theirs) { epoch in
                source.flatMap { OSDMapSource.fullMap(epoch, $0) }
            }
        }
    }

    private var members: [Member]
    /// The names of sources that are together only on this side.
    package private(set) var selection: [String] = []
    /// The sources of the side that has all OSDs of the cluster, if that is another side. Its osdmap replaces this side's.
    fileprivate private(set) var lender: [String] = []
    /// The OSDs that have followed another history, and that a recovery from this side keeps out.
    package private(set) var strayOSDs: Set<Int32> = []

    package var borrowsOSDMap: Bool { !lender.isEmpty }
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
            var result = RecoverySide(members: side.map { members[$0] })
            result.selection = (own.map { [$0] } ?? side).map { members[$0].name }
            result.chooseOSDMap(among: sides, of: members)
            return result
        }
    }

    /// Borrows the osdmap of the side that has all OSDs, unless an unread OSD has followed this side.
    private mutating func chooseOSDMap(among sides: [[Int]], of all: [Member]) {
        let osds = all.indices.filter { !all[$0].osds.isEmpty && all[$0].cluster == cluster }
        let absent = osds.map { all[$0] }.filter { !contains($0.name) }
        guard !absent.isEmpty else { return }
        let unread = lastMapOfOSDs(except: Set(osds.flatMap { all[$0].osds }.map(\.osd)))
        let other = sides.first { osds.allSatisfy($0.contains) }?.map { all[$0] }
        if let other, other.allSatisfy({ unread?.agrees(with: $0) != false }) {
            lender = other.map(\.name)
        } else {
            strayOSDs = Set(absent.flatMap(\.osds).map(\.osd))
        }
    }

    /// The newest map of this side in which any but the given OSDs was active.
    private func lastMapOfOSDs(except read: Set<Int32>) -> Member? {
        let newest = members.max { $0.map?.epoch ?? 0 < $1.map?.epoch ?? 0 }
        guard let map = newest?.map, let source = newest?.source,
            let epoch = map.osdNumbers.filter({ !read.contains($0) }).map(map.lastActivity).max()
        else { return nil }
        return Member(
            name: source.name, map: OSDMapSource.fullMap(UInt64(epoch), source), cluster: cluster,
            source: source)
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
            var name = "osd.\(seen.osd)@\(seen.map.fsid.description.prefix(8))"
            // So may two histories.
            if osds.contains(where: { $0.name == name }) { name += ".\(osds.count)" }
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
        let all = old + maps
        let foreign = all.filter { !side.contains($0.name) && !isOwn(StoreProfile($0).cluster) }
        borrowsOSDMap = side.borrowsOSDMap
        ranking = side.entries
        old = ranking.map(\.source)
        maps.removeAll { borrowsOSDMap ? !side.lender.contains($0.name) : !side.contains($0.name) }
        leftOut = all.filter { source in !(foreign + old + maps).contains { $0 === source } }
        let osds = seen.filter { isOwn($0.map.fsid) }
        seen = borrowsOSDMap ? osds : side.osds
        otherOSDs = osds.filter { other in !seen.contains { $0.map.modified == other.map.modified } }
        try addNewestSeenMap()
        return foreign
    }

    /// Adds the newest map of an OSD whose other maps are in no store. Older `gather` files have only one history per host.
    private mutating func addNewestSeenMap() throws {
        let stored = (oldWithOSDMap + maps).compactMap(\.newestOSDMap?.epoch).max() ?? 0
        guard let newest = seen.max(by: { $0.map.epoch < $1.map.epoch }), newest.map.epoch > stored else {
            return
        }
        let store = MemoryStore()
        try store.apply(newest.map.standaloneEpoch)
        maps.append(try StoreSource(name: "osd.\(newest.osd)", store))
    }
}
