import CephCluster
import CephEncoding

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

    /// The numbers of the newer Ceph on the voter's host, such as `[20, 2, 4]`; empty if there is none.
    fileprivate var upgrade: [Int] {
        metadata[MonitorProgram.upgradeKey]?.split { !$0.isNumber }.compactMap { Int($0) } ?? []
    }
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
    package var newestRelease: CephRelease
    var mode = QuorumMode.heartbeats
    /// The features that the monmap adopts without a command. Only the leader knows them.
    package private(set) var automaticFeatures = MonFeatures()

    init(features: CephFeatures, monFeatures: MonFeatures, release: CephRelease, newestRelease: CephRelease) {
        (self.features, self.monFeatures, self.release, self.newestRelease) = (
            features, monFeatures, release, newestRelease
        )
    }

    /// Computes the terms from the votes. An operator chooses a release by installing Ceph, so the ceph-mon members determine it.
    /// Without any, the oldest Ceph on the members' hosts does, so that its ceph-mon can still replace them.
    /// - Parameter required: the features that the monmap requires already.
    init(of voters: some Collection<Voter>, at level: CephRelease, required: MonFeatures = []) {
        newestRelease = min(voters.map(\.release).min() ?? level, .newest)
        let installed =
            voters.map { CephRelease(rawValue: UInt8(clamping: $0.upgrade.first ?? 0)) }.min() ?? level
        release = min(
            voters.filter { !$0.supportsEveryRelease }.map(\.release).min()
                ?? max(min(installed, newestRelease), level), .newest)
        features = voters.reduce(.all(of: max(release, .pacific))) { $0.intersection($1.features) }
        // Ceph backports features, so its monitors may have more than their release implies.
        let hasCephMon = !voters.allSatisfy(\.supportsEveryRelease)
        let backported = hasCephMon || release >= .squid ? MonFeatures.cephxAES256K : []
        let offered = MonFeatures.supported(by: release).union(required).union(backported)
        monFeatures = voters.reduce(offered) { $0.intersection($1.monFeatures) }
        let common = voters.reduce(MonFeatures.ofPointReleases) {
            $0.intersection(.backported(to: $1.upgrade))
        }
        automaticFeatures =
            hasCephMon ? monFeatures : monFeatures.subtracting(.ofPointReleases.subtracting(common))
        mode = voters.map(\.terms.mode).min() ?? .leases
    }
}
