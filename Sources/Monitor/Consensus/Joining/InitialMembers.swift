import CephCluster
import CephEncoding
import CephMessages
import ConsensusTypes

/// Edits a new cluster's monmap (epoch 0) until the first quorum commits it.
struct InitialMembers: MemberComponent {
    let member: QuorumMember

    /// Sorts the ranks by address, because the members may have learned of each other in any order.
    func sortRanks() {
        guard monmap.epoch == 0 else { return }
        var map = monmap
        map.calculateLegacyRanks()
        if map.ranks != monmap.ranks { member.replaceMap(map) }
    }

    /// Restricts a new cluster's monmap to `mon_initial_members`. The other monitors in the initial monmap
    /// may join later, and are still probed for an existing quorum (`MonMap::set_initial_members`).
    func restrictToConfigured() {
        let configured = member.tunables.options.string(.mon_initial_members)
        let members = configured.split { " ,;=\t".contains($0) }.map(String.init)
        guard !member.hasEverJoined, monmap.epoch == 0, !members.isEmpty else { return }
        // If the monmap names other monitors but not this one, this monitor is joining an existing cluster.
        guard monmap.contains(member.name) || monmap.ranks.allSatisfy(MonMap.isPlaceholder) else { return }
        let ownAddresses = member.ownEntry.listeningAddresses
        var map = monmap
        for other in map.ranks where !members.contains(other) {
            if let addresses = map.monitors[other]?.publicAddresses { member.prober.addExtraPeer(addresses) }
            map.remove(other)
        }
        map.removedRanks = []
        for (index, name) in members.enumerated() where !map.contains(name) {
            // The member's address arrives with its first message. Until then the nonce keeps blank addresses
            // distinct.
            let blank = EntityAddress(
                kind: .legacy, nonce: UInt32(clamping: index + 1), socket: .ipv4(0, 0, 0, 0, port: 0))
            let addresses = name == member.name ? ownAddresses : EntityAddressVector([blank])
            map.add(MonInfo(name: name, publicAddresses: addresses))
        }
        map.calculateLegacyRanks()
        member.prober.removeExtraPeer(ownAddresses)
        environment.log(1, .mon, "mon_initial_members: the initial monmap is \(map.summary)")
        member.replaceMap(map)
    }

    /// Becomes a new member of the rebuilt store that this monitor is about to copy, with the release, the features and the
    /// ciphers of that store's first monmap. The monitor may lead the first quorum, and must not commit its own then.
    func adoptSettings(of reply: MMonProbe) {
        // A rebuilt log begins far from version 1.
        guard !reply.hasEverJoined, reply.paxosFirstVersion > 2,
            let provided = try? CephDecoder.decode(MonMap.self, from: reply.monMap)
        else { return }
        // Ceph's `rebuild --monmap` keeps the epoch of the file, but its log is only one version.
        guard provided.epoch == 0 || reply.paxosFirstVersion == reply.paxosLastVersion else { return }
        var map = monmap
        map.epoch = 0
        map.minMonRelease = provided.minMonRelease
        map.persistentFeatures = provided.persistentFeatures
        map.ciphers = provided.ciphers
        member.beginAgain(with: map)
    }

    /// Replaces a placeholder name or address in the initial monmap with the real one from a probe or probe
    /// reply. Names are updated in every state, because the leader commits the monmap as it knows it.
    /// - Returns: whether the monitor bootstraps again because it has learned a new address.
    @discardableResult
    func learn(from message: MMonProbe, at addresses: EntityAddressVector) -> Bool {
        guard monmap.epoch == 0 else { return false }
        var map = monmap
        if let known = member.ownEntry.placeholder(at: addresses) {
            if map.rename(known, to: message.name) { member.replaceMap(map) }
            return false
        }
        guard member.state == .probing || member.state == .electing, !addresses.front.socket.isBlank,
            let info = map.monitors[message.name], info.publicAddresses.front.socket.isBlank
        else { return false }
        map.setAddresses(addresses, of: message.name)
        member.replaceMap(map)
        member.bootstrap()
        return true
    }
}
