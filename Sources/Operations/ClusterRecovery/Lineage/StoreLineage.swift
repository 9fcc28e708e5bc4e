import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import MonitorStore
import NIOCore
import StoreCheck
import StoreContents

/// Decides whether one store is a later state of another. Every tool that chooses among stores relies on this type.
///
/// A recovery or an offline edit of the monmap starts a new history, in which the number of commits means nothing. A copy
/// that runs apart from its cluster does so too, and only its records show that. Histories have no order, except that a recovered
/// store follows one with the same contents.
package final class StoreLineage {
    package enum Succession {
        /// The Paxos log has the older store's last commit.
        case proven
        /// No record shows that the stores have run apart.
        case sameHistory
    }

    /// The services whose versions only grow, also in a recovery.
    private static let services = [
        StorePrefix.osdMap, StorePrefix.log, StorePrefix.auth, StorePrefix.mgr, StorePrefix.mdsMap,
        StorePrefix.keyValues, StorePrefix.config,
    ]

    private let source: StoreSource
    private let profile: StoreProfile
    /// The readable versions of Paxos, the monmap and each service, in ascending order.
    private let versions: [String: [UInt64]]
    /// Whether members were removed by an edit, with which no monitor has run yet.
    private let hasUnusedMonMap: Bool
    /// The newest log version with a line of a monitor, and the latest time of such a line. Other daemons' clocks may be wrong.
    private lazy var ownLog = readOwnLog()
    /// A time at which the monitors still ran. They may have run for much longer.
    private lazy var lastActivity = max(ownLog.time, osdMapTime(newest(StorePrefix.osdMap)) ?? .zero)

    init(_ source: StoreSource, _ profile: StoreProfile) {
        self.source = source
        self.profile = profile
        versions = Dictionary(
            uniqueKeysWithValues: (Self.services + [StorePrefix.paxos, StorePrefix.monMap]).map {
                ($0, source.versions(of: $0).reversed())
            })
        let metadata = source.record(
            StoreKey(StorePrefix.monitorStore, "last_metadata"), as: MonitorMetadata.self)
        hasUnusedMonMap = profile.monMap.flatMap { metadata?.isOlder(than: $0) } ?? false
    }

    /// - Returns: nil unless this store has all commits of `other`, as far as their records show. A corrupt store and its
    ///   predecessor may each continue the other.
    func succession(after other: StoreLineage) -> Succession? {
        firstDifference(from: other) == nil ? succession(afterAgreeing: other) : nil
    }

    /// - Parameter other: a store whose Paxos log has no ``firstDifference(from:)``.
    func succession(afterAgreeing other: StoreLineage) -> Succession? {
        guard Set([profile.cluster, other.profile.cluster].compactMap(\.self)).count < 2 else { return nil }
        if holdsLastCommit(of: other) { return .proven }
        guard other.profile.lastCommitted == profile.lastCommitted || !other.holdsLastCommit(of: self) else {
            return nil
        }
        guard sharesOrigin(with: other) || hasRecovered(other), !conflicts(with: other),
            !other.conflicts(with: self)
        else {
            return nil
        }
        let isBehind = profile.lastCommitted < other.profile.lastCommitted && !mayLack(StorePrefix.paxos)
        return !isBehind && covers(other) ? .sameHistory : nil
    }

    // MARK: The Paxos log

    /// The oldest version at which two Paxos logs differ. They differ only after a split brain.
    func firstDifference(from other: StoreLineage) -> UInt64? {
        let last = min(profile.lastCommitted, other.profile.lastCommitted)
        return versions[StorePrefix.paxos]?.first { version in
            guard version <= last, let theirs = other.commit(version), let own = commit(version) else {
                return false
            }
            return own != theirs
        }
    }

    private func holdsLastCommit(of other: StoreLineage) -> Bool {
        let last = other.profile.lastCommitted
        guard last <= profile.lastCommitted, !other.mayLack(StorePrefix.paxos), commit(last) != nil,
            other.commit(last) != nil
        else { return false }
        // Two histories may trim the same versions in the same commit, so the logs must share more than a trim.
        return (versions[StorePrefix.paxos] ?? []).contains { version in
            version <= last && other.commit(version) != nil && addsVersion(version)
        }
    }

    private func addsVersion(_ commit: UInt64) -> Bool {
        let transaction = source.record(StoreKey(StorePrefix.paxos, "\(commit)"), as: StoreTransaction.self)
        return transaction?.operations.contains { operation in
            if case .put(let key, _) = operation { versionNumber(key.key) != nil } else { false }
        } ?? false
    }

    /// A Paxos value. Recoveries and repairs write empty ones, which prove nothing.
    private func commit(_ version: UInt64) -> ByteBuffer? {
        source.value(of: StoreKey(StorePrefix.paxos, "\(version)")).flatMap { $0 == Self.noChange ? nil : $0 }
    }

    private static let noChange = StoreTransaction().encoded()

    // MARK: The services

    private func newest(_ service: String) -> UInt64 {
        service == StorePrefix.config
            ? source.version(.lastCommitted(service)) ?? 0 : versions[service]?.last ?? 0
    }

    /// Whether the service's newest version may be lost.
    private func mayLack(_ service: String) -> Bool {
        newest(service) == 0 || source.mayHide(.lastCommitted(service))
            || source.mayHide(StoreKey(service, "\(newest(service) &+ 1)"))
            || source.isCorrupt && source.version(.lastCommitted(service)) ?? 0 > newest(service)
    }

    /// Whether no service is behind the other store's, and every pool of that store is here or may have been removed here.
    private func covers(_ other: StoreLineage) -> Bool {
        let knowsPools = profile.osdMap?.poolMax ?? -1 >= other.profile.osdMap?.poolMax ?? -1
        return (knowsPools || mayLack(StorePrefix.osdMap))
            && Self.services.allSatisfy { newest($0) >= other.newest($0) || mayLack($0) }
    }

    /// Whether readable records show that the stores have run apart.
    private func conflicts(with other: StoreLineage) -> Bool {
        // The osdmaps that a recovery takes from OSDs may have another encoding, so their bytes are not compared.
        let others = Self.services.filter { $0 != StorePrefix.osdMap }
        return others.contains { differs(from: other, $0, min(newest($0), other.newest($0))) }
            || contradictsOSDMap(of: other) || hasRecordFromBefore(other)
    }

    private func differs(from other: StoreLineage, _ service: String, _ version: UInt64) -> Bool {
        let key = StoreKey(service, "\(version)")
        return Set([source.value(of: key), other.source.value(of: key)].compactMap(\.self)).count > 1
    }

    private func contradictsOSDMap(of other: StoreLineage) -> Bool {
        guard let own = source.newestOSDMap, let theirs = other.source.newestOSDMap else { return false }
        return theirs.epoch <= own.epoch && !own.continues(theirs, stored: source.value(of:))
    }

    // MARK: Times

    private func osdMapTime(_ epoch: UInt64) -> UTime? {
        source.record(StoreKey(StorePrefix.osdMap, "\(epoch)"), as: OSDMap.Incremental.self)?.modified
    }

    /// A monitor that rejoins commits its old lines late, so the last version need not have the newest line.
    private func readOwnLog() -> (version: UInt64, time: UTime) {
        var found = (version: UInt64(0), time: UTime.zero)
        for version in versions[StorePrefix.log] ?? [] {
            let lines = source.record(StoreKey(StorePrefix.log, "\(version)"), as: LogVersion.self)
            for entry in lines?.entries ?? [] where entry.rank.type == .mon {
                found = (version, max(found.time, entry.stamp))
            }
        }
        return found
    }

    /// Whether this store has log lines or an osdmap that the other lacks, although that one still ran afterwards.
    private func hasRecordFromBefore(_ other: StoreLineage) -> Bool {
        if ownLog.version > other.ownLog.version, ownLog.time < other.ownLog.time { return true }
        let next = versions[StorePrefix.osdMap]?.first { $0 > other.newest(StorePrefix.osdMap) }
        guard let time = next.flatMap(osdMapTime) else { return false }
        return time < other.lastActivity && !other.mayLack(StorePrefix.osdMap)
    }

    // MARK: The monmap

    /// The newest monmap with which a monitor has run.
    private var monMapEpoch: UInt64 {
        newest(StorePrefix.monMap) - (hasUnusedMonMap ? min(newest(StorePrefix.monMap), 1) : 0)
    }

    /// Whether this store comes from a recovery after the other's last monmap, and has the same pools, keys and options. An item
    /// that only this store has may have been revoked in the other.
    private func hasRecovered(_ other: StoreLineage) -> Bool {
        guard let first = versions[StorePrefix.monMap]?.first, first > other.newest(StorePrefix.monMap),
            !source.isCorrupt, !other.source.isCorrupt
        else { return false }
        let (own, others) = (StoreInventory(source), StoreInventory(other.source))
        return own.items(notIn: others).isEmpty && others.items(notIn: own).isEmpty
    }

    /// Monmaps are never trimmed, a recovery skips epochs, and only offline edits write `monmap/latest`.
    private func sharesOrigin(with other: StoreLineage) -> Bool {
        let firsts = [self, other].compactMap { $0.versions[StorePrefix.monMap]?.first }
        guard firsts.count == 2 else { return true }
        let common = min(monMapEpoch, other.monMapEpoch)
        guard firsts.allSatisfy({ $0 <= common }), !differs(from: other, StorePrefix.monMap, common) else {
            return false
        }
        let key = StoreKey(StorePrefix.monMap, "latest")
        return source.value(of: key) == other.source.value(of: key)
            || [self, other].contains { $0.hasUnusedMonMap || $0.source.mayHide(key) }
    }
}

extension MonitorMetadata {
    /// Whether no leader was elected since members were removed from `map`. Each leader stores only its monmap's ranks.
    package func isOlder(than map: MonMap) -> Bool { monitors.count > map.count }
}
