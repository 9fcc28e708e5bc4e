import CephEncoding
import CephTypes

/// The result of probing another monitor.
public enum ProbeAnswer: Hashable, Sendable {
    /// The connection failed, with the system's error message.
    case unreachable(String)
    /// Authentication failed: the two monitors have different `mon.` keys.
    case refused
    case otherCluster(CephUUID)
    /// The peer requires a newer release than this monitor supports.
    case needs(CephRelease)
    /// The peer is also looking for a quorum.
    case waits
    case hasQuorum

    /// A description with advice, to be printed after `mon.b at 10.0.0.2:3300`.
    public var text: String {
        switch self {
        case .unreachable(let reason):
            "cannot be reached: \(reason). Does it run there, and is that its address?"
        case .refused:
            "has a different mon. key: give both monitors the same keyring in their data directories"
        case .otherCluster(let fsid): "belongs to another cluster, \(fsid): compare fsid and mon_host"
        case .needs(let release): "asks for monitors of \(release) or newer: upgrade this one"
        case .waits: "is there, and has no quorum either"
        case .hasQuorum: "is in a quorum"
        }
    }
}

/// Explains why a monitor has no quorum.
extension Monitor {
    /// Records the result of an attempt to reach another monitor.
    public func peerAnswered(_ answer: ProbeAnswer, at addresses: EntityAddressVector) {
        guard !isInQuorum, state != .shutdown else { return }
        probeAnswers[inFull(addresses)] = answer
    }

    /// Returns a member's full addresses from the monmap, or `addresses` unchanged for a non-member.
    private func inFull(_ addresses: EntityAddressVector) -> EntityAddressVector {
        rank(of: addresses).flatMap(monmap.info(ofRank:))?.publicAddresses ?? addresses
    }

    /// Records that authentication with a peer failed because the `mon.` keys differ.
    public func peerRefuses(_ addresses: EntityAddressVector) {
        if probeAnswers[inFull(addresses)] != .refused {
            environment.log(-1, .mon, "the monitor at \(addresses) \(ProbeAnswer.refused.text)")
        }
        peerAnswered(.refused, at: addresses)
        peerReset(addresses)
    }

    /// The result of probing `member`; nil if there is none yet, or if this monitor is in a quorum.
    public func answer(of member: String) -> ProbeAnswer? {
        monmap.monitors[member].flatMap { probeAnswers[$0.publicAddresses] }
    }

    /// An explanation for the operator of why there is no quorum; nil in a quorum.
    public var whyNoQuorum: String? {
        switch state {
        case .leader, .peon, .shutdown, .initializing: return nil
        case .synchronizing: return "It copies the store of another monitor, and joins the quorum then."
        case .probing, .electing: break
        }
        let others = monmap.ranks.filter { $0 != memberName }.map { name in
            let addresses = monmap.monitors[name]?.publicAddresses ?? EntityAddressVector()
            return "mon.\(name) at \(addresses) \(probeAnswers[addresses]?.text ?? "has not answered")"
        }
        let strangers = extraProbePeers.filter { rank(of: $0) == nil && $0 != listeningAddresses }
        let found = strangers.sorted { "\($0)" < "\($1)" }.compactMap { peer in
            probeAnswers[peer].map { "a monitor at \(peer) \($0.text)" }
        }
        let place =
            memberName == nil
            ? "it is not in the monmap, and asks a quorum to add it"
            : "that takes \(monmap.majority) of \(monmap.count) monitors"
        let peers = (others + found).map { "\($0)." }.joined(separator: " ")
        guard let rebuild else { return "No quorum: \(place). " + peers }
        return
            "The store is corrupt, and self-repair waits for a quorum of \(monmap.majority) other monitors. "
            + "\(peers) If they cannot form one: \(rebuild.advice)"
    }
}
