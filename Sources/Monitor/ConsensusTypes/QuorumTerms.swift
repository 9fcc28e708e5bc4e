import CephCluster
import CephEncoding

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
    package var mode = QuorumMode.heartbeats
    /// The features that the monmap adopts without a command. Only the leader knows them.
    package var automaticFeatures = MonFeatures()
    /// Whether every member has announced ``MonitorProgram/renewalsKey``. Nil without the votes: on a peon, and offline.
    package var keepsBlocklistRenewals: Bool?

    package init(
        features: CephFeatures, monFeatures: MonFeatures, release: CephRelease, newestRelease: CephRelease
    ) {
        self.features = features
        self.monFeatures = monFeatures
        self.release = release
        self.newestRelease = newestRelease
    }

    /// The monmap with the release and the features that it adopts when all its monitors are in this quorum.
    package func raising(_ map: MonMap) -> MonMap {
        var map = map
        map.persistentFeatures.formUnion(automaticFeatures)
        map.minMonRelease = max(map.minMonRelease, release)
        return map
    }
}
