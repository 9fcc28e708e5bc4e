import CephCluster
import CephEncoding
import CephMessages
import ConsensusTypes

// Builds election messages, and holds them back until their epoch is durable.

extension Elector {
    /// The vote that this monitor casts for itself.
    var ownVote: Voter {
        let limit = member.delegate.releaseLimit
        return Voter(
            features: member.program.features, monFeatures: limit.features, release: limit.release,
            metadata: member.delegate.ownMetadata.values, terms: ownTerms, arrival: environment.monotonicTime)
    }

    /// The quorum mode that this monitor offers, and the leases that may still depend on it.
    var ownTerms: VoteTerms {
        let promise = paxos.remainingPromise
        return VoteTerms(mode: member.offeredMode, promise: promise.time, released: promise.released)
    }

    /// Reads a peer's vote.
    func voter(of ack: MMonElection, _ features: CephFeatures) -> Voter {
        var terms = PeerCodec.terms(ofVote: ack)
        // ceph-mon reports no lease promise, and may have acknowledged a lease just now.
        if terms.mode.usesLeases { terms.promise = max(terms.promise, member.tunables.lease) }
        // Ranks mean the same only in the same monmap.
        if ack.monMap != member.encodedMonMap { terms.released = [] }
        return Voter(
            features: features, monFeatures: ack.monFeatures, release: ack.monRelease, metadata: ack.metadata,
            terms: terms, arrival: environment.monotonicTime)
    }

    func message(_ op: MMonElection.Op) -> MMonElection {
        var message = MMonElection(
            fsid: member.monmap.fsid, op: op, epoch: epoch, monMap: member.encodedMonMap,
            quorumFeatures: member.program.features.rawValue, monFeatures: member.program.monFeatures,
            monRelease: member.program.newest, strategy: strategy)
        message.scoring = CephEncoder.encode(tracker)
        // ceph-mon keeps the scores of the candidate that it votes for, and crashes if a proposal has none.
        if strategy == .connectivity, op == .propose { message.sharing = CephEncoder.encode(stableTracker) }
        return message
    }

    /// Sends a message now if its epoch is on disk. Otherwise writes the epoch, and sends the message afterwards.
    func send(_ message: MMonElection, to peer: Int) {
        let isOnDisk = durableEpoch.value >= message.epoch
        // A message of a quorum's epoch need not wait: the epoch of its election is already on disk.
        if isOnDisk || message.epoch.isQuorumEpoch {
            return member.send(message, toRank: peer)
        }
        persistEpoch()
        // The message replaces an older one of its kind, so that the outbox stays small while the disk hangs.
        outbox.removeAll { queued in queued.message.op == message.op && queued.rank == peer }
        outbox.append((message, peer))
    }

    /// Sends the messages whose epoch is on disk by now. The others return to the outbox.
    func flushOutbox() {
        let waiting = outbox
        outbox = []
        for (message, peer) in waiting { send(message, to: peer) }
    }

    // MARK: Missing features

    /// Stops this monitor if the nak shows that it lacks features that the quorum requires.
    func handleNak(_ message: MMonElection) {
        let missing = CephFeatures(rawValue: message.quorumFeatures).subtracting(member.program.features)
        let missingMon = message.monFeatures.subtracting(member.program.monFeatures)
        var needs: [String] = []
        if message.monRelease > member.program.newest { needs.append("release \(message.monRelease)") }
        if !missingMon.isEmpty { needs.append("\(missingMon)") }
        if !missing.isEmpty { needs.append("connection features \(missing.rawValue)") }
        guard !needs.isEmpty else { return }
        member.fail(
            "this monitor is too old for the quorum, which needs \(needs.joined(separator: ", ")): upgrade it"
        )
    }

    /// Rejects a candidate, and names the features and the release that the quorum requires.
    func sendNak(to peer: Int) {
        var reply = message(.nak)
        reply.quorumFeatures = member.featureRequirements.connections.rawValue
        reply.monFeatures = member.monmap.requiredFeatures
        reply.monRelease = member.monmap.minMonRelease
        reply.sharing = CephEncoder.encode(member.featureRequirements.store)
        send(reply, to: peer)
    }
}
