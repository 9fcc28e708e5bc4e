import CephCluster
import CephEncoding
import StoreCheck
import StoreContents
import ToolAdvice

/// Orders the stores of one history by their age, and detects stores of different histories.
package struct StoreRanking {
    package struct Entry {
        package let source: StoreSource
        package let profile: StoreProfile
        /// The stores that this one continues, including itself.
        fileprivate var predecessors: [ObjectIdentifier: StoreLineage.Succession] = [:]
        /// For each store whose Paxos log differs from this one's, the oldest version that does.
        fileprivate var differences: [ObjectIdentifier: UInt64] = [:]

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

        /// `intact`, or the verdict of the check.
        package var condition: String {
            source.report.map { $0.isClean ? "intact" : $0.verdict } ?? "not checked"
        }

        fileprivate var isComplete: Bool { source.report?.isComplete == true }
    }

    /// The stores, the newest first. Among rivals, the order means nothing.
    package let entries: [Entry]

    package init(_ sources: [StoreSource]) {
        var all = sources.map { Entry(source: $0, profile: StoreProfile($0)) }
        let lineages = all.map { StoreLineage($0.source, $0.profile) }
        for one in all.indices {
            all[one].predecessors[ObjectIdentifier(sources[one])] = .proven
            for other in 0..<one {
                let difference = lineages[one].firstDifference(from: lineages[other])
                for (left, right) in [(one, other), (other, one)] {
                    let id = ObjectIdentifier(sources[right])
                    all[left].differences[id] = difference
                    guard difference == nil else { continue }
                    all[left].predecessors[id] = lineages[left].succession(afterAgreeing: lineages[right])
                }
            }
        }
        entries = Self.sorted(all)
    }

    static func sorted(_ entries: [Entry]) -> [Entry] {
        func weight(_ entry: Entry) -> [UInt64] {
            [
                UInt64(entries.count { entry.succession(after: $0) != nil }), entry.profile.lastCommitted,
                entry.isComplete ? 1 : 0, entry.profile.uncommitted ?? 0,
            ]
        }
        return entries.sorted { weight($1).lexicographicallyPrecedes(weight($0)) }
    }

    /// The oldest Paxos version at which a store differs from the first, or nil if their common versions are equal.
    package func divergence(of entry: Entry) -> UInt64? {
        entries.first?.differences[ObjectIdentifier(entry.source)]
    }

    /// The pairs of stores whose contents the operator should see: the first store with each that it is not proven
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
        var found: Set<CephUUID> = []
        return entries.compactMap(\.profile.cluster).filter { found.insert($0).inserted }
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

    /// A recommendation of the store to recover from, with the reason.
    package var advice: String {
        guard clusters.count < 2 else {
            return "these stores belong to different clusters; compare the stores of one cluster at a time"
        }
        guard !entries.contains(where: { entries.contains(where: $0.isRival) }) else {
            let finding =
                entries.contains { !$0.differences.isEmpty }
                ? "these stores have different histories, and the cluster can keep only one"
                : "none of these stores is proven to continue all others, so they may have run apart"
            return
                "\(finding): choose by what each has. '\(ToolCommand.recover)' prints the command for each side"
        }
        let usable = entries.filter { $0.isComplete && $0.profile.lastCommitted > 0 }
        guard let best = usable.first else {
            return
                "none of these stores can be used as it is: '\(ToolCommand.recover)' builds one "
                + "from what is readable, and '\(ToolCommand.check.on("STORE"))' shows what 'repair' can fix"
        }
        let doubtful = entries.filter {
            !$0.isComplete && $0.succession(after: best) != nil && best.succession(after: $0) != .proven
        }
        guard doubtful.isEmpty else {
            return "\(best.source.name) is the best store that can be started, but "
                + "\(doubtful.map(\.source.name).joined(separator: ", ")) may have newer data: "
                + "'\(ToolCommand.recover)' combines them."
        }
        return "start from \(best.source.name): \(reason(for: best, next: usable.dropFirst().first))."
    }

    private func reason(for best: Entry, next: Entry?) -> String {
        guard let next else {
            return entries.count == 1 ? "it is the only store" : "the other stores are unusable"
        }
        guard best.profile.lastCommitted > next.profile.lastCommitted else {
            return "no other store is newer"
        }
        return "it has \(best.profile.lastCommitted - next.profile.lastCommitted) commits more than the next"
    }
}
