import CephCluster
import CephEncoding

extension NVMeofMap: HistoryMap {
    /// The map has no time of its own.
    package func time(since old: NVMeofMap?) -> UTime? { nil }

    package func changes(since old: NVMeofMap?) -> [String] {
        let before = old ?? NVMeofMap()
        var list = ChangeList()
        for key in Set(before.groups.keys).union(groups.keys).sorted(by: GroupKey.precedes) {
            let name = "in group '\(key.second)' of pool '\(key.first)'"
            let comparison = MapComparison(
                before.groups[key]?.gateways ?? [:], groups[key]?.gateways ?? [:])
            for (gateway, state) in comparison.added {
                list.add("gateway \(gateway) added \(name), owns ANA group \(state.groupID &+ 1)")
            }
            for (gateway, _) in comparison.removed { list.add("gateway \(gateway) gone \(name)") }
            for (gateway, old, new) in comparison.changed { new.compare(with: old, gateway, &list) }
            compareDisasters(before.disasters[key] ?? [:], disasters[key] ?? [:], name, &list)
        }
        if tellsDifferences != before.tellsDifferences {
            list.add(
                "gateways tell \(tellsDifferences == 0 ? "everything" : "what changed") in their beacons")
        }
        if list.isEmpty { list.add(old == nil ? "no gateway" : "no visible change") }
        return list.lines
    }

    private func compareDisasters(
        _ old: CephMap<String, Bool>, _ new: CephMap<String, Bool>, _ name: String, _ list: inout ChangeList
    ) {
        let comparison = MapComparison(old, new)
        for (location, _) in comparison.added { list.add("location '\(location)' declared lost \(name)") }
        for (location, _) in comparison.removed { list.add("location '\(location)' back \(name)") }
        for (location, _, isReturning) in comparison.changed where isReturning {
            list.add("location '\(location)' coming back \(name)")
        }
    }
}

extension NVMeofGateway {
    fileprivate func compare(with old: NVMeofGateway, _ name: String, _ list: inout ChangeList) {
        let gateway = "gateway \(name)"
        list.compare(gateway, old.availability, availability)
        if administration.isDisabled != old.administration.isDisabled {
            list.add("\(gateway) \(administration.isDisabled ? "disabled" : "enabled")")
        }
        list.compare("\(gateway) location", old.administration.location, administration.location)
        let comparison = MapComparison(old.states, states)
        for (group, before, after) in comparison.changed {
            list.compare("\(gateway) for ANA group \(group &+ 1)", before, after)
        }
        let (added, removed) = subsystems.map(\.name).changes(since: old.subsystems.map(\.name))
        for subsystem in added { list.add("\(gateway) offers \(subsystem)") }
        for subsystem in removed { list.add("\(gateway) no longer offers \(subsystem)") }
    }
}
