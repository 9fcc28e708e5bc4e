import CephCluster
import CephEncoding

/// The gateways of one group while the leader decides which of them serves which ANA group (src/mon/NVMeofGwMap.cc).
///
/// Namespaces are spread over as many ANA groups as there are gateways; each gateway owns one. When a gateway fails,
/// another takes over its group as soon as the failed gateway's clients are blocklisted. The group fails back when its
/// owner returns and both gateways have been notified.
struct NVMeofGroupChange {
    var gateways: CephMap<String, NVMeofGateway>
    var timers: CephMap<String, NVMeofTimers.Gateway>
    /// Locations that an operator declared lost, and whether their gateways are coming back.
    var disasters: CephMap<String, Bool>

    /// Milliseconds since 1970.
    let now: UInt64
    /// Whether failover is allowed. It is suspended during rolling restarts, and while the osdmap is frozen.
    var allowsFailover: Bool
    /// The gateways that became available too recently to get their own ANA groups.
    var delayedFailbacks: Set<String> = []
    /// Whether ANA groups also return to a location that was never declared lost.
    var relocatesToAnyLocation = false
    /// Blocklists clients.
    /// - Returns: the epoch of the OSD map with the blocklist entries.
    let blocklist: ([EntityAddress]) -> UInt32

    /// Whether the gateways must be notified of this change.
    private(set) var mustNotify = false
    /// The OSD map epochs that blocklist the clients of the gateways that went down in this change.
    private var blocklisted: [String: UInt32] = [:]

    init(
        gateways: CephMap<String, NVMeofGateway>, timers: CephMap<String, NVMeofTimers.Gateway> = [:],
        disasters: CephMap<String, Bool> = [:], now: UInt64, allowsFailover: Bool = true,
        blocklist: @escaping ([EntityAddress]) -> UInt32
    ) {
        self.gateways = gateways
        self.timers = timers
        self.disasters = disasters
        self.now = now
        self.allowsFailover = allowsFailover
        self.blocklist = blocklist
    }

    private static let blocklistTimeout: UInt8 = 30
    private static let failbackTimeout: UInt8 = 3

    // MARK: States

    func state(of name: String, _ group: UInt32) -> NVMeofGateway.GroupState {
        gateways[name]?.states[group] ?? .standby
    }

    private mutating func set(_ state: NVMeofGateway.GroupState, of name: String, _ group: UInt32) {
        guard gateways[name]?.states[group] != nil else { return }
        gateways[name]?.states[group] = state
        if state == .active { gateways[name]?.blocklistings[group]?.osdEpoch = 0 }
    }

    /// The gateway that has the given state for an ANA group.
    func gateway(_ state: NVMeofGateway.GroupState, _ group: UInt32) -> String? {
        gateways.first { $0.value.states[group] == state }?.key
    }

    private func isLost(_ location: String) -> Bool { disasters[location] == false }

    mutating func notifyGateways() { mustNotify = true }

    // MARK: Timers

    private mutating func startTimer(of name: String, _ group: UInt32, seconds: UInt8) {
        timers[name, default: NVMeofTimers.Gateway()].timers[group] = NVMeofTimers.Timer(
            started: 1, seconds: seconds, end: now &+ UInt64(seconds) * 1000)
    }

    private mutating func stopTimer(of name: String, _ group: UInt32) {
        timers[name]?.timers[group]?.started = 0
    }

    /// Handles the timers that have expired.
    mutating func expireTimers() {
        for (name, gateway) in timers {
            for (group, timer) in gateway.timers where timer.started != 0 && timer.end <= now {
                switch state(of: name, group) {
                case .returns: finishReturn(from: name, group)
                // The gateway has not received the OSD map in time, so it cannot serve.
                case .awaitsBlocklist: gatewayWentDown(name)
                default: stopTimer(of: name, group)
                }
            }
        }
    }
}

// MARK: - Failover

extension NVMeofGroupChange {
    /// Fails over the ANA groups of a gateway that is silent or reports itself unavailable.
    mutating func gatewayWentDown(_ name: String) {
        guard let gateway = gateways[name] else { return }
        if gateway.availability != .deleting {
            gateways[name]?.availability = .unavailable
            gateways[name]?.hasStarted = false
        }
        for (group, state) in gateway.states {
            switch state {
            case .active: moveGroup(group, from: name)
            case .returns: cancelReturn(from: name, group)
            case .awaitsBlocklist: stopTimer(of: name, group)
            // The gateway has not served yet, so the current holder keeps the group.
            case .awaitsReturn:
                guard let holder = self.gateway(.returns, group) else { break }
                stopTimer(of: holder, group)
                set(.active, of: holder, group)
            default: break
            }
            set(.standby, of: name, group)
        }
        notifyGateways()
    }

    /// Handles a gateway that is running but has no listener, and so cannot serve.
    mutating func gatewayHasNothing(_ name: String) {
        guard let gateway = gateways[name] else { return }
        gateways[name]?.availability = .created
        for (group, state) in gateway.states {
            if state == .returns { cancelReturn(from: name, group) }
            if state == .awaitsBlocklist { stopTimer(of: name, group) }
            set(.standby, of: name, group)
        }
        notifyGateways()
    }

    private mutating func cancelReturn(from name: String, _ group: UInt32) {
        stopTimer(of: name, group)
        if let owner = gateway(.awaitsReturn, group) { set(.standby, of: owner, group) }
    }

    /// Chooses a gateway to take over an ANA group (`find_failover_candidate`).
    private mutating func moveGroup(_ group: UInt32, from name: String) {
        guard allowsFailover, let old = gateways[name] else { return }
        guard gateway(.awaitsBlocklist, group) == nil else { return set(.standby, of: name, group) }
        // While the gateways of the same location are only busy, the group waits for `tidyUp` to retry.
        let location = old.administration.location
        let hasLocalGateway =
            !disasters.contains(location)
            && gateways.contains { other, gateway in
                other != name && gateway.availability == .available
                    && gateway.administration.location == location
            }
        let next = leastBusy(except: name) { !hasLocalGateway || $0.administration.location == location }
        set(.standby, of: name, group)
        guard let next else { return }
        notifyGateways()
        guard old.availability != .created, let epoch = blocklistClients(of: name) else {
            return set(.active, of: next, group)
        }
        set(.awaitsBlocklist, of: next, group)
        gateways[next]?.blocklistings[group] = NVMeofGateway.Blocklisting(osdEpoch: epoch)
        startTimer(of: next, group, seconds: Self.blocklistTimeout)
    }

    /// The available gateway with the fewest ANA groups, the first by name among several. Gateways whose groups are
    /// moving are skipped.
    private func leastBusy(except name: String, _ isWanted: (NVMeofGateway) -> Bool) -> String? {
        let candidates = gateways.filter { other, gateway in
            other != name && gateway.availability == .available && isWanted(gateway)
                && !disasters.contains(gateway.administration.location)
                && gateway.isSettled
        }
        return candidates.min { $0.value.activeCount < $1.value.activeCount }?.key
    }

    /// Blocklists all clients of a gateway: it may still run, and must not write any more.
    /// - Returns: the epoch of the OSD map with the entries; nil if the gateway has reported no clients.
    private mutating func blocklistClients(of name: String) -> UInt32? {
        // Its other groups have to wait for the same map.
        if let epoch = blocklisted[name] { return epoch }
        let nonces = (gateways[name]?.subsystems ?? []).flatMap(\.namespaces).map(\.nonce)
        let addresses = CephSet(nonces).compactMap { EntityAddress($0) }
        gateways[name]?.subsystems = []
        gateways[name]?.administration.subsystemChanges = NVMeofSubsystemChanges()
        guard !addresses.isEmpty else { return nil }
        let epoch = blocklist(addresses)
        blocklisted[name] = epoch
        return epoch
    }
}

// MARK: - Failback

extension NVMeofGroupChange {
    /// Handles a gateway that reports itself available.
    /// - Parameter osdEpoch: the epoch of the gateway's OSD map.
    mutating func gatewayIsAlive(_ name: String, osdEpoch: UInt32) {
        guard let gateway = gateways[name] else { return }
        guard gateway.availability == .available else {
            gateways[name]?.availability = .available
            return returnGroup(to: name)
        }
        for (group, state) in gateway.states where state == .awaitsBlocklist {
            guard gateway.blocklistings[group]?.osdEpoch ?? 0 <= osdEpoch else { continue }
            set(.active, of: name, group)
            stopTimer(of: name, group)
            notifyGateways()
        }
    }

    /// Gives a gateway its own ANA group back (`find_failback_gw`).
    private mutating func returnGroup(to name: String) {
        guard let owner = gateways[name], !delayedFailbacks.contains(name) else { return }
        let group = owner.groupID
        let location = owner.administration.location
        guard gateways.contains(where: { $0.value.states[group] ?? .standby != .standby }) else {
            guard !isLost(location) else { return }
            set(.active, of: name, group)
            return notifyGateways()
        }
        // If the group is failing over, that must finish first.
        guard let holder = gateway(.active, group), holder != name else { return }
        guard !isLost(location) || gateways[holder]?.administration.location == location else { return }
        beginReturn(of: group, from: holder, to: name)
    }

    private mutating func beginReturn(of group: UInt32, from holder: String, to name: String) {
        set(.returns, of: holder, group)
        set(.awaitsReturn, of: name, group)
        startTimer(of: holder, group, seconds: Self.failbackTimeout)
        notifyGateways()
    }

    /// Completes a failback when its timer expires, unless one of the two gateways still lacks the current map
    /// (`fsm_handle_to_expired`).
    private mutating func finishReturn(from holder: String, _ group: UInt32) {
        let owner = gateway(.awaitsReturn, group)
        let isThere = owner.flatMap { gateways[$0] }?.availability == .available
        if let owner, isThere {
            guard gateways[holder]?.isUpToDate == true, gateways[owner]?.isUpToDate == true else { return }
        }
        stopTimer(of: holder, group)
        set(.standby, of: holder, group)
        if let owner { set(isThere ? .active : .standby, of: owner, group) }
        notifyGateways()
    }

    /// Looks for ANA groups that no gateway serves, and for gateways whose own group is served by another
    /// (`handle_abandoned_ana_groups`).
    mutating func tidyUp() {
        for (name, gateway) in gateways {
            let isServed = gateways.contains {
                $0.value.availability == .available && $0.value.states[gateway.groupID] == .active
            }
            if gateway.availability != .available || isLost(gateway.administration.location) {
                if !isServed { moveGroup(gateway.groupID, from: name) }
            } else if gateway.states[gateway.groupID] == .standby {
                returnGroup(to: name)
            }
        }
        let locations = CephSet(gateways.values.map(\.administration.location))
        for location in locations where disasters[location] ?? relocatesToAnyLocation {
            relocate(to: location)
        }
    }

    /// Moves ANA groups back to their location, including groups whose own gateways are still down
    /// (`check_relocate_ana_groups`).
    private mutating func relocate(to location: String) {
        let members = gateways.filter { $0.value.administration.location == location }
        let present = members.filter { $0.value.availability == .available }
        let served = present.reduce(0) { $0 + $1.value.states.count { $0.value == .active } }
        if disasters.contains(location), served == members.count {
            disasters.removeValue(forKey: location)
            return notifyGateways()
        }
        for (_, gateway) in members where gateway.availability != .available {
            guard let holder = self.gateway(.active, gateway.groupID),
                gateways[holder]?.administration.location != location,
                let next = leastBusyForReturn(in: location)
            else { continue }
            beginReturn(of: gateway.groupID, from: holder, to: next)
        }
    }

    private func leastBusyForReturn(in location: String) -> String? {
        let present = gateways.filter {
            $0.value.administration.location == location && $0.value.availability == .available
        }
        // Move one ANA group at a time, so that each gateway's count is accurate.
        guard present.values.allSatisfy(\.isSettled) else { return nil }
        return present.min { $0.value.activeCount < $1.value.activeCount }?.key
    }
}

extension NVMeofGateway {
    /// The number of ANA groups that the gateway serves.
    fileprivate var activeCount: Int { states.count { $0.value == .active } }
    /// Whether none of the gateway's ANA groups is moving.
    fileprivate var isSettled: Bool { states.values.allSatisfy { $0 == .active || $0 == .standby } }
}
