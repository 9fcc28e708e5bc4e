import CephCluster
import CephCommon
import CephEncoding
import CephPlacement

/// Releases after the newest that swift-ceph-mon implements. Their daemons are served, but only ceph-mon can complete an upgrade.
package enum UnsupportedRelease {
    private static let advice =
        "swift-ceph-mon supports releases up to \(CephRelease.newest); switch all monitors back to ceph-mon to finish the upgrade"

    /// The versions of such releases that daemons run.
    package static func versions(in services: ServiceSet) -> [String] {
        let map = services.osdMaps.committed
        // Other checks report unreadable metadata.
        let others = [services.monitorCensus, services.managers.census, services.fileSystems.census].flatMap {
            (try? $0())?.daemons ?? []
        }
        var versions = Set(others.compactMap { $0.metadata?["ceph_version_short"] })
        // Every release has a feature bit, so one OSD stands for all with the same features.
        var features: Set<UInt64> = []
        for (osd, info) in zip(map.osdNumbers, map.osdXInfos)
        where map.isUp(osd) && features.insert(info.features).inserted {
            let metadata = try? services.osdMaps.metadataStore.metadata(of: osd)
            if let version = metadata?["ceph_version_short"] { versions.insert(version) }
        }
        return versions.filter { Int($0.prefix(while: \.isNumber)) ?? 0 > CephRelease.newest.rawValue }
            .sorted()
    }

    /// The end of an error message about an unknown release; empty unless the name is that of a later release.
    static func advice(ifNamed name: String) -> String {
        CephRelease(name: name) ?? .unknown > .newest ? ": \(advice)" : ""
    }

    /// Each member reports for itself, so that a ceph-mon that leads shows the warning too.
    package static func check(_ services: ServiceSet, _ checks: inout HealthCheckMap) {
        let versions = versions(in: services)
        guard !versions.isEmpty else { return }
        checks.add(
            "MON_RELEASE_UNSUPPORTED", .warning,
            "mon%plurals% %names% must be switched back to ceph-mon to finish the upgrade", count: 1,
            detail: [
                "mon.\(services.context.name) sees daemons of Ceph \(versions.joined(separator: ", ")): \(advice)"
            ])
    }
}
