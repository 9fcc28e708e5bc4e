import CephCommon
import CephEncoding

extension NVMeofMap: CephDumpable {
    /// Dumps all groups. Ceph shows only one at a time.
    public func dump(to formatter: inout CephFormatter) {
        formatter.int("epoch", epoch)
        formatter.array("groups") { list in
            for key in groups.keys { list.object("group") { dump(key, rebalanced: nil, to: &$0) } }
        }
    }

    /// Dumps a group as `ceph nvme-gw show POOL GROUP` does.
    /// - Parameter rebalanced: the ANA group that is rebalanced next, which is not stored.
    public func dump(_ key: GroupKey, rebalanced: UInt32?, to formatter: inout CephFormatter) {
        let gateways = groups[key]?.gateways ?? [:]
        formatter.int("epoch", epoch)
        formatter.string("pool", key.first)
        formatter.string("group", key.second)
        formatter.since(.tentacle) { $0.bool("beacon_diff_enabled", tellsDifferences != 0) }
        formatter.string("features", "LB")
        if let rebalanced, !gateways.isEmpty { formatter.int("rebalance_ana_group", rebalanced) }
        formatter.int("num gws", gateways.count)
        guard !gateways.isEmpty else { return }
        formatter.int("GW-epoch", groupEpochs[key] ?? 0)
        let present = gateways.values.filter { $0.availability != .deleting }
        formatter.string("Anagrp list", "[ " + present.map { "\($0.groupID &+ 1) " }.joined() + "]")
        // All gateways offer the same namespaces.
        let namespaces = gateways.values.first { $0.availability == .available }?.subsystems.flatMap(
            \.namespaces)
        formatter.int("num-namespaces", namespaces?.count ?? 0)
        formatter.array("Created Gateways:") { list in
            for (name, gateway) in gateways {
                let own = (namespaces ?? []).count { $0.groupID == gateway.groupID &+ 1 }
                list.object("stat") { gateway.dump(name, namespaces: own, disasters[key] ?? [:], to: &$0) }
            }
        }
    }
}

extension NVMeofGateway {
    fileprivate func dump(
        _ name: String, namespaces: Int, _ disasters: CephMap<String, Bool>,
        to formatter: inout CephFormatter
    ) {
        formatter.string("gw-id", name)
        formatter.int("anagrp-id", groupID &+ 1)
        formatter.since(.tentacle) {
            $0.string("location", administration.location)
            if let isRecovering = disasters[administration.location] {
                $0.string("disaster state", isRecovering ? "Disaster-cleanup" : "Disaster")
            }
            $0.string("admin state", administration.isDisabled ? "DISABLED" : "ENABLED")
        }
        formatter.int("num-namespaces", namespaces)
        formatter.int("performed-full-startup", hasStarted ? 1 : 0)
        formatter.stream("Availability", availability)
        if availability == .available || formatter.release >= .tentacle && availability == .created {
            formatter.int("num-listeners", subsystems.reduce(0) { $0 + $1.listeners.count })
        }
        let texts = states.map { " \($0.key &+ 1): \($0.value) " }
        formatter.string("ana states", texts.joined(separator: ", "))
    }
}
