import CephCluster
import CephCommands
import CephEncoding

/// Operator commands on the gateways of a group.
extension NVMeofGroupChange {
    /// `MAX_SUPPORTED_ANA_GROUPS`
    private static let mostGateways = 16

    /// Adds a gateway, with an ANA group of its own.
    /// - Returns: false if there is one of that name already.
    /// - Throws: `CommandError` if the group is full.
    mutating func create(_ name: String) throws -> Bool {
        if let old = gateways[name] {
            guard old.availability == .deleting else { return false }
            gateways[name]?.availability = .created
            gateways[name]?.hasStarted = true
            return true
        }
        // A gateway that is being deleted passes its ANA group and namespaces to the new gateway.
        if let (old, heir) = gateways.first(where: { $0.value.availability == .deleting }) {
            gateways.removeValue(forKey: old)
            timers.removeValue(forKey: old)
            var gateway = heir
            gateway.availability = .created
            gateway.hasStarted = true
            gateways[name] = gateway
            return true
        }
        guard gateways.count < Self.mostGateways else {
            throw CommandError(.invalid, "(22) Invalid argument")
        }
        let used = Set(gateways.values.map(\.groupID))
        let group = (0..<UInt32(Self.mostGateways)).first { !used.contains($0) } ?? 0
        var gateway = NVMeofGateway()
        gateway.groupID = group
        gateway.hasStarted = true
        gateways[name] = gateway
        for member in gateways.keys {
            for group in member == name ? used.union([group]) : [group] { add(group, to: member) }
        }
        return true
    }

    private mutating func add(_ group: UInt32, to name: String) {
        gateways[name]?.states[group] = .standby
        gateways[name]?.blocklistings[group] = NVMeofGateway.Blocklisting()
        timers[name, default: NVMeofTimers.Gateway()].timers[group] = NVMeofTimers.Timer()
    }

    /// Takes a gateway out of service. It stays in the map until its ANA group has been emptied by the other gateways.
    mutating func beginDeletion(of name: String) {
        gateways[name]?.availability = .deleting
        // No gateway is left to report namespaces.
        guard gateways.allSatisfy({ $0.value.availability == .deleting }) else { return }
        for name in gateways.keys { remove(name) }
    }

    /// Removes a gateway that is being deleted once its ANA group has no namespaces.
    /// - Returns: whether one was removed; one at a time.
    mutating func finishDeletion() -> Bool {
        let offered = gateways.first { $0.value.availability == .available && !$0.value.subsystems.isEmpty }
        guard let subsystems = offered?.value.subsystems else { return false }
        let used = Set(subsystems.flatMap(\.namespaces).map(\.groupID))
        let unused = gateways.first { _, gateway in
            gateway.availability == .deleting && !used.contains(gateway.groupID &+ 1)
        }
        guard let name = unused?.key else { return false }
        remove(name)
        return true
    }

    private mutating func remove(_ name: String) {
        guard let gateway = gateways.removeValue(forKey: name) else { return }
        timers.removeValue(forKey: name)
        for member in gateways.keys {
            gateways[member]?.states.removeValue(forKey: gateway.groupID)
            gateways[member]?.blocklistings.removeValue(forKey: gateway.groupID)
            timers[member]?.timers.removeValue(forKey: gateway.groupID)
        }
        forgetUnusedLocation(gateway.administration.location)
        notifyGateways()
    }

    private mutating func forgetUnusedLocation(_ location: String) {
        let isUsed = gateways.contains { $0.value.administration.location == location }
        if !isUsed { disasters.removeValue(forKey: location) }
    }

    mutating func setLocation(_ location: String, of name: String) throws {
        guard let old = gateways[name]?.administration.location else {
            throw CommandError(.invalid, "(22) Invalid argument")
        }
        guard old != location else { throw CommandError(.exists, "The location is already set") }
        gateways[name]?.administration.location = location
        forgetUnusedLocation(old)
    }

    /// Declares that a location is lost: its gateways get no ANA groups until an operator clears that state.
    mutating func declareLost(_ location: String) throws {
        guard !disasters.contains(location) else { throw Self.isUnderWay }
        let members = gateways.filter { $0.value.administration.location == location }
        guard !members.isEmpty, members.allSatisfy({ $0.value.availability != .available }) else {
            throw Self.isImpossible
        }
        disasters[location] = false
    }

    /// Lets the ANA groups of a lost location fail back.
    mutating func declareFound(_ location: String) throws {
        guard let isReturning = disasters[location] else { throw Self.isImpossible }
        guard !isReturning else { throw Self.isUnderWay }
        let hasWork = gateways.contains { _, gateway in
            gateway.administration.location == location && gateway.availability == .available
                && gateway.states[gateway.groupID] == .standby
        }
        disasters[location] = hasWork ? true : nil
    }

    private static let isUnderWay = CommandError(
        .exists, "command already set please wait until completed")
    private static let isImpossible = CommandError(.invalid, "command cannot be executed")
}
