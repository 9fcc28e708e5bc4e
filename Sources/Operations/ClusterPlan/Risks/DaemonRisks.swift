import CephCluster
import CephEncoding
import CephPlacement
import ConsensusTypes
import Monitor

/// The risks that managers, OSDs or NVMe-oF gateways stop serving.
struct DaemonRisks {
    let before: SandboxState
    let after: SandboxState
    let stoppedManagers: Set<String>

    var all: [PlanRisk] {
        let hasLostManager =
            before.mgrMap.activeGID != 0
            && (after.mgrMap.activeGID == 0 || stoppedManagers.isSuperset(of: after.mgrMap.allNames))
        let risks = [
            PlanRisk(
                .degraded, "MGR_DOWN", hasLostManager ? [before.mgrMap.activeName] : [], "manager",
                "stopped without a successor"),
            PlanRisk(
                .outage, "OSD_TOO_OLD", oldOSDs, "OSD", "last seen with a release below require_osd_release"),
        ]
        return (risks + gatewayRisks).compactMap(\.self)
    }

    private var oldOSDs: [String] {
        let map = after.osdMap
        guard map.requireOSDRelease > before.osdMap.requireOSDRelease,
            let needed = ReleaseRequirements.of(map.requireOSDRelease)?.connections
        else { return [] }
        return zip(map.osdNumbers, map.osdXInfos).filter {
            map.exists($0) && $1.features != 0 && !CephFeatures(rawValue: $1.features).contains(needed)
        }.map { "osd.\($0.0)" }
    }

    private var gatewayRisks: [PlanRisk?] {
        before.gateways.groups.keys.map { group in
            let (old, new) = (
                Self.serving(group, in: before.gateways), Self.serving(group, in: after.gateways)
            )
            // Namespaces fail over only within their location.
            let stopped = old.filter { new[$0.key] != $0.value }
            let hasSuccessors = stopped.values.allSatisfy(new.values.contains)
            return PlanRisk(
                hasSuccessors ? .degraded : .outage, "GATEWAY_STOPPED", stopped.keys, "NVMe-oF gateway",
                "stopped or relocated")
        }
    }

    /// The location of each gateway of a group that serves clients.
    private static func serving(_ group: NVMeofMap.GroupKey, in map: NVMeofMap) -> CephMap<String, String> {
        (map.groups[group]?.gateways ?? [:]).filter { _, gateway in
            gateway.availability == .available && !gateway.administration.isDisabled
                && map.disasters[group]?[gateway.administration.location] == nil
        }.mapValues(\.administration.location)
    }
}
