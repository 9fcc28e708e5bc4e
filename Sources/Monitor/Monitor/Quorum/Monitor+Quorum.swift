import CephCluster
import CephCommands
import CephEncoding
import Consensus
import ConsensusTypes
import MonitorServices

/// The quorum's state, and the inputs that affect it.
extension Monitor {
    package var state: State { member.state }
    package var monmap: MonMap { member.monmap }
    /// The rank in the monmap; -1 if this monitor is not in it.
    package var rank: Int { member.rank }
    package var hasEverJoined: Bool { member.hasEverJoined }
    package var paxos: Paxos { member.paxos }
    package var isLeader: Bool { member.isLeader }
    package var isPeon: Bool { member.isPeon }
    package var isInQuorum: Bool { member.isInQuorum }

    /// The ranks of the quorum's members; empty outside a quorum.
    package var quorum: Set<Int> { recordedQuorum?.members ?? member.quorum }
    package var quorumNames: [String] { quorum.sorted().compactMap(monmap.name(ofRank:)) }
    /// The leader's rank; -1 outside a quorum.
    package var leader: Int { recordedQuorum?.leader ?? member.leader }
    package var electionEpoch: UInt32 { member.electionEpoch }
    /// The monotonic time at which the quorum was formed.
    package var quorumSince: Duration { member.quorumState.since }
    package var quorumTime: Duration { member.quorumTime }
    /// The feature bits that every member's connection has.
    package var quorumConnectionFeatures: CephFeatures { member.quorumState.terms.features }
    package var quorumMonFeatures: MonFeatures { member.quorumState.terms.monFeatures }
    /// The connection features that a peer needs to join.
    package var requiredFeatures: CephFeatures { member.featureRequirements.connections }

    /// The addresses at which this monitor listens, set before it starts. If the monmap differs, the monitor
    /// asks the leader to update it. An empty vector disables that comparison.
    package var listeningAddresses: EntityAddressVector {
        get { member.ownEntry.listeningAddresses }
        set { member.ownEntry.listeningAddresses = newValue }
    }

    /// Makes an empty monitor found a cluster only together with all other members. Call this before it starts.
    package func foundOnlyWithAllMembers() { member.prober.foundsOnlyWithAllMembers = true }

    /// The error message if this monitor was removed from the monmap and must not start.
    package var removal: String? { member.ownEntry.removalReason }

    /// An explanation for the operator of why there is no quorum; nil in a quorum.
    package var whyNoQuorum: String? { member.prober.whyNoQuorum }

    /// The known reason why a running monitor is out of the quorum.
    package func fault(of name: String) -> QuorumFault? { member.prober.fault(of: name) }

    /// The result of probing a monitor; nil if there is none yet, or if this monitor is in a quorum.
    package func probeResult(of name: String) -> ProbeResult? {
        monmap.monitors[name].flatMap { member.prober.results[$0.publicAddresses] }
    }

    /// Records the result of an attempt to reach another monitor.
    package func record(_ result: ProbeResult, at addresses: EntityAddressVector) {
        member.prober.record(result, at: addresses)
    }

    /// Handles a failed authentication with another monitor, whose `mon.` key differs.
    package func peerRefuses(_ addresses: EntityAddressVector) {
        member.prober.recordWrongKey(at: addresses)
        peerReset(addresses)
    }

    /// Handles a broken connection to or from another monitor.
    package func peerReset(_ addresses: EntityAddressVector) { member.peerReset(addresses) }

    /// Adds a peer to probe, and returns the reply for the operator.
    /// - Parameter text: an address; without a port, Ceph's default ports apply.
    package func addBootstrapHint(_ text: String) throws(CommandError) -> String {
        try Self.reply(member.prober.addHint(text), toHint: text)
    }

    /// Adds a peer to probe, given as an address vector such as `[v2:…,v1:…]`.
    package func addBootstrapHint(vector text: String) throws(CommandError) -> String {
        try Self.reply(member.prober.addHint(vector: text), toHint: text)
    }

    private static func reply(_ reply: String?, toHint text: String) throws(CommandError) -> String {
        guard let reply else {
            throw CommandError(.invalid, "failed to parse addrs '\(text)'; expected <ip> or <ip>:<port>")
        }
        return reply
    }

    /// Returns the rank of a session's peer; nil if the peer is not a monitor of the monmap.
    package func rank(of session: Session) -> Int? { session.monitorPeer.flatMap(member.rank(of:)) }

    /// The members' clock skews and round trips in seconds, by rank, as the leader last found them.
    package var clockComparison: (skews: CephMap<Int32, Double>, latencies: CephMap<Int32, Double>) {
        (member.timeCheck.skews, member.timeCheck.latencies)
    }

    /// Takes part in elections again (`quorum enter`).
    package func enterQuorum() { member.elections.enterQuorum() }

    /// Stops taking part in elections, so that the other monitors form a quorum without this one (`quorum exit`).
    package func exitQuorum() { member.elections.exitQuorum() }
}

extension Session {
    /// The peer as consensus sees it; nil unless it is a monitor.
    var monitorPeer: MonitorPeer? {
        guard name.type == .mon else { return nil }
        return MonitorPeer(
            connection: connection, number: Int(name.number), addresses: addresses, features: features)
    }
}

extension Monitor {
    /// Sets this monitor's CRUSH location from words such as `datacenter=east`, for the monmap to adopt.
    package func requestCrushLocation(_ words: [String]) throws {
        member.request(location: words.isEmpty ? [:] : try MonMemberCommands.location(words))
    }

    /// Updates the monitor's state after its monmap has changed.
    func mapChanged(from old: MonMap) {
        if release != options.release || monmap.hasCiphers != old.hasCiphers { releaseChanged() }
        ReleaseChoice(monitor: self).noteRise(from: old)
        // The map may come from a peer's probe reply, without a commit.
        services.auth.ciphersChanged()
    }
}
