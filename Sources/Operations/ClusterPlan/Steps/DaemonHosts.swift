import CephCluster
import CephEncoding
import CephPlacement
import Monitor

/// Finds the daemons that a failure takes with it, by the host names in their metadata.
struct DaemonHosts {
    struct Affected {
        var daemons: Set<AuthEntityName> = []
        /// The daemons that may or may not be in the target.
        var unlocated: [String] = []
    }

    private var hosts: [AuthEntityName: String] = [:]

    init(_ nodes: [String: [String: [String]]]) {
        for (kind, byHost) in nodes {
            guard let type = EntityType(name: kind) else { continue }
            for (host, names) in byHost {
                for name in names { hosts[AuthEntityName(type, name)] = Self.short(host) }
            }
        }
    }

    /// CRUSH uses host names without their domain.
    private static func short(_ host: String) -> String { String(host.prefix { $0 != "." }) }

    func knows(_ target: PlanEvent.Target) -> Bool {
        target.type == "host" && hosts.values.contains(Self.short(target.name))
    }

    /// - Parameter osds: the OSDs that CRUSH has in the target.
    func affected(by target: PlanEvent.Target, osds: [Int32], in state: SandboxState) -> Affected {
        var result = Affected(daemons: Set(osds.map { AuthEntityName(.osd, "\($0)") }))
        guard target.type != "osd" else { return result }
        let crush = state.osdMap.crush
        let buckets = Set(
            [target.name]
                + (crush.item(named: target.name).map(crush.subtree(of:)) ?? []).filter { $0 < 0 }.compactMap
            { crush.itemNames[$0] })
        // A bucket may be named differently from its machine. In a test cluster on one machine, buckets only group OSDs.
        let machines = Set(
            buckets.map(Self.short)
                + (Set(hosts.values).count > 1 ? result.daemons.compactMap { hosts[$0] } : []))
        let inCrush = Set(
            crush.itemNames.values.map(Self.short) + hosts.filter { $0.key.type == .osd }.values)
        result.daemons.formUnion(hosts.filter { machines.contains($0.value) }.keys)
        for daemon in state.daemons where !result.daemons.contains(daemon) {
            let location = daemon.type == .mon ? state.monMap.monitors[daemon.id]?.crushLocation ?? [:] : [:]
            if location.values.contains(where: buckets.contains)
                || daemon.type == .mon && buckets.contains(daemon.id)
            {
                result.daemons.insert(daemon)
            } else if location[target.type] == nil,
                hosts[daemon].map({ target.type != "host" && !inCrush.contains($0) }) ?? true
            {
                result.unlocated.append("\(daemon)")
            }
        }
        result.unlocated += state.gateways.groups.values.flatMap(\.gateways.keys)
        return result
    }
}

extension SandboxState {
    /// The monitors, managers and MDS daemons.
    fileprivate var daemons: [AuthEntityName] {
        monMap.ranks.map { AuthEntityName(.mon, $0) } + mgrMap.allNames.map { AuthEntityName(.mgr, $0) }
            + fsMap.allInfo.values.map { AuthEntityName(.mds, $0.name) }
    }
}

extension Set<AuthEntityName> {
    func ids(of type: EntityType) -> Set<String> { Set<String>(filter { $0.type == type }.map(\.id)) }
}
