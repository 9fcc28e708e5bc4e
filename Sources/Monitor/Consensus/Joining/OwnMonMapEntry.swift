import CephCluster
import CephEncoding
import CephMessages
import ConsensusTypes

/// This monitor's entry in the monmap: its rank, name and addresses.
package final class OwnMonMapEntry: MemberComponent {
    unowned let member: QuorumMember
    /// The addresses at which this monitor listens. An empty vector disables the comparison with the monmap.
    package var listeningAddresses = EntityAddressVector()
    /// Whether the monmap has new addresses for this monitor at which it does not listen yet.
    private var mustMove = false
    /// When a removed monitor stops waiting for the last remaining monitor to learn of the removal.
    private var handoverEnd: Duration?

    var isHandingOver: Bool { handoverEnd != nil }

    init(member: QuorumMember) { self.member = member }

    /// This monitor's name in the monmap: its own name, or the placeholder at its address. A cluster's first
    /// monmap may have been committed with placeholder names.
    var memberName: String? {
        monmap.contains(member.name) ? member.name : placeholder(at: listeningAddresses)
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
    package var removalReason: String? {
        guard member.hasEverJoined, memberName == nil, !member.tunables.forceQuorumJoin else { return nil }
        let reason = "mon.\(member.name) is not in the monmap and has been in a quorum before; "
        if let other = listeningAddresses.addresses.lazy.compactMap(monmap.name(of:)).first {
            return reason
                + "mon.\(other) has its address in the monmap; if the monitor was renamed, start it under that name"
        }
        return reason
            + "it must have been removed (mon_force_quorum_join = true lets it ask to be added again)"
    }

    /// Updates this monitor's rank from the monmap. Returns false if the cluster has removed this monitor.
    func updateRank() -> Bool {
        InitialMembers(member: member).sortRanks()
        moveIfDue()
        let newRank = rankInMonMap
        if newRank < 0, member.rank >= 0 || member.hasEverJoined {
            if !isHandingOver { environment.log(0, .mon, "this monitor is no longer in the monmap") }
            if let removalReason, !mustHandOver() {
                member.end(asRemoved: removalReason)
                return false
            }
        }
        // A new rank would close the connection that may still carry the commit.
        if isHandingOver { return true }
        member.adoptRank(newRank)
        return true
    }

    /// Whether this removed monitor must keep answering probes. If the last remaining monitor has missed the commit, it
    /// is no majority of its old monmap, and no other monitor can give it the new map.
    private func mustHandOver() -> Bool {
        guard monmap.count == 1, !member.isRebuilding else { return false }
        let end = handoverEnd ?? environment.monotonicTime + .seconds(60)
        handoverEnd = end
        return environment.monotonicTime < end
    }

    /// Ends the handover once the remaining monitor has a quorum of its own.
    func noteReply(_ reply: MMonProbe) {
        guard let removalReason, !reply.quorum.isEmpty,
            let map = try? CephDecoder.decode(MonMap.self, from: reply.monMap), map.epoch >= monmap.epoch
        else { return }
        member.end(asRemoved: removalReason)
    }

    // MARK: Addresses

    /// Detects whether `map`, which is about to replace the monmap, changes this monitor's addresses
    /// (`mon set-addrs`).
    func noteMove(to map: MonMap) {
        guard !listeningAddresses.addresses.isEmpty,
            monmap.monitors[member.name]?.publicAddresses == listeningAddresses,
            let new = map.monitors[member.name]?.publicAddresses
        else { return }
        if new != listeningAddresses { mustMove = true }
    }

    private func moveIfDue() {
        guard mustMove else { return }
        mustMove = false
        guard let new = monmap.monitors[member.name]?.publicAddresses, new != listeningAddresses,
            !new.front.socket.isBlank
        else { return }
        environment.log(
            0, .mon, "the monmap has changed this monitor's addresses from \(listeningAddresses) to \(new)")
        member.notify(.moving(from: listeningAddresses, to: new))
        listeningAddresses = new
        environment.move(to: new)
    }

    // MARK: Join requests

    /// Sends the leader this monitor's name, addresses and CRUSH location if they differ from the monmap.
    func requestUpdateIfOutdated() {
        guard !listeningAddresses.addresses.isEmpty, let memberName, let info = monmap.monitors[memberName]
        else { return }
        let hasNewLocation =
            member.requestedLocation.isDue && info.crushLocation != member.requestedLocation.location
        let isOutdated = memberName != member.name || info.publicAddresses != listeningAddresses
        guard isOutdated || hasNewLocation else { return }
        environment.log(
            0, .mon,
            "the monmap lists this monitor as mon.\(memberName) at \(info.publicAddresses); requesting an update of its name, addresses and CRUSH location"
        )
        requestJoin(from: member.leader, forcingLocation: hasNewLocation)
    }

    /// Asks the leader to add this monitor to the monmap, or to update its entry.
    func requestJoin(from leader: Int, forcingLocation: Bool) {
        let join = MMonJoin(
            fsid: monmap.fsid, name: member.name, addresses: listeningAddresses,
            crushLocation: member.requestedLocation.location, forceLocation: forcingLocation)
        member.send(join, toRank: leader)
    }
}
