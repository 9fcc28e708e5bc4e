import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import ConsensusTypes
import NIOCore
import StoreModel

/// Tells the monitors of this cluster from those of a second cluster with the same fsid, which a majority of empty monitors
/// can found. A monitor takes no monmap, vote, Paxos value or store from such a peer.
///
/// The monmap's `created` identifies a founding, and every probe reply and election message has a monmap. An injected
/// monmap may bring another time into the same cluster, so a ``LogComparison`` decides if the times differ.
final class ClusterOrigin: MemberComponent {
    enum Relation {
        case same
        /// The peer is ignored until a later probe can tell.
        case undecided
        case foreign
    }

    unowned let member: QuorumMember
    let comparison: LogComparison
    /// The time in the monmap of a peer that has this monitor's rebuilt store, or continues it.
    private var continuesRebuild: UTime?

    init(member: QuorumMember) {
        self.member = member
        comparison = LogComparison(member: member)
    }

    /// Judges the sender of a probe reply, and starts a comparison of the logs if that is needed.
    func relation(to reply: MMonProbe, from peer: MonitorPeer) -> Relation {
        guard let map = differingMap(in: reply.monMap) else { return .same }
        let peerLog = (first: reply.paxosFirstVersion, last: reply.paxosLastVersion)
        let ownLog = (first: paxos.firstCommitted, last: paxos.lastCommitted)
        if monmap.epoch == 0, map.epoch > 0 {
            // Such a peer copies this rebuilt store. Its own monmap is that of a cluster which ends with the copy.
            if peerLog.last < ownLog.first { return .undecided }
            let relation = Self.relation(of: peerLog, toRebuilt: ownLog)
            if relation == .same, ownLog.last > 0 { continuesRebuild = map.created }
            return relation
        }
        if map.epoch == 0, monmap.epoch > 0 { return Self.relation(of: ownLog, toRebuilt: peerLog) }
        if isOfThisCluster(map) { return .same }
        // An empty peer only repeats the monmap of a third monitor.
        guard peerLog.last > 0 else { return .undecided }
        if mayCopyAnyCluster { return .same }
        if comparison.verdict(founded: map.created) == .otherHistory { return .foreign }
        let start = max(ownLog.first, peerLog.first)
        guard start < min(ownLog.last, peerLog.last) else { return .foreign }
        comparison.start(with: peer.addresses, founded: map.created, after: start)
        return .undecided
    }

    /// Whether a running cluster has a newer monmap without this monitor. An injection leaves such a map, and may leave no proof
    /// of the common history. The former members must not form a quorum beside it.
    func isRetired(by reply: MMonProbe) -> Bool {
        guard monmap.epoch > 0, !reply.quorum.isEmpty, let map = differingMap(in: reply.monMap) else {
            return false
        }
        return member.hasEverJoined && map.epoch > monmap.epoch && !map.contains(member.name)
    }

    /// Whether the sender of an election message is known to belong to this cluster, and this monitor has a store to vote with.
    func admits(_ message: MMonElection) -> Bool {
        guard !member.prober.waitsForStore else { return false }
        guard let map = differingMap(in: message.monMap) else { return true }
        // Only a probe reply shows whether a peer continues a rebuilt store.
        if monmap.epoch == 0 {
            return map.epoch == 0 || paxos.lastCommitted == 0 || map.created == continuesRebuild
        }
        return isOfThisCluster(map)
    }

    /// Switches to the monmap of a copied store, unless this monitor is a member with a newer one of the same cluster. Any other
    /// map may have been injected into the discarded store, and must not be committed.
    func adoptCopiedMonMap() throws {
        let store = environment.store
        guard let epoch = try store.version(.lastCommitted(StorePrefix.monMap)),
            let value = try store.value(of: StoreKey(StorePrefix.monMap, "\(epoch)")),
            let map = differingMap(in: value),
            !member.hasEverJoined || map.epoch >= monmap.epoch || hasOtherFounding(map)
        else { return }
        member.replaceMap(map)
        member.elector.tracker.reset()
    }

    /// Whether this monitor is new, or the operator has discarded its store with `--force-sync`. A monitor that has erased
    /// its store by itself, for a sync or a self-repair, still belongs to its cluster.
    private var mayCopyAnyCluster: Bool {
        guard paxos.lastCommitted == 0 else { return false }
        return !member.hasEverJoined || (try? environment.store.value(of: .forceSync)) != nil
    }

    /// Decodes a monmap; nil if it is this monitor's or is unreadable, which the callers' next steps handle.
    private func differingMap(in bytes: ByteBuffer) -> MonMap? {
        bytes == member.encodedMonMap ? nil : try? CephDecoder.decode(MonMap.self, from: bytes)
    }

    /// Whether a map is known to belong to this cluster. A recovery from OSDs alone gives its map the time of their osdmap.
    private func isOfThisCluster(_ map: MonMap) -> Bool {
        !hasOtherFounding(map) || map.created == member.delegate.osdMapCreated
            || comparison.verdict(founded: map.created) == .sameHistory
    }

    /// A map of epoch 0 precedes the founding, and some very old clusters have no time.
    private func hasOtherFounding(_ map: MonMap) -> Bool {
        [map, monmap].allSatisfy { $0.epoch > 0 && !$0.created.isZero } && map.created != monmap.created
    }

    private typealias Log = (first: UInt64, last: UInt64)

    /// Compares a cluster's log with that of a store without a committed monmap, such as the result of `rebuild`.
    ///
    /// A rebuilt log begins at a high version, and no log that continues it begins earlier. A log that ends before that
    /// version is meant to be replaced: new monitors may have formed a quorum just before the rebuilt one started.
    private static func relation(of log: Log, toRebuilt rebuilt: Log) -> Relation {
        // Probe replies do not distinguish logs that begin at 1 and at 2.
        let beginsEarlier = max(log.first, 2) < rebuilt.first
        return beginsEarlier && log.last >= rebuilt.first ? .foreign : .same
    }
}
