import CephCluster
import CephEncoding

/// The first monmap of a store, from `--mkfs` or from a recovery, with the release and the ciphers that the known facts call for.
package struct FirstMonMap {
    /// The fact that has chosen the release of a new cluster.
    package enum Cause {
        case requested, installed, givenMap
    }

    package private(set) var map: MonMap
    /// Nil for a recovered cluster, and if nothing asks for a release.
    package private(set) var cause: Cause?

    /// - Parameter given: the members, with any release and ciphers that a tool has written.
    package init(_ given: MonMap, facts: ClusterFacts) {
        map = given
        let hasAES256K: Bool
        if let osdRelease = facts.osdRelease {
            // A release cannot be lowered again, so this is the lowest one that the facts allow. The first quorum then raises
            // it to the installed Ceph, as after an upgrade.
            let ofQuorum = given.persistentFeatures.isEmpty ? .unknown : given.minMonRelease
            map.minMonRelease = max(osdRelease, ofQuorum, facts.provesSecureCipher ? .squid : .unknown)
            // The ciphers in a map from `ceph mon getmap` are the cluster's own, whereas a tool only writes its defaults.
            if given.requiredFeatures.contains(.cephxAES256K) { return }
            hasAES256K = Self.hadAES256K(map, facts)
        } else {
            (map.minMonRelease, cause) = Self.releaseOfNewCluster(given, facts)
            hasAES256K = Self.hasAES256K(at: map.minMonRelease, installed: facts.installed)
        }
        map.ciphers = hasAES256K ? Self.ciphers(given, facts) : CipherSettings()
    }

    /// The features for a map that is stored as committed. Those of point releases are left out unless the cluster is known
    /// to have them, so that the first version of the release can open the store.
    package var features: MonFeatures {
        guard map.minMonRelease >= .pacific else { return [] }
        let all = MonFeatures.supported(by: map.minMonRelease)
        return map.hasCiphers ? all.union(.cephxAES256K) : all.subtracting(.ofPointReleases)
    }

    /// A Ceph that cannot read the cluster's keys cannot be part of the cluster, and therefore requires nothing. Tools write
    /// their own release into a monmap, so the installed daemons come first.
    private static func releaseOfNewCluster(_ given: MonMap, _ facts: ClusterFacts) -> (CephRelease, Cause?) {
        if let requested = facts.requested { return (requested, .requested) }
        if let installed = facts.installed, installed.hasAES256K || !facts.hasSecureKey {
            return (min(max(installed.release, .pacific), .newest), .installed)
        }
        if let release = given.release, release >= .tentacle || !facts.hasSecureKey {
            return (min(release, .newest), .givenMap)
        }
        return (.ofNewClusters, nil)
    }

    /// Whether a new cluster's version of Ceph has the cipher. Most installations of 19.2 do not.
    private static func hasAES256K(at release: CephRelease, installed: [Int]?) -> Bool {
        guard let installed, installed.release == release else { return release >= .tentacle }
        return installed.hasAES256K
    }

    /// Whether a recovered cluster's version of Ceph has the cipher. Weak keys are no proof of the opposite, because an
    /// upgraded cluster replaces its keys one at a time.
    private static func hadAES256K(_ map: MonMap, _ facts: ClusterFacts) -> Bool {
        if facts.provesSecureCipher { return true }
        let isInstalled = facts.installedHasAES256K(at: map.minMonRelease)
        guard map.minMonRelease >= .squid, isInstalled != false else { return false }
        // A keyring of another cluster does no lasting harm here, because the first quorum would require the feature anyway.
        if isInstalled == true, facts.hasSecureAdminKey { return true }
        return facts.daemonWithSecureKey != nil || map.hasCiphers
            || (facts.keys.keys.isEmpty && map.minMonRelease >= .tentacle)
    }

    /// The given map's settings, or else the strict ones. They allow a weak cipher only for a key that needs it.
    private static func ciphers(_ given: MonMap, _ facts: ClusterFacts) -> CipherSettings {
        var settings = given.ciphers
        if settings == CipherSettings() {
            settings = .strict
            if facts.osdRelease != nil, facts.hasWeakDaemonKey { settings.service = .aes }
        }
        return settings.allowing(facts.keys.keys.values.map(\.key))
    }
}

/// The numbers of a version of Ceph.
extension [Int] {
    var release: CephRelease { CephRelease(rawValue: UInt8(clamping: first ?? 0)) }
    var hasAES256K: Bool { MonFeatures.backported(to: self).contains(.cephxAES256K) }
}
