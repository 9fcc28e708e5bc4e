import CephCluster
import CephEncoding
import CephPlacement
import Monitor

/// The risks for the quorum, and for the connections to it.
struct MonitorRisks {
    let before: SandboxState
    let after: SandboxState
    /// The monitors that run before the plan; nil if they are unknown.
    let quorum: Set<String>?
    let stopped: Set<String>

    private var old: MonMap { before.monMap }
    private var new: MonMap { after.monMap }
    private var ranBefore: [String] { old.ranks.filter { quorum?.contains($0) ?? true } }
    /// A new monitor, or one at a new address, counts only once somebody has started it.
    private var running: [String] {
        ranBefore.filter { new.contains($0) && !stopped.contains($0) && !moved.contains($0) }
    }

    private var moved: [String] {
        old.ranks.filter { name in
            guard let addresses = new.monitors[name]?.publicAddresses.addresses else { return false }
            return old.monitors[name]?.publicAddresses.addresses.allSatisfy(addresses.contains) != true
        }
    }

    var all: [PlanRisk] {
        // OSDs that were already cut off serve their PGs only until one has to peer, which any new osdmap can cause.
        let unaffected =
            after.osdMap.epoch == before.osdMap.epoch ? Self.osdsWithoutMonitor(before, ranBefore) : []
        let stranded = Self.osdsWithoutMonitor(after, running).subtracting(unaffected)
        return [
            quorumRisk,
            PlanRisk(
                .outage, "SITE_WITHOUT_MONITOR", stranded.sorted().map { "osd.\($0)" }, "OSD",
                "without a running monitor in the same site"),
            PlanRisk(.degraded, "MON_REMOVED", old.ranks.filter { !new.contains($0) }, "monitor", "removed"),
            PlanRisk(.degraded, "MON_MOVED", moved, "monitor", "moved to another address"),
            PlanRisk(.degraded, "MON_DOWN", stopped.sorted(), "monitor", "down"),
        ].compactMap(\.self)
    }

    var gaps: [String] {
        let isUnchanged =
            Set(running) == Set(old.ranks) && old.count == new.count
            && old.disallowedLeaders == new.disallowedLeaders
            && old.stretchModeEnabled == new.stretchModeEnabled
        return quorum != nil || isUnchanged
            ? [] : ["whether the quorum survives: the running monitors are unknown"]
    }

    private var quorumRisk: PlanRisk? {
        let running = running
        guard running.count >= new.majority else {
            return PlanRisk(
                .outage, "MON_NEEDED", new.ranks.filter { !old.contains($0) }, "new monitor",
                "without which there is no quorum")
                ?? PlanRisk(
                    .outage, "MON_QUORUM_LOST", new.ranks.filter { !running.contains($0) }, "monitor",
                    "down, which leaves no majority")
        }
        if new.stretchModeEnabled, new.strategy != old.strategy, new.strategy != .connectivity {
            return PlanRisk(
                severity: .outage, code: "MON_QUORUM_LOST",
                message: "stretch mode requires the connectivity strategy")
        }
        guard
            running.allSatisfy({
                new.disallowedLeaders.contains($0) || new.stretchMarkedDownMonitors.contains($0)
            }), old != new || !stopped.isEmpty
        else { return nil }
        return PlanRisk(.outage, "MON_QUORUM_LOST", running, "running monitor", "of which none may lead")
    }

    /// In stretch mode, a monitor refuses the OSDs of other sites.
    private static func osdsWithoutMonitor(_ state: SandboxState, _ running: [String]) -> Set<Int32> {
        let map = state.osdMap
        guard state.monMap.stretchModeEnabled, map.stretchModeEnabled else { return [] }
        let type = map.crush.typeNames[map.stretchModeBucket] ?? ""
        let served = Set(
            running.compactMap {
                state.monMap.monitors[$0]?.crushLocation[type].flatMap { map.crush.item(named: $0) }
            })
        let sites = map.buckets(ofType: map.stretchModeBucket, CrushParents(map.crush))
        return Set(map.osdNumbers.filter { map.isUp($0) && !served.contains(sites[Int($0)]) })
    }
}
