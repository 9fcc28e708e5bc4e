import CephEncoding
import CephTypes

/// What a monitor that this one looks for has answered.
public enum ProbeAnswer: Hashable, Sendable {
    /// No connection: why, in the system's words.
    case unreachable(String)
    /// It does not take this monitor's key, or has another itself.
    case refused
    case otherCluster(CephUUID)
    /// It is at a release for which this monitor is too old.
    case needs(CephRelease)
    /// It looks for a quorum as well.
    case waits
    case hasQuorum

    /// After `mon.b at 10.0.0.2:3300`, with what to do about it.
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

/// Why a monitor has no quorum.
extension Monitor {
    /// Notes what became of an attempt to reach another monitor.
    public func peerAnswered(_ answer: ProbeAnswer, at addresses: EntityAddressVector) {
        guard !isInQuorum, state != .shutdown else { return }
        probeAnswers[inFull(addresses)] = answer
    }

    /// A member's addresses as the monmap has them; a stranger's as they are.
    private func inFull(_ addresses: EntityAddressVector) -> EntityAddressVector {
        rank(of: addresses).flatMap(monmap.info(ofRank:))?.publicAddresses ?? addresses
    }

    /// A monitor does not take this one's key, or has not the same itself.
    public func peerRefuses(_ addresses: EntityAddressVector) {
        if probeAnswers[inFull(addresses)] != .refused {
            environment.log(-1, .mon, "the monitor at \(addresses) \(ProbeAnswer.refused.text)")
        }
        peerAnswered(.refused, at: addresses)
        peerReset(addresses)
    }

    /// What a monitor answered to this one, which looks for a quorum; nil if it has said nothing, or there is a quorum.
    public func answer(of member: String) -> ProbeAnswer? {
        monmap.monitors[member].flatMap { probeAnswers[$0.publicAddresses] }
    }

    /// A sentence or two for the operator; nil in a quorum.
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
