import CephEncoding
import CephMessages
import CephTypes

// Builds election messages, and holds them back until their epoch is durable.

extension Elector {
    /// The vote that this monitor casts for itself.
    var ownVote: Voter {
        Voter(
            features: host.program.features, monFeatures: host.program.monFeatures,
            release: host.program.newest,
            metadata: host.ownMetadata.values, shortLeaseOffer: shortLeaseOffer)
    }

    /// Whether this monitor offers short leases to a quorum.
    var usesShortLeases: Bool {
        let tunables = host.tunables
        return tunables.shortLease > .zero && tunables.shortLease < tunables.lease
    }

    /// See ``Voter/shortLeaseOffer``.
    var shortLeaseOffer: UInt64 {
        usesShortLeases ? UInt64(host.shortLease.doublings(at: environment.monotonicTime)) + 1 : 0
    }

    func message(_ op: MMonElection.Op) -> MMonElection {
        var message = MMonElection(
            fsid: host.monmap.fsid, op: op, epoch: epoch, monMap: host.encodedMonMap,
            quorumFeatures: host.program.features.rawValue, monFeatures: host.program.monFeatures,
            monRelease: host.program.newest,
            strategy: strategy)
        if strategy == .connectivity {
            message.scoring = CephEncoder.encode(tracker)
            // ceph-mon keeps the scores of the candidate that it votes for, and crashes if a proposal has none.
            if op == .propose { message.sharing = CephEncoder.encode(stableTracker) }
        }
        return message
    }

    func send(_ message: MMonElection, to peer: Int) {
        // A message of an even epoch need not wait: the odd epoch of its election is already on disk.
        guard message.epoch % 2 == 0 || durableEpoch >= message.epoch else {
            return outbox.append((message, peer))
        }
        host.send(message, toRank: peer)
    }

    func flush() {
        let waiting = outbox
        outbox = []
        for (message, peer) in waiting { send(message, to: peer) }
    }

    // MARK: Missing features

    /// Stops this monitor if the nak shows that it lacks features that the quorum requires.
    func handleNak(_ message: MMonElection) {
        let missing = CephFeatures(rawValue: message.quorumFeatures).subtracting(host.program.features)
        let missingMon = message.monFeatures.subtracting(host.program.monFeatures)
        var needs: [String] = []
        if message.monRelease > host.program.newest { needs.append("release \(message.monRelease)") }
        if !missingMon.isEmpty { needs.append("\(missingMon)") }
        if !missing.isEmpty { needs.append("connection features \(missing.rawValue)") }
        guard !needs.isEmpty else { return }
        host.fail(
            "this monitor is too old for the quorum, which needs \(needs.joined(separator: ", ")): upgrade it"
        )
    }

    func sendNak(to peer: Int) {
        var reply = message(.nak)
        reply.quorumFeatures = host.featureRequirements.connections.rawValue
        reply.monFeatures = host.monmap.requiredFeatures
        reply.monRelease = host.monmap.minMonRelease
        reply.sharing = CephEncoder.encode(host.featureRequirements.store)
        send(reply, to: peer)
    }
}
