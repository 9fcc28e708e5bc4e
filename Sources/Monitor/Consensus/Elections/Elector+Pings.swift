import CephCluster
import CephEncoding
import CephMessages
import ConsensusTypes
import NIOCore
import StoreModel

/// The peers that a monitor watches with pings (`Elector::begin_peer_ping`, `ping_check`, `dead_ping`).
struct PeerPinger {
    /// When each peer last replied.
    var lastReply: [Int: Duration] = [:]
    /// When each peer was last scored as alive or dead.
    var lastScored: [Int: Duration] = [:]
    /// The peers that have this monitor in their monmap. ceph-mon aborts on a ping from an unknown address, and a
    /// peer that was down while this monitor was added or moved does not know it yet.
    var contacts: Set<Int> = []
}

/// Pings between monitors. The replies, or their absence, produce the connectivity scores.
extension Elector {
    /// Reads the stored scores. Scores that do not fit this monitor's rank or monmap are discarded.
    func loadTracker() throws {
        let ownRank = Int32(clamping: member.rank)
        tracker = ConnectionTracker(rank: ownRank, halfLife: member.tunables.electorScoreHalfLife)
        tracker.persistInterval = member.tunables.electorScorePersistInterval
        guard var stored = try storedTracker() else { return }
        guard stored.isClean(rank: ownRank, monitorCount: member.monmap.count) else { return }
        stored.persistInterval = tracker.persistInterval
        tracker = stored
    }

    private func storedTracker() throws -> ConnectionTracker? {
        guard let value = try environment.store.value(of: .connectivityScores) else { return nil }
        guard value.readableBytes > 0 else { return nil }
        return try CephDecoder.decode(
            ConnectionTracker.self, from: value, named: "\(StoreKey.connectivityScores)")
    }

    func decodedTracker(_ bytes: ByteBuffer) -> ConnectionTracker? {
        guard bytes.readableBytes > 0 else { return nil }
        return try? CephDecoder.decode(ConnectionTracker.self, from: bytes, named: "scoring")
    }

    /// Merges the scores of a ping or an election message. Monitors send both only to the members of their monmap, so the
    /// sender may also be pinged from now on.
    func noteContact(with sender: Int, scores: ByteBuffer, isProposal: Bool = false) {
        pinger.contacts.insert(sender)
        guard let scores = decodedTracker(scores) else { return }
        if isProposal {
            // Copies of a report may differ under one version, after a removal. Monitors that kept their own copies would
            // prefer different leaders, and restart each other's elections forever. So a candidate's copy wins.
            tracker.yield(to: scores)
        } else {
            tracker.receive(scores)
        }
        // The report of a removed rank never expires. If an operator later replaces this monitor with ceph-mon 20.2, that
        // report makes it abort. But a ceph-mon peer would keep the report and compute different totals, so the report is
        // dropped only if all monitors are in the quorum and none of them runs ceph-mon.
        let areAllInQuorum = member.quorum.count == member.monmap.count
        // A quorum with a ceph-mon always uses leases.
        let mayHaveCephMon = member.mode.usesLeases
        if areAllInQuorum, !mayHaveCephMon { tracker.dropReports(fromRank: member.monmap.count) }
    }

    private func storeTracker() {
        guard !isStoringTracker else { return }
        isStoringTracker = true
        var transaction = StoreTransaction()
        transaction.put(.connectivityScores, CephEncoder.encode(tracker))
        member.writeOutsidePaxos(transaction, sync: false) { [self] in isStoringTracker = false }
    }

    /// Updates the scores for a newer monmap, exactly as ceph-mon does (`notify_new_monmap`). A dead monitor's report thus
    /// keeps its old ranks, but all monitors compute the same totals.
    func removeRanks(of map: MonMap) {
        guard member.isInMonMap else { return }
        // A removal shifts all higher ranks down, so the highest rank is removed first.
        for removedRank in map.removedRanks.reversed() {
            let removed = Int32(clamping: removedRank)
            guard removed != rank else { continue }
            // The result says whether the scores are due to be stored, which is left to the pings.
            _ = tracker.rankRemoved(removed)
        }
    }

    /// Starts pinging if the election strategy is `connectivity` and the whole quorum supports pings.
    func startPinging() {
        pinger.contacts.formUnion(member.quorum)
        guard strategy == .connectivity,
            member.quorumState.terms.monFeatures.contains(.electorPinging)
        else { return }
        let now = environment.monotonicTime
        for peer in member.monmap.ranks.indices where peer != rank {
            if pinger.lastReply[peer] == nil { pinger.lastReply[peer] = now }
            if pinger.lastScored[peer] == nil { pinger.lastScored[peer] = now }
        }
        if !pingTimer.isRunning { schedulePing() }
    }

    func stopPinging() { pingTimer.cancel() }

    private func schedulePing() {
        let interval = member.tunables.electorPingTimeout / member.tunables.electorPingDivisor
        pingTimer.start(after: interval) { [self] in
            guard member.state != .shutdown else { return }
            guard strategy == .connectivity else { return }
            pingAll()
            schedulePing()
        }
    }

    private func pingAll() {
        let now = environment.monotonicTime
        for peer in member.monmap.ranks.indices where peer != rank {
            let lastReply = pinger.lastReply[peer] ?? now
            let silence = now - lastReply
            if silence > member.tunables.electorPingTimeout {
                scoreConnection(to: peer, isAlive: false, at: now)
            }
            guard pinger.contacts.contains(peer) else { continue }
            let ping = MMonPing(
                op: .ping, stamp: stamp(now), tracker: CephEncoder.encode(tracker), minimumSize: 0)
            member.send(ping, toRank: peer)
        }
    }

    /// Counts the time since a connection was last scored as alive, or as dead.
    private func scoreConnection(to peer: Int, isAlive: Bool, at now: Duration) {
        let lastScored = pinger.lastScored[peer] ?? now
        let seconds = (now - lastScored).inSeconds
        pinger.lastScored[peer] = now
        let isStoreDue: Bool
        if isAlive {
            isStoreDue = tracker.reportAlive(Int32(peer), seconds: seconds)
        } else {
            isStoreDue = tracker.reportDead(Int32(peer), seconds: seconds)
        }
        if isStoreDue { storeTracker() }
    }

    /// Encodes this monitor's monotonic time as a ping's stamp, which the peer echoes in its reply.
    private func stamp(_ time: Duration) -> UTime { UTime.zero.advanced(by: time) }

    func handlePing(_ message: MMonPing, from sender: Int) {
        noteContact(with: sender, scores: message.tracker)
        switch message.op {
        case .ping:
            startPinging()
            let reply = MMonPing(
                op: .pingReply, stamp: message.stamp, tracker: CephEncoder.encode(tracker), minimumSize: 0)
            member.send(reply, toRank: sender)
        case .pingReply:
            let now = environment.monotonicTime
            let sent = Duration.nanoseconds(message.stamp.nanosecondCount)
            let lastReply = pinger.lastReply[sender] ?? .zero
            // A stamp from the future is that of an earlier process.
            guard sent <= now else { return }
            // A ping from before the last reply says nothing new.
            guard sent >= lastReply else { return }
            pinger.lastReply[sender] = now
            scoreConnection(to: sender, isAlive: true, at: now)
        }
    }
}
