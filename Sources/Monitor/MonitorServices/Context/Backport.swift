import CephCluster
import CephCommon
import CephEncoding

/// Behavior that came with point releases. All of 20.2 has it, unless a version of that branch is named.
package enum Backport {
    case squidCommands, offlineRename, forcedModules, monitorLocationCheck, unscaledPoolUsage
    case netsplitCheck, rankConfirmation, newMonitorGrace
    case siteWeightTolerance, primaryUpmapCleanup, charmapAndBlockdiff
    case silentMutes, subscriptionCaps, snapshotScheduleHint
    case primariesOfOnePool, diskCounters, gatewayRelocation, idleGatewayTimeout

    /// The first version of each branch that has the behavior.
    fileprivate var firstVersions: [[Int]] {
        switch self {
        case .squidCommands, .offlineRename: [[18, 2, 8], [19]]
        case .forcedModules, .monitorLocationCheck, .unscaledPoolUsage: [[18, 2, 8], [19, 2, 3]]
        case .charmapAndBlockdiff: [[19, 2, 3]]
        case .netsplitCheck, .rankConfirmation, .newMonitorGrace: [[19, 2, 4]]
        case .silentMutes, .subscriptionCaps: [[19, 2, 6]]
        case .snapshotScheduleHint: [[18, 2, 8], [19, 2, 7]]
        case .siteWeightTolerance, .primaryUpmapCleanup: [[19, 2, 7]]
        case .primariesOfOnePool: [[19, 2, 7], [20, 2, 5]]
        case .diskCounters, .gatewayRelocation, .idleGatewayTimeout: [[20, 2, 5]]
        }
    }
}

extension MonitorSettings {
    /// Whether the Ceph version that this cluster runs has a behavior.
    package func has(_ backport: Backport) -> Bool {
        guard let first = backport.firstVersions.first(where: { $0.first == Int(release.rawValue) }) else {
            return release >= .tentacle
        }
        return !version.numbers.lexicographicallyPrecedes(first)
    }

    /// The release whose CephFS client features this cluster's version knows.
    var clientFeatureRelease: CephRelease { has(.charmapAndBlockdiff) ? .tentacle : release }

    /// The options that the configuration database accepts besides those of the cluster's version, where no program has verified
    /// that table. A daemon ignores an option that it does not know.
    package var toleratedOptions: ConfigOptionTable? {
        guard version.isVendorBuild, release >= .quincy else { return nil }
        return .at(release < .tentacle ? .tentacle : .newest)
    }
}
