import CephEncoding
import CephMessages
import CephTypes

/// Detects dead monitors from their connections, sooner than timeouts would.
///
/// A broken connection alone proves nothing. If a new connection is refused, the peer is probably dead,
/// which is reason enough for an election, but not for ignoring its lease. Dropped packets and hung
/// processes are detected only by their silence (`Paxos+Heartbeats.swift`).
final class PeerFailureDetector: MemberComponent {
    unowned let member: QuorumMember
    /// The ranks whose connections broke, or that went silent, since the last quorum was formed.
    private(set) var suspects: Set<Int> = []

    init(member: QuorumMember) { self.member = member }

    func quorumFormed() { suspects = [] }

    /// Handles a broken connection to or from another monitor.
    func peerReset(_ addresses: EntityAddressVector) {
        guard member.state != .shutdown, member.tunables.fastFailover else { return }
        member.turn {
            guard let peer = member.rank(of: addresses), peer != member.rank else { return }
            suspects.insert(peer)
            if member.isInQuorum,
                peer == member.leader || (member.isLeader && member.quorum.contains(peer))
            {
                confirmDeath(of: peer, addresses)
            } else if member.state == .electing {
                member.elector.probeMissingVoters()
            } else if member.sync.isCopying(from: addresses) {
                confirmDeath(ofProvider: addresses)
            }
        }
    }

    /// Checks whether the provider of a store sync is dead, and if so restarts the sync with another monitor.
    private func confirmDeath(ofProvider addresses: EntityAddressVector) {
        environment.probe(addresses) { [self, member] result in
            member.turn {
                guard result == .refused, member.sync.isCopying(from: addresses) else { return }
                environment.log(0, .mon, "the sync provider is down; restarting the sync")
                member.bootstrap()
            }
        }
    }

    /// Calls an election because members of the quorum have been silent for a whole short lease.
    func electWithout(_ silent: [Int]) {
        environment.log(
            0, .mon, "no heartbeat from rank \(silent.commaSeparated) within the lease, calling new election")
        suspects.formUnion(silent)
        member.shortLease.miss(silent, at: environment.monotonicTime)
        member.startElection()
    }

    private func confirmDeath(of peer: Int, _ addresses: EntityAddressVector) {
        let probedEpoch = member.electionEpoch
        environment.probe(addresses) { [self, member] result in
            member.turn {
                guard member.isInQuorum, member.electionEpoch == probedEpoch else { return }
                switch result {
                case .connected: suspects.remove(peer)
                case .unknown: break
                case .refused:
                    environment.log(0, .mon, "rank \(peer) refuses connections, calling new election")
                    member.startElection()
                }
            }
        }
    }
}
