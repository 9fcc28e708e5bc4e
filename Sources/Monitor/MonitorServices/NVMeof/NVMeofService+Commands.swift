import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import ConsensusTypes

/// The `nvme-gw` commands.
extension NVMeofService {
    static let gatewayCommands: [Command<NVMeofService>] =
        [
            .read("nvme-gw show") { service, call in
                let key = try key(call)
                return call.object { service.show(key, to: &$0) }
            },
            .read("nvme-gw show-all") { service, call in
                call.formatted(.jsonPretty) { formatter in
                    formatter.array("gateways") { list in
                        for key in service.map.groups.keys {
                            list.object("common") { service.show(key, to: &$0) }
                        }
                    }
                }
            },
            .read("nvme-gw listeners") { service, call in
                let key = try key(call)
                return call.object { service.map.dumpListeners(of: key, to: &$0) }
            },
        ] + changes

    private func show(_ key: NVMeofMap.GroupKey, to formatter: inout CephFormatter) {
        let gateways = map.groups[key]?.gateways.values ?? []
        // Gateways rebalance namespaces into one ANA group at a time, in rotation.
        let turn = Int(environment.now.seconds / 60) % max(1, gateways.count)
        map.dump(key, rebalanced: gateways.isEmpty ? nil : gateways[turn].groupID &+ 1, to: &formatter)
    }

    private static let changes: [Command<NVMeofService>] = [
        change("nvme-gw create") { service, call, key in
            let name = try call.arguments.required("id")
            _ = try service.change(key) { try $0.create(name) }
        },
        change("nvme-gw delete") { service, call, key in
            service.delete(try call.arguments.required("id"), key)
        },
        change("nvme-gw enable") {
            service, call, key in try service.set(isDisabled: false, call, key)
        },
        change("nvme-gw disable") {
            service, call, key in try service.set(isDisabled: true, call, key)
        },
        change("nvme-gw set-location") { service, call, key in
            let (name, location) = (try call.arguments.required("id"), try location(call))
            try service.change(key) { try $0.setLocation(location, of: name) }
        },
        change("nvme-gw disaster-set") { service, call, key in
            let location = try location(call)
            try service.change(key) { try $0.declareLost(location) }
        },
        change("nvme-gw disaster-clear") { service, call, key in
            let location = try location(call)
            try service.change(key) { try $0.declareFound(location) }
        },
        .write("nvme-gw set") { service, call in
            guard try call.arguments.string("var") == "beacon-diff" else {
                return .reply(CommandReply(status: "command not permitted - illegal choice"))
            }
            let value: UInt64
            switch try call.arguments.string("val") {
            case "enable": value = 1
            case "disable": value = 0
            default: return .reply(CommandReply(status: "command not permitted - illegal value"))
            }
            guard service.context.monmap.requiredFeatures.contains(.nvmeofBeaconDiff) else {
                throw CommandError(.invalid, "beacon-diff not supported by a quorum of monitors")
            }
            guard service.pending.tellsDifferences != value else { return .reply(CommandReply()) }
            service.pending.tellsDifferences = value
            return .propose(CommandReply())
        },
    ]

    private static func change(
        _ prefix: String,
        _ body: @escaping @Sendable (NVMeofService, CommandCall, GroupKey) throws -> Void
    ) -> Command<NVMeofService> {
        .write(prefix) { service, call in
            guard service.hasInitialState else {
                throw CommandError(
                    .notSupported, "Not all monitors support NVMe-oF gateways; please upgrade first!")
            }
            // Groups that move have their old clients blocklisted.
            try service.osdMaps.mustAcceptChanges()
            let before = service.pending
            do {
                try service.osdMaps.atomically { try body(service, call, try key(call)) }
            } catch {
                service.pending = before
                throw error
            }
            return service.hasChanged(since: before) ? .propose(CommandReply()) : .reply(CommandReply())
        }
    }

    private static func key(_ call: CommandCall) throws -> GroupKey {
        GroupKey(try call.arguments.string("pool") ?? "", try call.arguments.string("group") ?? "")
    }

    /// The command's location. An empty string is a valid location.
    private static func location(_ call: CommandCall) throws -> String {
        try call.arguments.string("location") ?? ""
    }

    private func delete(_ name: String, _ key: GroupKey) {
        guard let gateway = pending.groups[key]?.gateways[name], gateway.availability != .deleting else {
            return
        }
        let gatewayID = GatewayID(group: key, name: name)
        // Delay the failover, so that its clients are not blocklisted while they still write.
        if gateway.availability == .available { keepQuiet(key, for: .seconds(5)) }
        let wasServing = leaderStates[gatewayID]?.lastBeacon != nil
        change(key) { change in
            if wasServing { change.gatewayWentDown(name) }
            change.beginDeletion(of: name)
        }
        leaderStates[gatewayID, default: LeaderState()].lastBeacon = nil
        leaderStates[gatewayID]?.beganDeletion = context.quorum.time
    }

    private func set(isDisabled: Bool, _ call: CommandCall, _ key: GroupKey) throws {
        let name = try call.arguments.required("id")
        guard let gateway = pending.groups[key]?.gateways[name] else {
            throw CommandError(.invalid, "(22) Invalid argument")
        }
        guard gateway.administration.isDisabled != isDisabled else { return }
        if isDisabled, gateway.availability == .available {
            // The gateway is notified at once, and its clients are blocklisted before another gateway takes over.
            keepQuiet(key, for: .seconds(5))
            change(key) { $0.gatewayWentDown(name) }
            leaderStates[GatewayID(group: key, name: name)]?.lastBeacon = nil
        }
        pending.groups[key]?.gateways[name]?.administration.isDisabled = isDisabled
    }
}

extension CommandCall {
    /// An object without a name; indented where no format was asked for.
    fileprivate func object(_ body: (inout CephFormatter) -> Void) -> CommandReply {
        formatted(.jsonPretty) { formatter in formatter.object("common") { body(&$0) } }
    }
}

extension NVMeofMap {
    fileprivate func dumpListeners(of key: GroupKey, to formatter: inout CephFormatter) {
        let gateways = groups[key]?.gateways ?? [:]
        formatter.int("epoch", epoch)
        formatter.string("pool", key.first)
        formatter.string("group", key.second)
        formatter.int("num gws", gateways.count)
        guard !gateways.isEmpty else { return }
        formatter.int("GW-epoch", groupEpochs[key] ?? 0)
        var listeners: CephMap<String, [(listener: NVMeofSubsystem.Listener, gateway: String)]> = [:]
        for (name, gateway) in gateways where gateway.availability == .available {
            for subsystem in gateway.subsystems {
                listeners[subsystem.name, default: []] += subsystem.listeners.map { ($0, name) }
            }
        }
        formatter.object("Created listeners") { section in
            for (subsystem, list) in listeners {
                section.array(subsystem) { array in
                    for (listener, gateway) in list {
                        array.object("stat") { item in
                            item.string("address_family", listener.family)
                            item.string("address", listener.address)
                            item.string("svcid", listener.port)
                            item.string("gw_id", gateway)
                        }
                    }
                }
            }
        }
    }
}
