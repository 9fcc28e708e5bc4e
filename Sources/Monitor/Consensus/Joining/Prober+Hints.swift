import CephEncoding

/// Additional peers to probe while there is no quorum (`Monitor::_add_bootstrap_peer_hint`).
extension Prober {
    /// Adds a peer to probe.
    /// - Parameter text: an address; without a port, Ceph's default ports apply.
    /// - Returns: the reply for the operator; nil if the text is not an address.
    package func addHint(_ text: String) -> String? {
        guard let address = EntityAddress(text) else { return nil }
        guard address.socket.port == 0 else {
            var single = address
            if single.kind == .any {
                single = single.with(kind: single.socket.port == MonitorPort.legacy ? .legacy : .msgr2)
            }
            return addPeer([single])
        }
        return addPeer(address.atMonitorPorts.addresses)
    }

    /// Adds a peer to probe.
    /// - Parameter text: an address vector, such as `[v2:…,v1:…]`.
    package func addHint(vector text: String) -> String? {
        guard let addresses = EntityAddressVector(text) else { return nil }
        return addPeer(addresses.addresses)
    }

    private func addPeer(_ addresses: [EntityAddress]) -> String {
        guard !member.isInQuorum else { return "mon already active; ignoring bootstrap hint" }
        let vector = EntityAddressVector(addresses)
        addExtraPeer(vector)
        let all = extraPeers.map(\.description).sorted().joined(separator: ",")
        return "adding peer \(vector) to list: \(all)"
    }
}
