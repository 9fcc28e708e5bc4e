import CephCluster
import CephEncoding
import CephMessages
import ConsensusTypes
import StoreModel

/// Chooses the peer from which a monitor with a corrupt store may copy a new one.
///
/// Such a monitor has forgotten which values it accepted, and a committed value may have depended on its
/// acceptance. If it copied a peer that lacks the value and then voted, the two could form a quorum that loses the
/// value. So it neither votes nor answers probes, and it copies only after two proofs:
///
/// 1. A majority of the monmap reports the same leader and a quorum without this monitor. That majority overlaps
///    every quorum that this monitor was ever in, so the reported quorum is newer than all of those.
/// 2. One of those monitors then answers a read. A monitor answers reads only after Paxos recovery, so its store has every
///    value that an earlier quorum may have committed.
///
/// Both proofs use messages that Ceph's monitors answer too.
final class StoreResync {
    private unowned let member: QuorumMember
    private let sync: StoreSync
    /// Advice for the operator in case no quorum forms.
    let advice: String
    /// The leader that each peer has reported in the current round of probes, by rank.
    private var reportedLeaders: [Int: Int] = [:]
    /// The peers that were asked for a read after the first proof.
    private var asked: Set<EntityAddressVector> = []
    /// Distinguishes replies to this process from replies to an earlier process.
    private let handle: UInt64

    /// Whether the monitor can still run on its old store, which it does if no copy makes progress.
    private let canGoBack: Bool
    private lazy var timer = OneShotTimer(member)
    /// How long this monitor has run without a copy that makes progress.
    private var waited = Duration.zero
    /// The peers that have replied in the current round.
    private var repliers: Set<Int> = []
    /// How long this monitor has probed without replies from a majority.
    private var unanswered = Duration.zero

    init(member: QuorumMember, sync: StoreSync, advice: String, canGoBack: Bool) {
        self.member = member
        self.sync = sync
        self.advice = advice
        self.canGoBack = canGoBack
        handle = member.environment.randomBytes(8).reduce(0) { $0 << 8 | UInt64($1) }
    }

    func start() {
        guard canGoBack else { return }
        timer.start(after: .seconds(1)) { [self] in
            if !isCopyAdvancing { waited += .seconds(1) }
            if member.state == .probing { unanswered += .seconds(1) }
            if hasWaitedTooLong { return member.exit(for: .abandoned) }
            start()
        }
    }

    private var isCopyAdvancing: Bool {
        guard member.state == .synchronizing, !sync.isRetrying else { return false }
        return member.environment.monotonicTime - sync.lastProgress <= member.tunables.lease
    }

    private var hasWaitedTooLong: Bool {
        let tunables = member.tunables
        let twoProbes = tunables.probeTimeout * 2
        // ceph-mon needs this long to form a quorum without this monitor. A minority cannot form one at all.
        let timeForNewQuorum = tunables.leaseAckTimeout + tunables.electionTimeout + twoProbes
        return waited > timeForNewQuorum || unanswered > twoProbes
    }

    /// Begins a round of probes. Ranks may have changed since the last round.
    func beginRound() {
        reportedLeaders = [:]
        repliers = []
    }

    func take(_ reply: MMonProbe, from session: MonitorPeer) {
        guard let sender = member.rank(of: session), hasSameMembers(reply) else { return }
        // The probe has shown that this monitor runs, and elections would wait for its vote.
        member.send(.resigned, to: sender)
        repliers.insert(sender)
        if repliers.count >= member.monmap.majority { unanswered = .zero }
        // The leader would otherwise wait for this monitor's acceptance until its timeouts expire.
        if reply.leader == sender, reply.quorum.contains(Int32(clamping: member.rank)) {
            member.send(PeerCodec.departure(), toRank: sender)
        }
        let isIndependent =
            reply.quorum.contains(Int32(clamping: sender))
            && !reply.quorum.contains(Int32(clamping: member.rank))
        let leader = Int(reply.leader)
        reportedLeaders[sender] = isIndependent ? leader : nil
        let witnesses = reportedLeaders.filter { $0.value == leader }.keys.sorted()
        guard witnesses.count >= member.monmap.majority else { return }
        let candidates = ([leader] + witnesses).compactMap { member.monmap.info(ofRank: $0)?.publicAddresses }
        // A peer that has never given up a copy comes first, then the peer that did so longest ago.
        func lastRefusal(of peer: EntityAddressVector) -> Duration { sync.refusals[peer] ?? .zero }
        guard let provider = candidates.min(by: { lastRefusal(of: $0) < lastRefusal(of: $1) }) else { return }
        asked.insert(provider)
        member.send(MMonGetVersion(handle: handle, what: "monmap"), to: provider)
    }

    func take(_ reply: MMonGetVersionReply, from session: MonitorPeer) {
        guard reply.handle == handle, reply.version <= UInt64(member.monmap.epoch),
            member.state == .probing,
            let sender = member.rank(of: session), let peer = member.monmap.info(ofRank: sender),
            asked.contains(peer.publicAddresses)
        else { return }
        member.environment.log(0, .mon, "self-repair: copying the store of mon.\(peer.name)")
        sync.start(from: session.addresses, full: true)
    }

    /// The proofs need the same majorities, not the same epoch, which `--inject-monmap` raises on one monitor alone.
    private func hasSameMembers(_ reply: MMonProbe) -> Bool {
        (try? CephDecoder.decode(MonMap.self, from: reply.monMap))?.ranks == member.monmap.ranks
    }
}

/// The reason why a monitor exits to restart on another store.
package enum StoreChange: Sendable {
    /// A scrub has shown that the store differs from the stores of a majority.
    case diverged
    /// A part of the store that the monitor has not needed so far is unreadable.
    case partlyUnreadable
    /// No copy could be made, and the monitor goes back to its partly unreadable store.
    case abandoned
    /// The store is now a complete copy of a peer's, and can replace the corrupt one.
    case rebuilt
}
