import CephEncoding
import CephMessages
import CephTypes

/// Detects dead monitors from their connections, sooner than timeouts would.
///
/// A broken connection alone proves nothing. But if a new connection is refused, no process is listening: the
/// peer is dead and can no longer use its lease. A firewall that rejects connections to a running monitor
/// breaks this assumption; `mon_fast_failover = false` turns the detection off. Dropped packets and hung
/// processes are detected only by their silence (`Paxos+Silence.swift`).
extension Monitor {
    /// Handles a broken connection to or from another monitor.
    public func peerReset(_ addresses: EntityAddressVector) {
        guard state != .shutdown, tunables.fastFailover else { return }
        turn {
            guard let peer = rank(of: addresses), peer != rank else { return }
            suspects.insert(peer)
            if isInQuorum, peer == leader || (isLeader && quorum.contains(peer)) {
                confirmDeath(of: peer, addresses)
            } else if state == .electing {
                elector.considerAbsentees()
            } else if sync.isCopying(from: addresses) {
                confirmEnd(ofProvider: addresses)
            }
        }
    }

    /// Checks whether the provider of a store sync is dead, and if so restarts the sync with another monitor.
    private func confirmEnd(ofProvider addresses: EntityAddressVector) {
        environment.probe(addresses) { [self] result in
            turn {
                guard result == .refused, sync.isCopying(from: addresses) else { return }
                environment.log(0, .mon, "the provider is dead, sync starts over")
                bootstrap()
            }
        }
    }

    /// Calls an election because members of the quorum have been silent for a whole short lease.
    func electWithout(_ silent: [Int]) {
        if isLeader { paxos.counters.leaseAckTimeouts += 1 } else { paxos.counters.leaseTimeouts += 1 }
        environment.log(
            0, .mon, "no word from rank \(silent.commaSeparated) for a lease, calling new election")
        suspects.formUnion(silent)
        shortLease.miss(silent, at: environment.monotonicTime)
        startElection()
    }

    private func confirmDeath(of peer: Int, _ addresses: EntityAddressVector) {
        let asked = electionEpoch
        environment.probe(addresses) { [self] result in
            turn {
                guard isInQuorum, electionEpoch == asked else { return }
                switch result {
                case .connected: suspects.remove(peer)
                case .unknown: break
                case .refused:
                    environment.log(0, .mon, "rank \(peer) is dead, calling new election")
                    startElection()
                }
            }
        }
    }

    /// The rank of the monitor with these addresses. A msgr v1 connection reveals only the v1 address.
    func rank(of addresses: EntityAddressVector) -> Int? {
        let legacy = addresses.addresses.count == 1 ? addresses.legacy : nil
        return monmap.ranks.firstIndex { name in
            guard let known = monmap.monitors[name]?.publicAddresses else { return false }
            return known == addresses || legacy != nil && known.legacy == legacy
        }
    }
}
