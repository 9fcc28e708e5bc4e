import CephCluster
import CephEncoding
import CephMessages
import ConsensusTypes

/// Beacons, which gateways send every second (`prepare_beacon`).
extension NVMeofService {
    package func handles(_ message: any CephMessage) -> Bool { message.is(MNVMeofGwBeacon.self) }

    /// Notes the beacon of a serving gateway at once, because ``prepare(_:)`` may have to wait for slow commits.
    package func preprocess(_ request: Request) -> Bool {
        guard let beacon = request.message.body as? MNVMeofGwBeacon, mayShutClientsOut(request.session),
            leaderStates[GatewayID(group: beacon.group, name: beacon.gateway)]?.lastBeacon != nil
        else { return false }
        watch(beacon) { $0.lastBeacon = context.quorum.time }
        return false
    }

    package func prepare(_ request: Request) throws -> RequestOutcome {
        guard let beacon = request.message.body as? MNVMeofGwBeacon, hasInitialState,
            mayShutClientsOut(request.session)
        else { return .replied }
        let (key, name) = (beacon.group, beacon.gateway)
        guard map.groups[key]?.gateways[name] != nil else {
            // The gateway is waiting for `nvme-gw create`.
            if beacon.availability == .created { context.reply(to: request, MNVMeofGwMap()) }
            return .replied
        }
        guard let gateway = pending.groups[key]?.gateways[name], gateway.availability != .deleting else {
            return .replied
        }
        // A gateway's clients may have to be blocklisted.
        try osdMaps.mustBeWriteable()
        let before = pending
        let reply =
            beacon.availability == .created
            ? handleStart(beacon, request) : handleState(beacon, gateway, request)
        dropSilentGateways()
        if let reply { context.reply(to: request, reply) }
        return hasChanged(since: before) ? .changed() : .replied
    }

    /// Whether a session may blocklist clients, as `profile rbd` allows gateways to. A beacon requires this, because
    /// its addresses are blocklisted when the gateway fails.
    private func mayShutClientsOut(_ session: Session) -> Bool {
        session.caps.isCapable(
            session.authName, service: "osd", command: "osd blocklist",
            arguments: ["blocklistop": "add", "addr": "127.0.0.1:0/1"], needs: [.read, .write],
            peer: session.socketAddress)
    }

    /// Whether the map needs a commit, ignoring the beacon state that only the leader keeps.
    func hasChanged(since old: NVMeofMap) -> Bool {
        guard pending != old else { return false }
        var (new, old) = (pending, old)
        new.forgetBeacons()
        old.forgetBeacons()
        return new != old
    }

    private func watch(_ beacon: MNVMeofGwBeacon, _ change: (inout LeaderState) -> Void) {
        change(&leaderStates[GatewayID(group: beacon.group, name: beacon.gateway), default: LeaderState()])
    }

    /// Handles the beacon of a gateway that has just started and serves nothing yet.
    private func handleStart(_ beacon: MNVMeofGwBeacon, _ request: Request) -> MNVMeofGwMap {
        let (key, name) = (beacon.group, beacon.gateway)
        let gatewayID = GatewayID(group: key, name: name)
        let wasServing = pending.groups[key]?.gateways[name]?.availability == .available
        if wasServing {
            // The gateway restarted before its failure was noticed. Its groups wait for it.
            change(key) { $0.gatewayHasNothing(name) }
            keepQuiet(key)
        } else if pending.groups[key]?.gateways[name]?.hasStarted == false {
            change(key) { $0.notifyGateways() }
            let interval = context.options.duration(.mon_nvmeofgw_skip_failovers_interval)
            let grace = context.options.duration(.mon_nvmeofgw_beacon_grace)
            // In a rolling restart, only the first gateway's groups fail over.
            if let wentDown = leaderStates[gatewayID]?.wentDown,
                environment.monotonicTime - wentDown + grace < interval
            {
                keepQuiet(key)
            }
        }
        pending.groups[key]?.gateways[name]?.availability = .created
        pending.groups[key]?.gateways[name]?.hasStarted = true
        pending.groups[key]?.gateways[name]?.subsystems = []
        pending.groups[key]?.gateways[name]?.administration.subsystemChanges = NVMeofSubsystemChanges()
        setAddress(Self.address(of: request.session), of: gatewayID)
        watch(beacon) {
            $0.lastBeacon = context.quorum.time
            // Subsystems of a starting gateway are not kept, so later differences would have no basis.
            let isEmpty = beacon.isDifferential && beacon.subsystems.isEmpty
            $0.sequence = isEmpty ? BeaconSequence(emptyAt: beacon.sequence) : BeaconSequence()
        }
        return message(for: name, key, of: pending)
    }

    private func handleState(
        _ beacon: MNVMeofGwBeacon, _ gateway: NVMeofGateway, _ request: Request
    ) -> MNVMeofGwMap? {
        let (key, name) = (beacon.group, beacon.gateway)
        let gatewayID = GatewayID(group: key, name: name)
        let epoch = map.groupEpochs[key] ?? map.epoch
        guard gateway.availability != .unavailable || gateway.hasStarted else {
            // Its groups have failed over and its clients are blocklisted, so the gateway must restart.
            return MNVMeofGwMap(epoch: epoch)
        }
        let verdict = checkSequence(of: beacon, at: gatewayID)
        guard verdict != .outOfOrder else { return askForEverything(beacon) }
        setAddress(Self.address(of: request.session), of: gatewayID)
        adoptSubsystems(of: beacon, all: verdict == .complete)
        pending.groups[key]?.gateways[name]?.isUpToDate = epoch == beacon.mapEpoch
        // The gateway has ignored the map that asked for the complete list, so its next one is due.
        if beacon.isDifferential, verdict == .complete {
            pending.groups[key]?.gateways[name]?.beaconIndex = 0
        }
        let availability = availability(after: beacon)
        follow(availability, of: beacon, at: gatewayID)
        change(key) { $0.expireTimers() }
        switch availability {
        case .available: return acknowledgement(of: beacon)
        // Subscriptions skip a gateway in this state, and it exits if it hears nothing.
        case .created: return message(for: name, key, of: pending)
        default: return nil
        }
    }

    /// The format of the beacon counts, not the map's setting: gateways switch only after they have seen the map.
    private func checkSequence(of beacon: MNVMeofGwBeacon, at gatewayID: GatewayID) -> BeaconSequence.Verdict
    {
        guard beacon.isDifferential else {
            watch(beacon) { $0.sequence = BeaconSequence() }
            return .complete
        }
        return leaderStates[gatewayID, default: LeaderState()].sequence.accept(beacon.sequence)
    }

    private func follow(
        _ availability: NVMeofGateway.Availability, of beacon: MNVMeofGwBeacon, at gatewayID: GatewayID
    ) {
        if availability == .available {
            watch(beacon) { $0.lastBeacon = context.quorum.time }
            if pending.groups[gatewayID.group]?.gateways[gatewayID.name]?.availability != .available {
                let time = environment.monotonicTime + context.options.duration(.mon_nvmeofgw_failback_delay)
                watch(beacon) { $0.failbackAfter = time }
            }
            change(gatewayID.group) { $0.gatewayIsAlive(gatewayID.name, osdEpoch: beacon.osdEpoch) }
        } else if availability == .created, context.has(.idleGatewayTimeout) {
            watch(beacon) { $0.lastBeacon = context.quorum.time }
            guard pending.groups[gatewayID.group]?.gateways[gatewayID.name]?.availability != .created else {
                return
            }
            change(gatewayID.group) { $0.gatewayHasNothing(gatewayID.name) }
        } else if leaderStates[gatewayID]?.lastBeacon != nil {
            watch(beacon) { $0.lastBeacon = nil }
            change(gatewayID.group) {
                availability == .unavailable
                    ? $0.gatewayWentDown(gatewayID.name) : $0.gatewayHasNothing(gatewayID.name)
            }
        }
    }

    /// Requests the complete subsystem list, because a beacon was lost or this leader is new. The gateway keeps serving
    /// during its grace period.
    private func askForEverything(_ beacon: MNVMeofGwBeacon) -> MNVMeofGwMap {
        // The committed map may still call a gateway unavailable that has just started.
        var reply = message(for: beacon.gateway, beacon.group, of: pending)
        reply.groups[beacon.group]?[beacon.gateway]?.mustTellAll = true
        return reply
    }

    /// Only some beacons are answered: maps come by subscription. The first one after an election is, because a gateway exits
    /// if it hears nothing for long, and an election loses the uncommitted count.
    private func acknowledgement(of beacon: MNVMeofGwBeacon) -> MNVMeofGwMap? {
        let (key, name) = (beacon.group, beacon.gateway)
        let interval = UInt16(clamping: max(1, context.options.int(.mon_nvmeofgw_beacons_till_ack) as Int64))
        let id = GatewayID(group: key, name: name)
        let hasReported = leaderStates[id]?.hasReported == true
        let index = hasReported ? pending.groups[key]?.gateways[name]?.beaconIndex ?? 0 : 0
        leaderStates[id, default: LeaderState()].hasReported = true
        pending.groups[key]?.gateways[name]?.beaconIndex = index &+ 1
        guard index % interval == 0, pending.groupEpochs[key] == map.groupEpochs[key] else { return nil }
        return message(for: name, key, of: map)
    }

    private func setAddress(_ address: EntityAddressVector, of gatewayID: GatewayID) {
        guard pending.groups[gatewayID.group]?.gateways[gatewayID.name]?.addresses != address else { return }
        for (name, gateway) in pending.groups[gatewayID.group]?.gateways ?? [:]
        where gateway.addresses == address {
            // Gateways that restart at once may get each other's old ports.
            pending.groups[gatewayID.group]?.gateways[name]?.addresses = EntityAddressVector([EntityAddress()]
            )
        }
        pending.groups[gatewayID.group]?.gateways[gatewayID.name]?.addresses = address
        change(gatewayID.group) { $0.notifyGateways() }
    }

    private func adoptSubsystems(of beacon: MNVMeofGwBeacon, all: Bool) {
        guard var gateway = pending.groups[beacon.group]?.gateways[beacon.gateway] else { return }
        // Bound the count first: merging takes quadratic time.
        let isPlausible = beacon.subsystems.count <= 2 * NVMeofGateway.mostSubsystems
        if isPlausible { gateway.adoptSubsystems(of: beacon, replacing: all) }
        guard isPlausible, gateway.isPlausible else {
            return environment.log(
                0, .mon,
                "nvmeofgw: \(beacon.gateway) reports too many subsystems or namespaces; keeping its previous subsystem list"
            )
        }
        // With differential beacons, the client addresses are taken from the subsystems instead.
        gateway.nonces = beacon.isDifferential ? [:] : gateway.noncesByGroup
        pending.groups[beacon.group]?.gateways[beacon.gateway] = gateway
    }

    /// A gateway without listeners has not failed, whatever it reports: it calls itself unavailable while its target starts.
    private func availability(after beacon: MNVMeofGwBeacon) -> NVMeofGateway.Availability {
        guard let gateway = pending.groups[beacon.group]?.gateways[beacon.gateway],
            !gateway.administration.isDisabled,
            gateway.subsystems.contains(where: { !$0.listeners.isEmpty })
        else { return .created }
        return beacon.availability == .available ? .available : .unavailable
    }
}

extension NVMeofMap {
    /// Clears the fields that change with every beacon.
    fileprivate mutating func forgetBeacons() {
        for (key, group) in groups {
            for name in group.gateways.keys {
                groups[key]?.gateways[name]?.isUpToDate = false
                groups[key]?.gateways[name]?.beaconIndex = 0
            }
        }
    }
}

extension NVMeofGateway {
    fileprivate static let mostSubsystems = 1024

    /// Whether the gateway reports no more subsystems and namespaces than a gateway could serve. The whole map grows
    /// with them.
    fileprivate var isPlausible: Bool {
        subsystems.count <= Self.mostSubsystems
            && subsystems.reduce(0) { $0 + $1.namespaces.count + $1.listeners.count } <= 16384
    }

    /// - Parameter all: whether the beacon lists all subsystems rather than changes.
    fileprivate mutating func adoptSubsystems(of beacon: MNVMeofGwBeacon, replacing all: Bool) {
        var kinds = administration.subsystemChanges.kinds
        if all { (subsystems, kinds) = ([], []) }
        kinds += Array(repeating: .added, count: max(0, subsystems.count - kinds.count))
        for (index, subsystem) in beacon.subsystems.enumerated() {
            let reportedKinds = beacon.changes.kinds
            let kind = reportedKinds.indices.contains(index) ? reportedKinds[index] : .added
            let position = subsystems.firstIndex { $0.name == subsystem.name }
            if kind == .deleted {
                guard let position else { continue }
                subsystems.remove(at: position)
                kinds.remove(at: position)
            } else if let position {
                (subsystems[position], kinds[position]) = (subsystem, kind)
            } else {
                // One subsystem above the limit is enough for the caller to reject the list.
                guard subsystems.count <= Self.mostSubsystems else { return }
                subsystems.append(subsystem)
                kinds.append(kind)
            }
        }
        administration.subsystemChanges = NVMeofSubsystemChanges(Array(kinds.prefix(subsystems.count)))
    }

    /// The addresses of the gateway's RADOS clients, by zero-based ANA group.
    fileprivate var noncesByGroup: CephMap<UInt32, [String]> {
        var nonces: CephMap<UInt32, [String]> = [:]
        var seen: Set<Pair<UInt32, String>> = []
        for namespace in subsystems.flatMap(\.namespaces) {
            let group = namespace.groupID &- 1
            if seen.insert(Pair(group, namespace.nonce)).inserted {
                nonces[group, default: []].append(namespace.nonce)
            }
        }
        return nonces
    }
}
