import CephCluster
import CephEncoding
import ConsensusTypes

/// The result of probing another monitor.
package enum ProbeResult: Hashable, Sendable {
    /// The connection failed, with the system's error message.
    case unreachable(String)
    /// Authentication failed: the two monitors have different `mon.` keys.
    case wrongKey
    case otherCluster(CephUUID)
    /// The peer has this cluster's fsid, but its cluster was founded separately.
    case secondCluster
    /// The peer requires a newer release than this monitor supports.
    case requiresRelease(CephRelease)
    /// The peer is also looking for a quorum.
    case noQuorum
    case inQuorum

    var fault: QuorumFault? {
        switch self {
        case .wrongKey: .wrongKey
        case .otherCluster: .otherCluster
        case .secondCluster: .secondCluster
        default: nil
        }
    }

    /// A description with advice, to be printed after `mon.b at 10.0.0.2:3300`.
    package var text: String {
        switch self {
        case .unreachable(let reason):
            "cannot be reached: \(reason). Check that it is running at that address"
        case .wrongKey: "\(QuorumFault.wrongKey.text): \(QuorumFault.wrongKey.advice)"
        case .otherCluster(let fsid):
            "\(QuorumFault.otherCluster.text), \(fsid): \(QuorumFault.otherCluster.advice)"
        case .secondCluster: "\(QuorumFault.secondCluster.text): \(QuorumFault.secondCluster.advice)"
        case .requiresRelease(let release): "requires release \(release) or newer: upgrade this monitor"
        case .noQuorum: "is running, and has no quorum either"
        case .inQuorum: "is in a quorum"
        }
    }
}

/// Explains why a monitor has no quorum.
extension Prober {
    /// The known reason why a running monitor, which may be this one, is out of the quorum.
    package func fault(of name: String) -> QuorumFault? {
        if name == member.name { return ownFault }
        guard let rank = monmap.rank(of: name), !member.quorum.contains(rank) else { return nil }
        if member.abstainingRanks.contains(rank) { return .diskSlow }
        return sync.serving.serves(member.addressesByRank[rank]) ? .syncing : faults[name]
    }

    private var ownFault: QuorumFault? {
        if member.isAwayForSlowDisk { return .diskSlow }
        if member.state == .synchronizing { return .syncing }
        if member.isRebuilding { return .storeCorrupt }
        return results.values.contains(.secondCluster) ? .secondCluster : nil
    }

    /// An explanation for the operator of why there is no quorum; nil in a quorum.
    package var whyNoQuorum: String? {
        if member.isAwayForSlowDisk {
            return
                "This monitor has left the quorum because its disk is slow, and returns when the disk has recovered."
        }
        switch member.state {
        case .leader, .peon, .shutdown, .initializing: return nil
        case .synchronizing:
            return
                "This monitor is syncing its store from another monitor, and will join the quorum afterwards."
        case .probing, .electing: break
        }
        let others = monmap.ranks.filter { $0 != ownEntry.memberName }.map { name in
            let addresses = monmap.monitors[name]?.publicAddresses ?? EntityAddressVector()
            return "mon.\(name) at \(addresses) \(results[addresses]?.text ?? "has not answered")"
        }
        let nonMembers = extraPeers.filter {
            member.rank(of: $0) == nil && $0 != ownEntry.listeningAddresses
        }
        let found = nonMembers.sorted { "\($0)" < "\($1)" }.compactMap { peer in
            results[peer].map { "a monitor at \(peer) \($0.text)" }
        }
        let peers = (others + found).map { "\($0)." }.joined(separator: " ")
        guard let rebuild = member.rebuild else { return "No quorum: \(requirement). " + peers }
        return
            "The store is corrupt, and self-repair waits for a quorum of \(monmap.majority) other monitors. "
            + "\(peers) If they cannot form one: \(rebuild.advice)"
    }

    private var requirement: String {
        if ownEntry.memberName == nil {
            return "this monitor is not in the monmap, and needs a quorum to add it"
        }
        if waitsForStore { return "this monitor has no store, and waits for a peer that has one" }
        guard waitsForFounders else { return "\(monmap.majority) of \(monmap.count) monitors are required" }
        return
            "this monitor is empty, and waits for a peer with a store, or for all \(monmap.count) monitors to found a cluster"
    }
}
