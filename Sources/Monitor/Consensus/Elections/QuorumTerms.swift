import CephCluster
import CephEncoding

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

/// The features, release and mode that all members of a quorum support.
package struct QuorumTerms {
    /// The connection features that all members have.
    package var features: CephFeatures
    package var monFeatures: MonFeatures
    /// The oldest release that a member's vote allows. Once all monitors are in the quorum, the
    /// cluster is upgraded to it.
    package var release: CephRelease
    /// The newest release that every member supports.
    package var newestRelease: CephRelease
    var mode = QuorumMode.heartbeats
    /// The features that the monmap adopts without a command. Only the leader knows them.
    private(set) var automaticFeatures = MonFeatures()
    /// Whether every member has announced ``MonitorProgram/renewalsKey``. Only the leader knows this.
    package private(set) var keepsBlocklistRenewals = false

    init(features: CephFeatures, monFeatures: MonFeatures, release: CephRelease, newestRelease: CephRelease) {
        self.features = features
        self.monFeatures = monFeatures
        self.release = release
        self.newestRelease = newestRelease
    }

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
        release = Self.oldest(of: allowedReleases)
        newestRelease = Self.oldest(of: cephMons.map(\.release))

        let featuresOfRelease = CephFeatures.all(of: max(release, .pacific))
        features = voters.reduce(featuresOfRelease) { $0.intersection($1.features) }

        monFeatures = Self.commonFeatures(at: release, required: required, cephMons: cephMons)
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

    /// The monmap with the release and the features that it adopts when all its monitors are in this quorum.
    package func raising(_ map: MonMap) -> MonMap {
        var map = map
        map.persistentFeatures.formUnion(automaticFeatures)
        map.minMonRelease = max(map.minMonRelease, release)
        return map
    }
}
