import CephEncoding
import CephTypes

/// The quorum's state, and the inputs that affect it.
extension Monitor {
    public var isLeader: Bool { state == .leader }
    public var isPeon: Bool { state == .peon }
    public var isInQuorum: Bool { isLeader || isPeon }

    /// The ranks of the quorum's members; empty outside a quorum.
    public var quorum: Set<Int> { quorumState.members }
    public var quorumNames: [String] { quorum.sorted().compactMap { monmap.name(ofRank: $0) } }
    /// The leader's rank; -1 outside a quorum.
    public var leader: Int { quorumState.leader }
    public var electionEpoch: UInt32 { elector.epoch }
    /// The monotonic time at which the quorum was formed.
    public var quorumSince: Duration { quorumState.since }
    public var leaderSince: UTime { quorumState.leaderSince }
    /// The feature bits that every member's connection has.
    public var quorumConnectionFeatures: CephFeatures { quorumState.terms.features }
    public var quorumMonFeatures: MonFeatures { quorumState.terms.monFeatures }
    public var quorumMinRelease: CephRelease { quorumState.terms.release }
    /// On the leader: the newest release that every member supports. The cluster may run an older release.
    public var quorumReach: CephRelease { quorumState.terms.reach }
    /// The connection features that a peer needs to join.
    public var requiredFeatures: CephFeatures { featureRequirements.connections }

    /// The addresses at which this monitor listens, set before it starts. If the monmap differs, the monitor
    /// asks the leader to update it. An empty vector disables that comparison.
    public var listeningAddresses: EntityAddressVector {
        get { ownEntry.listeningAddresses }
        set { ownEntry.listeningAddresses = newValue }
    }

    /// The error message if this monitor was removed from the monmap and must not start.
    public var removal: String? { ownEntry.removalReason }

    /// An explanation for the operator of why there is no quorum; nil in a quorum.
    public var whyNoQuorum: String? { prober.whyNoQuorum }

    /// The result of probing `member`; nil if there is none yet, or if this monitor is in a quorum.
    public func probeResult(of member: String) -> ProbeResult? {
        monmap.monitors[member].flatMap { prober.results[$0.publicAddresses] }
    }

    /// Records the result of an attempt to reach another monitor.
    public func record(_ result: ProbeResult, at addresses: EntityAddressVector) {
        prober.record(result, at: addresses)
    }

    /// Handles a failed authentication with another monitor, whose `mon.` key differs.
    public func peerRefuses(_ addresses: EntityAddressVector) {
        prober.recordWrongKey(at: addresses)
        peerReset(addresses)
    }

    /// Handles a broken connection to or from another monitor.
    public func peerReset(_ addresses: EntityAddressVector) { failureDetector.peerReset(addresses) }

    /// Adds a peer to probe, and returns the reply for the operator.
    /// - Parameter text: an address; without a port, Ceph's default ports apply.
    public func addBootstrapHint(_ text: String) throws(CommandError) -> String { try prober.addHint(text) }

    /// Adds a peer to probe, given as an address vector such as `[v2:…,v1:…]`.
    public func addBootstrapHint(vector text: String) throws(CommandError) -> String {
        try prober.addHint(vector: text)
    }

    /// Takes part in elections again (`quorum enter`).
    public func enterQuorum() { elections.enterQuorum() }

    /// Stops taking part in elections, so that the other monitors form a quorum without this one (`quorum exit`).
    public func exitQuorum() { elections.exitQuorum() }
}
