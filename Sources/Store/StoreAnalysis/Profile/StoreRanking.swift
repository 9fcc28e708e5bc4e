import ByteText
import CephEncoding
import CephPlacement
import MonitorStore
import NIOCore

/// Ranks the stores of one cluster to find the best one to recover from, and detects diverged histories.
package struct StoreRanking {
    package struct Entry {
        package let source: StoreSource
        package let profile: StoreProfile
        let lineage: StoreLineage
        /// The stores that this one continues, including itself.
        fileprivate var predecessors: [ObjectIdentifier: StoreLineage.Succession] = [:]
        /// The oldest Paxos version at which this store differs from the best store, or nil if their common
        /// versions are equal.
        package fileprivate(set) var differsAt: UInt64?
        /// The rival whose newer monmap lacks this store's monitor.
        package fileprivate(set) var retiredBy: (store: String, epoch: UInt32)?

        package func succession(after other: Entry) -> StoreLineage.Succession? {
            predecessors[ObjectIdentifier(other.source)]
        }

        /// Whether this store continues another, and the reverse is impossible.
        func isLater(than other: Entry) -> Bool {
            succession(after: other) != nil && other.succession(after: self) == nil
        }

        /// Whether each of two stores has, or may have, commits that the other lacks.
        package func isRival(of other: Entry) -> Bool {
            succession(after: other) == nil && other.succession(after: self) == nil
        }

        /// The reasons not to recover from this store, most serious first.
        package var faults: [String] {
            var faults: [String] = []
            if profile.hasUnfinishedSync { faults.append("an unfinished sync from another monitor") }
            if profile.monMap == nil { faults.append("no readable monmap") }
            if profile.osdMap == nil { faults.append("no readable OSD map") }
            if profile.lastCommitted == 0 { faults.append("no Paxos log") }
            if source.needsRepair || source.isCorrupt && !profile.hasUnfinishedSync {
                let parts = source.gaps.count == 1 ? "part" : "parts"
                let kind = source.needsRepair ? "corrupt \(parts)" : "\(parts) lost in a repair"
                faults.append("\(source.gaps.count) \(kind)")
            }
            return faults
        }

        /// Whether a monitor cannot start from this store.
        var isUnusable: Bool {
            profile.hasUnfinishedSync || profile.monMap == nil || profile.osdMap == nil
                || profile.lastCommitted == 0
        }
    }

    /// The stores, best first.
    package private(set) var entries: [Entry]

    /// - Parameter member: returns the monitor's name for a store's name.
    package init(_ sources: [StoreSource], member: (String) -> String) {
        var all = sources.map { source in
            let profile = StoreProfile(source)
            return Entry(source: source, profile: profile, lineage: StoreLineage(source, profile))
        }
        for index in all.indices {
            for other in all {
                all[index].predecessors[ObjectIdentifier(other.source)] =
                    other.source === all[index].source
                    ? .proven : all[index].lineage.succession(after: other.lineage)
            }
        }
        for (index, entry) in all.enumerated() {
            let name = member(entry.source.name)
            all[index].retiredBy = all.lazy.compactMap { Self.retirement(of: entry, name, by: $0) }.first
        }
        entries = all.sorted(by: Self.isBetter)
        for index in entries.indices.dropFirst() {
            entries[index].differsAt = entries[index].lineage.firstDifference(from: entries[0].lineage)
        }
    }

    /// A copy or backup does not name its monitor, so it counts as retired if any member of its monmap is.
    private static func retirement(of entry: Entry, _ name: String, by other: Entry) -> (
        store: String, epoch: UInt32
    )? {
        guard let old = entry.profile.monMap, let new = other.profile.monMap, !other.isUnusable,
            old.fsid == new.fsid, entry.isRival(of: other),
            StoreLineage.isLater(
                monMap: (UInt64(new.epoch), new.lastChanged), than: (UInt64(old.epoch), old.lastChanged)),
            (old.contains(name) ? [name] : old.ranks).contains(where: { !new.contains($0) })
        else { return nil }
        return (other.source.name, new.epoch)
    }

    /// Committed data must not be lost, so the newest store wins even if it needs repair. Among rivals, the order is no advice.
    private static func isBetter(_ left: Entry, _ right: Entry) -> Bool {
        func weight(_ entry: Entry) -> [UInt64] {
            [
                entry.isUnusable ? 0 : 1, entry.retiredBy == nil ? 1 : 0, UInt64(entry.predecessors.count),
                entry.lineage.firstMonMapEpoch, entry.profile.lastCommitted, entry.source.isCorrupt ? 0 : 1,
                entry.profile.uncommitted ?? 0,
            ]
        }
        return weight(right).lexicographicallyPrecedes(weight(left))
    }

    /// Two stores between which the operator must choose; nil if all stores are states of one line of histories.
    package var rivals: (Entry, Entry)? {
        entries.lazy.compactMap { entry in entries.first(where: entry.isRival).map { (entry, $0) } }.first
    }

    /// The stores whose monitors ran without the OSDs, while those had followed a rival.
    /// - Parameter map: the newest map that any OSD has.
    package func bypassed(byOSDsWith map: OSDMap) -> [StoreSource] {
        entries.filter { entry in
            entry.lineage.ranWithout(map) && entries.contains { $0.isRival(of: entry) && $0.lineage.has(map) }
        }.map(\.source)
    }

    /// The pairs of stores whose contents the operator should see: the best store with each that it is not proven
    /// to continue, and any further rivals.
    package var contrasts: [(first: Entry, other: Entry)] {
        guard let best = entries.first, clusters.count == 1 else { return [] }
        return entries.dropFirst().compactMap { entry in
            let isApart = best.succession(after: entry) != .proven || best.source.isCorrupt
            return (isApart ? best : entries.first(where: entry.isRival)).map { ($0, entry) }
        }
    }

    /// The distinct fsids of the stores.
    package var clusters: [CephUUID] {
        var found: [CephUUID] = []
        for entry in entries {
            if let fsid = entry.profile.monMap?.fsid ?? entry.profile.osdMap?.fsid, !found.contains(fsid) {
                found.append(fsid)
            }
        }
        return found
    }

    /// The distinct monmaps, each with the stores that contain it.
    package var memberships: [(members: String, stores: [String])] {
        var views: [(members: String, stores: [String])] = []
        for entry in entries {
            guard let map = entry.profile.monMap else { continue }
            let members = entry.profile.members.joined(separator: ", ") + " (monmap \(map.epoch))"
            if let index = views.firstIndex(where: { $0.members == members }) {
                views[index].stores.append(entry.source.name)
            } else {
                views.append((members, [entry.source.name]))
            }
        }
        return views
    }

    /// More commits do not make a history the right one, so the operator must choose.
    private var adviceOnHistories: String {
        let retired = entries.compactMap { entry in
            entry.retiredBy.map {
                " Monmap e\($0.epoch) of \($0.store) has retired the monitor of \(entry.source.name), "
                    + "which must not start again unless that monmap was a mistake."
            }
        }
        let finding =
            entries.contains { $0.differsAt != nil }
            ? "these stores have different histories, and the cluster can keep only one"
            : "none of these stores is proven to continue all others, so they may have run apart"
        return "\(finding): choose by what each has." + retired.joined()
    }

    /// A recommendation of the store to recover from, with the reason.
    package var advice: String {
        guard let best = entries.first else { return "no store was given" }
        guard !best.isUnusable else {
            return "no monitor can start from any of these stores "
                + "(\(best.faults.joined(separator: ", "))); rebuild one with: monstore-tool NEW "
                + "rescue --old \(entries.map(\.source.name).joined(separator: " ")) --osd-maps …"
        }
        guard clusters.count < 2 else {
            return "these stores belong to different clusters; compare the stores of one cluster at a time"
        }
        guard rivals == nil else { return adviceOnHistories }
        var repairAdvice =
            best.source.needsRepair
            ? " Repair it first: monstore-tool \(Escape.shellWord(best.source.name)) repair" : ""
        if best.source.isCorrupt, entries.count > 1 {
            repairAdvice += " (It may lack keys that 'monstore-tool recover' can take from the other stores.)"
        }
        let doubtful = entries.dropFirst().filter {
            ($0.isUnusable || $0.source.isCorrupt) && $0.succession(after: best) != nil
                && best.succession(after: $0) != .proven
        }
        guard !doubtful.isEmpty else {
            return "start from \(best.source.name): \(reason(for: best)).\(repairAdvice)"
        }
        return "\(best.source.name) is the best store that can be started, but "
            + "\(doubtful.map(\.source.name).joined(separator: ", ")) may have newer data: "
            + "'monstore-tool recover' combines them.\(repairAdvice)"
    }

    private func reason(for best: Entry) -> String {
        let others = entries.dropFirst().filter { !$0.isUnusable }
        guard let next = others.first else {
            return entries.count == 1 ? "it is the only store" : "the other stores are unusable"
        }
        if others.contains(where: { best.succession(after: $0) == .laterHistory }) {
            return "it continues the others after a recovery or an edit of the monmap"
        }
        guard best.profile.lastCommitted > next.profile.lastCommitted else {
            return "no other store is newer" + (best.source.isCorrupt ? "" : ", and it is intact")
        }
        return "it has \(best.profile.lastCommitted - next.profile.lastCommitted) commits more than the next"
    }
}
