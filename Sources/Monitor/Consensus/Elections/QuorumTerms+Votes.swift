import CephCluster
import CephEncoding
import ConsensusTypes

/// The features, release and metadata that a monitor reported with its vote.
package struct Voter {
    var features: CephFeatures
    var monFeatures: MonFeatures
    var release: CephRelease
    var metadata: CephMap<String, String>
    var terms = VoteTerms(mode: .leases, promise: .zero, released: [])
    /// The monotonic time at which the vote arrived.
    var arrival = Duration.zero

    /// Whether the voter runs swift-ceph-mon. Its release and features are then only its ``ReleaseLimit``.
    var supportsEveryRelease: Bool { metadata[MonitorProgram.metadataKey] != nil }

    /// The version of the newer Ceph on the voter's host, such as `[20, 2, 4]`; empty if there is none.
    fileprivate var installedVersion: [Int] {
        guard let text = metadata[MonitorProgram.upgradeKey] else { return [] }
        let numbers = text.split { character in !character.isNumber }
        return numbers.compactMap { digits in Int(digits) }
    }
}

extension Voter {
    /// Creates the vote that a monitor with this limit would cast, to predict the terms of a quorum.
    package init(_ limit: ReleaseLimit, metadata: CephMap<String, String>) {
        self.init(features: .own, monFeatures: limit.features, release: limit.release, metadata: metadata)
    }
}

extension QuorumTerms {
    /// Computes the terms from the votes. An operator chooses a release by installing Ceph, so the cluster follows the oldest
    /// vote. Without a ceph-mon member, every host must also have a newer Ceph.
    /// - Parameters:
    ///   - current: the cluster's release.
    ///   - required: the features that the monmap requires already.
    package init(of voters: some Collection<Voter>, at current: CephRelease, required: MonFeatures = []) {
        let cephMons = voters.filter { !$0.supportsEveryRelease }
        // The vote of a ceph-mon already shows which Ceph the operator has chosen. The installed versions count only
        // without one.
        let installedVersions = cephMons.isEmpty ? voters.map(\.installedVersion) : []

        // A host without a newer Ceph keeps the cluster at its current release.
        let installedReleases = installedVersions.map { max(CephRelease(ofVersion: $0), current) }
        let allowedReleases = voters.map(\.release) + installedReleases
        let release = Self.oldest(of: allowedReleases)

        let featuresOfRelease = CephFeatures.all(of: max(release, .pacific))
        self.init(
            features: voters.reduce(featuresOfRelease) { $0.intersection($1.features) },
            monFeatures: Self.commonFeatures(at: release, required: required, cephMons: cephMons),
            release: release, newestRelease: Self.oldest(of: cephMons.map(\.release)))

        let votedByAll = voters.reduce(monFeatures) { $0.intersection($1.monFeatures) }
        // A feature that came with a point release is adopted only once every host has that point release.
        let missingOnSomeHost = Self.backportsMissing(inAnyOf: installedVersions)
        automaticFeatures = votedByAll.subtracting(missingOnSomeHost)

        mode = voters.map(\.terms.mode).min() ?? .leases
        keepsBlocklistRenewals = voters.allSatisfy { $0.metadata[MonitorProgram.renewalsKey] != nil }
    }

    /// The features of the release and of the monmap that every ceph-mon in the quorum supports too.
    private static func commonFeatures(at release: CephRelease, required: MonFeatures, cephMons: [Voter])
        -> MonFeatures
    {
        var offered = MonFeatures.supported(by: release).union(required)
        // Ceph has backported this feature to point releases from Squid on. A ceph-mon's own vote, below, tells whether it
        // has the feature.
        let mayHaveBackport = !cephMons.isEmpty || release >= .squid
        if mayHaveBackport { offered.formUnion(.cephxAES256K) }
        return cephMons.reduce(offered) { $0.intersection($1.monFeatures) }
    }

    /// The features of point releases that at least one of these versions of Ceph lacks.
    private static func backportsMissing(inAnyOf versions: [[Int]]) -> MonFeatures {
        let backportedEverywhere = versions.reduce(MonFeatures.ofPointReleases) {
            $0.intersection(.backported(to: $1))
        }
        return MonFeatures.ofPointReleases.subtracting(backportedEverywhere)
    }

    /// The oldest of the releases, and at most the newest one that swift-ceph-mon supports.
    private static func oldest(of releases: [CephRelease]) -> CephRelease {
        let oldest = releases.min() ?? .newest
        return min(oldest, .newest)
    }
}
