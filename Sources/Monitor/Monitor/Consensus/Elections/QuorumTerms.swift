import CephEncoding
import CephTypes

/// The features, release and metadata that a monitor reported with its vote.
struct Voter {
    var features: CephFeatures
    var monFeatures: MonFeatures
    var release: CephRelease
    var metadata: CephMap<String, String>
    /// See `MMonElection.patience`.
    var patience: UInt64 = 0

    /// Whether the voter runs swift-ceph-mon, which supports every release and so does not determine the
    /// cluster's.
    var worksAtAnyRelease: Bool { metadata[Monitor.programKey] != nil }
    var knowsShortLeases: Bool { worksAtAnyRelease && patience > 0 }
}

extension Monitor {
    /// The vote that this monitor casts for itself.
    var ownVote: Voter {
        Voter(
            features: program.features, monFeatures: program.monFeatures, release: program.newest,
            metadata: ownMetadata.values, patience: shortLeaseWord)
    }
}

/// The features, release and lease length that all members of a quorum support.
struct QuorumTerms {
    /// The connection features that all members have.
    var features: CephFeatures
    var monFeatures: MonFeatures
    /// The oldest release among the members that run ceph-mon. Once all monitors are in the quorum, the
    /// cluster is upgraded to it.
    var release: CephRelease
    /// The newest release that every member supports.
    var reach: CephRelease
    /// The most times that any member has doubled the short lease; nil if a member does not use short leases.
    var leaseDoublings: Int?

    init(features: CephFeatures, monFeatures: MonFeatures, release: CephRelease, reach: CephRelease) {
        (self.features, self.monFeatures, self.release, self.reach) = (features, monFeatures, release, reach)
    }

    /// Monitors of this program leave it to Ceph's own how far the cluster goes: with their program an operator has
    /// chosen a release. Where there are none, the cluster stays at its level, and they can still take their places
    /// back.
    /// - Parameter required: the features that the monmap requires already.
    init(of voters: some Collection<Voter>, at level: CephRelease, required: MonFeatures = []) {
        reach = min(voters.map(\.release).min() ?? level, .newest)
        release = min(voters.filter { !$0.worksAtAnyRelease }.map(\.release).min() ?? level, .newest)
        features = voters.reduce(.all(of: max(release, .pacific))) { $0.intersection($1.features) }
        // Ceph backports features, so its monitors may have more than their release implies.
        let backported = voters.allSatisfy(\.worksAtAnyRelease) ? [] : MonFeatures.cephxAES256K
        let offered = MonFeatures.supported(by: release).union(required).union(backported)
        monFeatures = voters.reduce(offered) { $0.intersection($1.monFeatures) }
        if voters.allSatisfy(\.knowsShortLeases) {
            leaseDoublings = voters.map { Int(clamping: $0.patience - 1) }.max()
        }
    }
}
