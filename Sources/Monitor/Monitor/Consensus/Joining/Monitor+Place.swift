import CephEncoding
import CephMessages
import CephTypes

/// This monitor's entry in the monmap: its rank, name and addresses.
extension Monitor {
    /// This monitor's name in the monmap: its own name, or the placeholder at its address. A cluster's first
    /// monmap may have been committed with placeholder names.
    var memberName: String? { monmap.contains(name) ? name : placeholder(at: listeningAddresses) }

    var ownRank: Int { memberName.flatMap(monmap.rank(of:)) ?? -1 }

    /// The monmap's name for a peer.
    func memberName(of peer: String, at addresses: EntityAddressVector) -> String? {
        monmap.contains(peer) ? peer : placeholder(at: addresses)
    }

    private func placeholder(at addresses: EntityAddressVector) -> String? {
        addresses.addresses.lazy.compactMap(monmap.name(of:)).first(where: MonMap.isPlaceholder)
    }

    /// The explanation that this monitor was removed from the monmap; nil if it is a member, has never
    /// joined, or may ask to rejoin.
    public var removal: String? {
        guard hasEverJoined, memberName == nil, !tunables.forceQuorumJoin else { return nil }
        let reason = "mon.\(name) is not in the monmap and has been in a quorum before; "
        if let other = listeningAddresses.addresses.lazy.compactMap(monmap.name(of:)).first {
            return reason
                + "mon.\(other) has its address there: start it under that name, if it only was renamed"
        }
        return reason
            + "it must have been removed (mon_force_quorum_join = true lets it ask to be added again)"
    }

    /// Updates this monitor's rank from the monmap. Returns false if the cluster has removed this monitor.
    func takesItsRank() -> Bool {
        orderNewMembers()
        followItsAddresses()
        let newRank = ownRank
        if newRank < 0, rank >= 0 || hasEverJoined {
            environment.log(0, .mon, "I am not in the monmap any more")
            if let removal {
                end(asRemoved: removal)
                return false
            }
        }
        if newRank != rank {
            environment.log(0, .mon, "my rank is now \(newRank) (was \(rank))")
            rank = newRank
            environment.rankChanged(to: rank)
            elector.ranksChanged(removed: monmap.removedRanks)
        }
        return true
    }

    /// Members of a new cluster may have learned of each other in any order, and must agree on their ranks.
    private func orderNewMembers() {
        guard monmap.epoch == 0 else { return }
        var map = monmap
        map.calculateLegacyRanks()
        if map.ranks != monmap.ranks { replaceMap(map) }
    }

    // MARK: Addresses

    /// Detects whether `map`, which is about to replace the monmap, changes this monitor's addresses
    /// (`mon set-addrs`).
    func noteMove(to map: MonMap) {
        guard !listeningAddresses.addresses.isEmpty,
            monmap.monitors[name]?.publicAddresses == listeningAddresses,
            let new = map.monitors[name]?.publicAddresses
        else { return }
        if new != listeningAddresses { formerAddresses.hasSuccessor = true }
    }

    private func followItsAddresses() {
        guard formerAddresses.hasSuccessor else { return }
        formerAddresses.hasSuccessor = false
        guard let new = monmap.monitors[name]?.publicAddresses, new != listeningAddresses,
            !new.front.socket.isBlank
        else { return }
        environment.log(0, .mon, "the monmap has me at \(new) now; I was at \(listeningAddresses)")
        keepAddresses(listeningAddresses, insteadOf: new)
        listeningAddresses = new
        environment.move(to: new)
    }

    // MARK: The initial monmap

    /// Restricts a new cluster's monmap to `mon_initial_members`. The other monitors in the initial monmap
    /// may join later, and are still probed for an existing quorum (`MonMap::set_initial_members`).
    func restrictNewMembers() {
        let members = options.string("mon_initial_members").split { " ,;=\t".contains($0) }.map(String.init)
        guard !hasEverJoined, monmap.epoch == 0, !members.isEmpty else { return }
        // If the monmap names other monitors but not this one, this monitor is joining an existing cluster.
        guard monmap.contains(name) || monmap.ranks.allSatisfy(MonMap.isPlaceholder) else { return }
        var map = monmap
        for other in map.ranks where !members.contains(other) {
            if let addresses = map.monitors[other]?.publicAddresses { extraProbePeers.insert(addresses) }
            map.remove(other)
        }
        map.removedRanks = []
        for (index, member) in members.enumerated() where !map.contains(member) {
            // The member's address arrives with its first message. Until then the nonce keeps blank addresses
            // distinct.
            let blank = EntityAddress(
                kind: .legacy, nonce: UInt32(clamping: index + 1), socket: .ipv4(0, 0, 0, 0, port: 0))
            let addresses = member == name ? listeningAddresses : EntityAddressVector([blank])
            map.add(MonInfo(name: member, publicAddresses: addresses))
        }
        map.calculateLegacyRanks()
        extraProbePeers.remove(listeningAddresses)
        environment.log(1, .mon, "mon_initial_members: the new cluster is to have \(map.summary)")
        replaceMap(map)
    }

    /// Replaces a placeholder name or address in the initial monmap with the real one from a probe or probe
    /// reply. Names are updated in every state, because the leader commits the monmap as it knows it.
    /// - Returns: whether the monitor bootstraps again because it has learned a new address.
    func learn(from message: MMonProbe, at addresses: EntityAddressVector) -> Bool {
        guard monmap.epoch == 0 else { return false }
        var map = monmap
        if let known = placeholder(at: addresses) {
            if map.rename(known, to: message.name) { replaceMap(map) }
            return false
        }
        guard state == .probing || state == .electing, !addresses.front.socket.isBlank,
            let info = map.monitors[message.name], info.publicAddresses.front.socket.isBlank
        else { return false }
        map.setAddresses(addresses, of: message.name)
        replaceMap(map)
        bootstrap()
        return true
    }
}
