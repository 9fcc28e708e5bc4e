import CephCluster
import CephCommon
import MonitorStore

/// Tells an older state of a store from a history of its own.
extension StoreRanking.Entry {
    /// Whether this store may have run apart from one with more commits, whose Paxos log no longer reaches back to it: it has
    /// members that the other never had in that epoch.
    func mayHaveRunApart(from other: Self) -> Bool {
        let last = StoreKey(StorePrefix.paxos, "\(profile.lastCommitted)")
        guard !isUnusable, other.source.value(of: last) == nil, !hasUnusedMonMap else { return false }
        let epoch = min(monMapVersion, other.monMapVersion)
        guard let theirs = other.source.record(StoreKey(StorePrefix.monMap, "\(epoch)"), as: MonMap.self)
        else { return false }
        return Set(theirs.ranks) != Set(profile.monMap?.ranks ?? [])
    }

    /// The oldest version at which two Paxos logs differ. They differ only after a split brain.
    func firstDifference(from other: Self) -> UInt64? {
        let last = min(profile.lastCommitted, other.profile.lastCommitted)
        return source.versions(of: StorePrefix.paxos).filter { $0 <= last }.sorted().first { version in
            let key = StoreKey(StorePrefix.paxos, "\(version)")
            guard let theirs = other.source.value(of: key), let own = source.value(of: key) else {
                return false
            }
            return own != theirs
        }
    }

    /// Whether both stores have a monmap of the same epoch. A recovery skips epochs, and so shares none with its sources.
    package func sharesMonMap(with other: Self) -> Bool {
        !Set(source.versions(of: StorePrefix.monMap)).isDisjoint(
            with: other.source.versions(of: StorePrefix.monMap))
    }

    private var monMapVersion: UInt64 { source.version(.lastCommitted(StorePrefix.monMap)) ?? 0 }

    private var hasUnusedMonMap: Bool {
        let metadata = source.record(
            StoreKey(StorePrefix.monitorStore, "last_metadata"), as: MonitorMetadata.self)
        return profile.monMap.flatMap { metadata?.isOlder(than: $0) } ?? false
    }
}

extension MonitorMetadata {
    /// Whether no leader was elected since members were removed from `map`. Each leader stores only its monmap's ranks.
    package func isOlder(than map: MonMap) -> Bool { monitors.count > map.count }
}
