import CephEncoding
import CephTypes

/// The features, release and metadata that a monitor reported with its vote.
struct Voter {
    var features: CephFeatures
    var monFeatures: MonFeatures
    var release: CephRelease
    var metadata: CephMap<String, String>
    var terms = VoteTerms(mode: .leases, promise: .zero, released: [])
    /// The monotonic time at which the vote arrived.
    var arrival = Duration.zero

    /// Whether the voter runs swift-ceph-mon, which supports every release and so does not determine the
    /// cluster's.
    var supportsEveryRelease: Bool { metadata[MonitorProgram.metadataKey] != nil }

}

/// The features, release and mode that all members of a quorum support.
package struct QuorumTerms {
    /// The connection features that all members have.
    package var features: CephFeatures
    package var monFeatures: MonFeatures
    /// The oldest release among the members that run ceph-mon. Once all monitors are in the quorum, the
    /// cluster is upgraded to it.
    package var release: CephRelease
    /// The newest release that every member supports.
    package var reach: CephRelease
    var mode = QuorumMode.heartbeats
    /// Whether a member runs ceph-mon. Only the leader knows this.
    private var hasCephMon = false

    /// The features that the monmap adopts without a command. Features of point releases need a ceph-mon that has them,
    /// because the ceph-mon that was replaced may lack them.
    package var automaticFeatures: MonFeatures {
        hasCephMon ? monFeatures : monFeatures.subtracting(.ofPointReleases)
    }

    init(features: CephFeatures, monFeatures: MonFeatures, release: CephRelease, reach: CephRelease) {
        (self.features, self.monFeatures, self.release, self.reach) = (features, monFeatures, release, reach)
    }

    /// Computes the terms from the votes. Only the ceph-mon members determine the release, because an operator chose
    /// a release by installing them. A quorum without ceph-mon keeps the cluster's release, so that ceph-mon can
    /// still replace its members.
    /// - Parameter required: the features that the monmap requires already.
    init(of voters: some Collection<Voter>, at level: CephRelease, required: MonFeatures = []) {
        reach = min(voters.map(\.release).min() ?? level, .newest)
        release = min(voters.filter { !$0.supportsEveryRelease }.map(\.release).min() ?? level, .newest)
        features = voters.reduce(.all(of: max(release, .pacific))) { $0.intersection($1.features) }
        // Ceph backports features, so its monitors may have more than their release implies.
        hasCephMon = !voters.allSatisfy(\.supportsEveryRelease)
        let backported = hasCephMon || release >= .squid ? MonFeatures.cephxAES256K : []
        let offered = MonFeatures.supported(by: release).union(required).union(backported)
        monFeatures = voters.reduce(offered) { $0.intersection($1.monFeatures) }
        mode = voters.map(\.terms.mode).min() ?? .leases
    }
}
