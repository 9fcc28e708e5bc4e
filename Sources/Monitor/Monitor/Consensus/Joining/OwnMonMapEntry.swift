import CephEncoding
import CephMessages
import CephTypes

/// This monitor's entry in the monmap: its rank, name and addresses.
final class OwnMonMapEntry: MonitorComponent {
    unowned let monitor: Monitor
    /// The addresses at which this monitor listens. An empty vector disables the comparison with the monmap.
    var listeningAddresses = EntityAddressVector()
    /// Whether the monmap has new addresses for this monitor at which it does not listen yet.
    private var mustMove = false

    init(monitor: Monitor) { self.monitor = monitor }

    /// This monitor's name in the monmap: its own name, or the placeholder at its address. A cluster's first
    /// monmap may have been committed with placeholder names.
    var memberName: String? {
        monmap.contains(monitor.name) ? monitor.name : placeholder(at: listeningAddresses)
    }

    var rankInMonMap: Int { memberName.flatMap(monmap.rank(of:)) ?? -1 }

    /// The monmap's name for a peer.
    func memberName(of peer: String, at addresses: EntityAddressVector) -> String? {
        monmap.contains(peer) ? peer : placeholder(at: addresses)
    }

    func placeholder(at addresses: EntityAddressVector) -> String? {
        addresses.addresses.lazy.compactMap(monmap.name(of:)).first(where: MonMap.isPlaceholder)
    }

    /// The message for a monitor that was removed from the monmap; nil if it is a member, has never
    /// joined, or may ask to rejoin.
    var removalReason: String? {
        guard monitor.hasEverJoined, memberName == nil, !monitor.tunables.forceQuorumJoin else { return nil }
        let reason = "mon.\(monitor.name) is not in the monmap and has been in a quorum before; "
        if let other = listeningAddresses.addresses.lazy.compactMap(monmap.name(of:)).first {
            return reason
                + "mon.\(other) has its address in the monmap; if the monitor was renamed, start it under that name"
        }
        return reason
            + "it must have been removed (mon_force_quorum_join = true lets it ask to be added again)"
    }

    /// Updates this monitor's rank from the monmap. Returns false if the cluster has removed this monitor.
    func updateRank() -> Bool {
        InitialMembers(monitor: monitor).sortRanks()
        moveIfDue()
        let newRank = rankInMonMap
        if newRank < 0, monitor.rank >= 0 || monitor.hasEverJoined {
            environment.log(0, .mon, "this monitor is no longer in the monmap")
            if let removalReason {
                monitor.end(asRemoved: removalReason)
                return false
            }
        }
        if newRank != monitor.rank {
            environment.log(0, .mon, "my rank is now \(newRank) (was \(monitor.rank))")
            monitor.rank = newRank
            environment.rankChanged(to: monitor.rank)
        }
        _ = monitor.elector.tracker.rankChanged(to: Int32(clamping: newRank))
        return true
    }

    // MARK: Addresses

    /// Detects whether `map`, which is about to replace the monmap, changes this monitor's addresses
    /// (`mon set-addrs`).
    func noteMove(to map: MonMap) {
        guard !listeningAddresses.addresses.isEmpty,
            monmap.monitors[monitor.name]?.publicAddresses == listeningAddresses,
            let new = map.monitors[monitor.name]?.publicAddresses
        else { return }
        if new != listeningAddresses { mustMove = true }
    }

    private func moveIfDue() {
        guard mustMove else { return }
        mustMove = false
        guard let new = monmap.monitors[monitor.name]?.publicAddresses, new != listeningAddresses,
            !new.front.socket.isBlank
        else { return }
        environment.log(
            0, .mon, "the monmap has changed this monitor's addresses from \(listeningAddresses) to \(new)")
        monitor.formerAddressKeeper.keep(listeningAddresses, insteadOf: new)
        listeningAddresses = new
        environment.move(to: new)
    }

    // MARK: Join requests

    /// Sends the leader this monitor's name, addresses and CRUSH location if they differ from the monmap.
    func requestUpdateIfOutdated() {
        guard !listeningAddresses.addresses.isEmpty, let memberName, let info = monmap.monitors[memberName]
        else { return }
        let hasNewLocation =
            monitor.requestedLocation.isDue && info.crushLocation != monitor.requestedLocation.location
        guard memberName != monitor.name || info.publicAddresses != listeningAddresses || hasNewLocation
        else {
            return
        }
        environment.log(
            0, .mon,
            "the monmap lists this monitor as mon.\(memberName) at \(info.publicAddresses); requesting an update of its name, addresses and CRUSH location"
        )
        requestJoin(from: monitor.leader, forcingLocation: hasNewLocation)
    }

    /// Asks the leader to add this monitor to the monmap, or to update its entry.
    func requestJoin(from leader: Int, forcingLocation: Bool) {
        let join = MMonJoin(
            fsid: monmap.fsid, name: monitor.name, addresses: listeningAddresses,
            crushLocation: monitor.requestedLocation.location, forceLocation: forcingLocation)
        monitor.send(join, toRank: leader)
    }
}
