import CephEncoding
import CephMessages
import CephTypes
import MonitorStore

/// Chooses the peer from which a monitor with a corrupt store may copy a new one.
///
/// Such a monitor has forgotten which values it accepted, and a committed value may have depended on its
/// acceptance. If it copied a peer that lacks the value and then voted, the two could form a quorum that loses the
/// value. So it neither votes nor answers probes, and it copies only after two proofs:
///
/// 1. A majority of the monmap reports the same leader and a quorum without this monitor. That majority overlaps
///    every quorum that this monitor was ever in, so the reported quorum is newer than all of those.
/// 2. That leader then answers a read. A monitor answers reads only after Paxos recovery, so its store has every
///    value that an earlier quorum may have committed.
///
/// Both proofs use messages that Ceph's monitors answer too.
final class StoreRebuild {
    private unowned let monitor: Monitor
    /// Advice for the operator in case no quorum forms.
    let advice: String
    /// The leader that each peer has reported in the current round of probes, by rank.
    private var reportedLeaders: [Int: Int] = [:]
    /// The leaders that were asked for a read after the first proof.
    private var asked: Set<EntityAddressVector> = []
    /// Distinguishes replies to this process from replies to an earlier process.
    private let handle: UInt64

    init(monitor: Monitor, advice: String) {
        self.monitor = monitor
        self.advice = advice
        handle = monitor.environment.randomBytes(8).reduce(0) { $0 << 8 | UInt64($1) }
    }

    /// Begins a round of probes. Ranks may have changed since the last round.
    func beginRound() { reportedLeaders = [:] }

    func take(_ reply: MMonProbe, from session: Session) {
        if monitor.hasFault(.copyFromAnyPeer) {
            return monitor.sync.start(from: session.addresses, full: true)
        }
        guard let sender = monitor.rank(of: session), isOfCurrentMap(reply) else { return }
        let isIndependent =
            reply.quorum.contains(Int32(clamping: sender))
            && !reply.quorum.contains(Int32(clamping: monitor.rank))
        let leader = Int(reply.leader)
        reportedLeaders[sender] = isIndependent ? leader : nil
        guard reportedLeaders.values.count(where: { $0 == leader }) >= monitor.monmap.majority,
            let addresses = monitor.monmap.info(ofRank: leader)?.publicAddresses
        else { return }
        asked.insert(addresses)
        monitor.send(MMonGetVersion(handle: handle, what: "monmap"), toRank: leader)
    }

    func take(_ reply: MMonGetVersionReply, from session: Session) {
        guard reply.handle == handle, reply.version == UInt64(monitor.monmap.epoch),
            monitor.state == .probing,
            let sender = monitor.rank(of: session), let peer = monitor.monmap.info(ofRank: sender),
            asked.contains(peer.publicAddresses)
        else { return }
        monitor.environment.log(0, .mon, "self-repair: copying the store of mon.\(peer.name)")
        monitor.sync.start(from: session.addresses, full: true)
    }

    private func isOfCurrentMap(_ reply: MMonProbe) -> Bool {
        (try? CephDecoder.decode(MonMap.self, from: reply.monMap))?.epoch == monitor.monmap.epoch
    }
}

/// The reason why a monitor exits to restart on another store.
public enum StoreChange: Sendable {
    /// A scrub has shown that the store differs from the stores of a majority.
    case diverged
    /// The store is now a complete copy of a peer's, and can replace the corrupt one.
    case rebuilt
}

extension Monitor {
    /// The contents of the empty store into which a monitor copies a peer's. It looks like an interrupted sync.
    public static func storeToRebuild(_ monmap: MonMap) -> StoreTransaction {
        var transaction = MonitorMkfs(monmap: monmap, keyring: nil).transaction
        transaction.erase(MonitorKeys.mkfs, "monmap")
        // A monitor that was removed from the monmap meanwhile must not ask to be added again.
        transaction.put(MonitorKeys.prefix, "joined", version: 1)
        transaction.put(MonitorKeys.sync, "in_sync", version: 1)
        transaction.put(MonitorKeys.sync, "latest_monmap", CephEncoder.encode(monmap, level: monmap.level))
        return transaction
    }

    /// Makes this monitor do nothing but copy a peer's store, and then exit with ``StoreChange/rebuilt``. Call this
    /// before ``start()``, on a store made by ``storeToRebuild(_:)``.
    /// - Parameter advice: what the operator can do if the other monitors have no quorum.
    public func rebuildStore(advice: String) { rebuild = StoreRebuild(monitor: self, advice: advice) }

    func storeHasDiverged() {
        if options.bool("mon_self_repair") { exit(for: .diverged) }
    }

    func exit(for change: StoreChange) {
        guard state != .shutdown else { return }
        shutDown()
        environment.restart(for: change)
    }

    /// The outcome of the last scrub.
    public var lastScrub: ScrubRecord { scrub.record }
}
