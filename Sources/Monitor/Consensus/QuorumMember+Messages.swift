import CephCluster
import CephEncoding
import CephMessages
import ConsensusTypes

/// The authenticated monitor that has sent a message. It need not be in the monmap.
package struct MonitorPeer {
    let connection: ConnectionID
    /// The rank that the peer states.
    let number: Int
    let addresses: EntityAddressVector
    let features: CephFeatures

    package init(
        connection: ConnectionID, number: Int, addresses: EntityAddressVector, features: CephFeatures
    ) {
        self.connection = connection
        self.number = number
        self.addresses = addresses
        self.features = features
    }
}

/// Messages from and to the members of the monmap, and their ranks.
extension QuorumMember {
    /// Sends a message to a member of the monmap.
    package func send(_ body: any CephMessage, toRank rank: Int, tid: UInt64 = 0) {
        guard addressesByRank.indices.contains(rank) else { return }
        if rank == self.rank {
            return notify(.ownMessage(body))
        }
        let addresses = addressesByRank[rank]
        // In a new cluster, a member's address may not be known yet.
        guard !addresses.front.socket.isBlank else { return }
        send(body, to: addresses, tid: tid)
    }

    func send(_ body: any CephMessage, to addresses: EntityAddressVector, tid: UInt64 = 0) {
        environment.send(
            MessageEnvelope(
                body, tid: tid, priority: MessageEnvelope.highPriority,
                source: EntityName(.mon, Int64(rank))),
            toMonitor: addresses)
    }

    func send(_ message: PeerMessage, to rank: Int) {
        send(PeerCodec.encode(message, epoch: electionEpoch), toRank: rank)
    }

    /// Sends a message to all other monitors of the monmap.
    func broadcast(_ message: PeerMessage) {
        let encoded = PeerCodec.encode(message, epoch: electionEpoch)
        for peer in monmap.ranks.indices where peer != rank { send(encoded, toRank: peer) }
    }

    /// Replies on the connection on which a message arrived.
    func push(_ body: any CephMessage, to peer: MonitorPeer) {
        environment.send(MessageEnvelope(body, source: EntityName(.mon, Int64(rank))), on: peer.connection)
    }

    /// Handles a message from another monitor, within a turn.
    /// - Returns: false if the message does not concern consensus.
    package func receive(_ body: any CephMessage, from peer: MonitorPeer) -> Bool {
        // Every failed cast takes time, so the most frequent messages are tested first.
        if let message = body.as(MMonPaxos.self) {
            guard state != .synchronizing, let sender = rank(of: peer) else { return true }
            paxos.receive(message, from: sender)
            if isInQuorum { timeCheck.checkStamp(of: message, from: sender) }
            return true
        }
        if let check = body.as(MTimeCheck2.self) {
            guard let sender = rank(of: peer) else { return true }
            if let (message, epoch) = PeerCodec.decode(check) {
                receive(message, of: epoch, from: sender)
            } else {
                timeCheck.handle(check, from: sender)
            }
            return true
        }
        switch body {
        case let message as MMonProbe: prober.handle(message, peer)
        case let message as MMonElection: receiveElection(message, from: peer)
        case let message as MMonSync:
            if !origin.comparison.take(message, from: peer) { sync.handle(message, peer) }
        case let message as MMonGetVersionReply: rebuild?.take(message, from: peer)
        case let message as MMonScrub: if let sender = rank(of: peer) { scrub.handle(message, from: sender) }
        case let message as MMonPing:
            if let sender = rank(of: peer) { elector.handlePing(message, from: sender) }
        default: return false
        }
        return true
    }

    private func receive(_ message: PeerMessage, of epoch: UInt32, from sender: Int) {
        // A member that only waits for its disk before leaving the quorum must not appear healthy.
        let isOfQuorum = epoch == electionEpoch && quorum.contains(sender) && !isLeavingQuorum
        switch message {
        case .confirm(let round) where isOfQuorum:
            peers.heard(from: sender)
            paxos.reads.confirm(round, for: sender)
        case .confirmed(let round) where isOfQuorum:
            peers.heard(from: sender)
            paxos.reads.noteConfirmation(of: round, from: sender)
        case .confirmedByMajority(let round) where isOfQuorum: paxos.reads.noteMajority(for: round)
        // The coming election must wait for a peer that turns out to be running.
        case .confirm where epoch == electionEpoch && quorum.contains(sender): peers.heard(from: sender)
        case .confirm, .confirmed, .confirmedByMajority: break
        case .syncTimeQuery:
            // A monitor outside the quorum cannot stand in for a slow one.
            guard isInQuorum, mode == .heartbeats else { return }
            send(.syncTime(environment.diskActivity.syncTime), to: sender)
        case .away: slowPeers.noteAbsence(of: sender)
        case .syncTime(let time): slowDisk.note(syncTime: time, of: sender)
        case .covered(let time): slowDisk.noteCovered(leaderSyncTime: time)
        case .permitRequest(let reason, let sent): permits.handleRequest(reason, sent: sent, from: sender)
        case .permit(let sent): permits.handlePermit(requestSent: sent, epoch: epoch)
        case .ping: if isOfQuorum { send(.pong, to: sender) }
        case .pong: if isOfQuorum { permits.succession.handlePong(from: sender) }
        case .resigned:
            if tunables.fastFailover || !quorum.contains(sender) { peers.noteDeparture(of: sender) }
        case .catchingUp: paxos.slowDownForSync()
        }
    }

    private func receiveElection(_ message: MMonElection, from peer: MonitorPeer) {
        if message.op == .propose, rank(of: peer) != nil { prober.heardProposal() }
        guard state != .probing, state != .synchronizing, state != .initializing else { return }
        // During a stall, the message must wait for the write. But a member in a later epoch shows that the quorum has ended.
        if message.epoch > electionEpoch, isStalled, let sender = rank(of: peer), quorum.contains(sender) {
            startElection()
        }
        paxos.writer.whenIdle { [self] in
            guard state != .probing, state != .shutdown, !slowDisk.isAway, let sender = rank(of: peer) else {
                return
            }
            elector.handle(message, from: sender, features: peer.features)
        }
    }

    /// Whether a peer is this monitor's leader or one of its peons. Only an election resends their lost messages, and
    /// ceph-mon aborts on a gap in Paxos. Their queue needs no limit, because the quorum ends if they stop reading. All
    /// other messages between monitors are repeated after a timeout.
    package func needsEveryMessage(to addresses: EntityAddressVector) -> Bool {
        guard let peer = rank(of: addresses) else { return false }
        if isLeader { return quorum.contains(peer) }
        return isPeon && peer == leader
    }

    /// Handles a broken connection to or from another monitor.
    package func peerReset(_ addresses: EntityAddressVector) { peers.peerReset(addresses) }

    /// Returns a peer's rank; nil if the peer is not in the monmap.
    package func rank(of peer: MonitorPeer) -> Int? {
        let isRank = addressesByRank.indices.contains(peer.number)
        guard !peer.addresses.addresses.isEmpty else { return isRank ? peer.number : nil }
        // The rank that the peer states is correct except while ranks are changing.
        if isRank, addressesByRank[peer.number] == peer.addresses { return peer.number }
        return rank(of: peer.addresses)
    }

    /// The rank of the monitor with these addresses. A msgr v1 connection reveals only the v1 address.
    func rank(of addresses: EntityAddressVector) -> Int? {
        let legacy = addresses.addresses.count == 1 ? addresses.legacy : nil
        return monmap.ranks.firstIndex { name in
            guard let known = monmap.monitors[name]?.publicAddresses else { return false }
            if known == addresses { return true }
            return legacy != nil && known.legacy == legacy
        }
    }
}
