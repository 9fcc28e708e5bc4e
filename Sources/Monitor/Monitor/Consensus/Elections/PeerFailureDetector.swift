import CephEncoding
import CephMessages
import CephTypes

/// Detects dead monitors from their connections, sooner than timeouts would.
///
/// A broken connection alone proves nothing. But if a new connection is refused, no process is listening: the
/// peer is dead and can no longer use its lease. A firewall that rejects connections to a running monitor
/// breaks this assumption; `mon_fast_failover = false` turns the detection off. Dropped packets and hung
/// processes are detected only by their silence (`Paxos+Heartbeats.swift`).
final class PeerFailureDetector: MonitorComponent {
    unowned let monitor: Monitor
    /// The ranks whose connections broke, or that went silent, since the last quorum was formed.
    private(set) var suspects: Set<Int> = []

    init(monitor: Monitor) { self.monitor = monitor }

    func quorumFormed() { suspects = [] }

    /// Handles a broken connection to or from another monitor.
    func peerReset(_ addresses: EntityAddressVector) {
        guard monitor.state != .shutdown, monitor.tunables.fastFailover else { return }
        monitor.turn {
            guard let peer = monitor.rank(of: addresses), peer != monitor.rank else { return }
            suspects.insert(peer)
            if monitor.isInQuorum,
                peer == monitor.leader || (monitor.isLeader && monitor.quorum.contains(peer))
            {
                confirmDeath(of: peer, addresses)
            } else if monitor.state == .electing {
                monitor.elector.probeMissingVoters()
            } else if monitor.sync.isCopying(from: addresses) {
                confirmDeath(ofProvider: addresses)
            }
        }
    }

    /// Checks whether the provider of a store sync is dead, and if so restarts the sync with another monitor.
    private func confirmDeath(ofProvider addresses: EntityAddressVector) {
        environment.probe(addresses) { [self, monitor] result in
            monitor.turn {
                guard result == .refused, monitor.sync.isCopying(from: addresses) else { return }
                environment.log(0, .mon, "the sync provider is down; restarting the sync")
                monitor.bootstrap()
            }
        }
    }

    /// Calls an election because members of the quorum have been silent for a whole short lease.
    func electWithout(_ silent: [Int]) {
        environment.log(
            0, .mon, "no heartbeat from rank \(silent.commaSeparated) within the lease, calling new election")
        suspects.formUnion(silent)
        monitor.shortLease.miss(silent, at: environment.monotonicTime)
        monitor.startElection()
    }

    private func confirmDeath(of peer: Int, _ addresses: EntityAddressVector) {
        let probedEpoch = monitor.electionEpoch
        environment.probe(addresses) { [self, monitor] result in
            monitor.turn {
                guard monitor.isInQuorum, monitor.electionEpoch == probedEpoch else { return }
                switch result {
                case .connected: suspects.remove(peer)
                case .unknown: break
                case .refused:
                    environment.log(0, .mon, "rank \(peer) refuses connections, calling new election")
                    monitor.startElection()
                }
            }
        }
    }
}
