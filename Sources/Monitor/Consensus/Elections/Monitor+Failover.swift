import CephEncoding
import CephMessages
import CephTypes

/// Finds dead monitors by their connections, sooner than timers would.
///
/// A broken connection alone proves nothing. But if connecting again is refused, no process listens there:
/// the peer is dead, and with it the lease that it held. (A firewall that refuses connections to a living monitor
/// would break this: `mon_fast_failover = false` turns it off.) Where packets just vanish, or the process stands
/// still, only its silence tells (`Paxos+Silence.swift`).
extension Monitor {
    /// The connection to or from another monitor broke.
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

    /// Looks whether a store's provider is dead. If so, the copy begins again with another one.
    private func confirmEnd(ofProvider addresses: EntityAddressVector) {
        environment.probe(addresses) { [self] result in
            turn {
                guard result == .refused, sync.isCopying(from: addresses) else { return }
                environment.log(0, .mon, "the provider is dead, sync starts over")
                bootstrap()
            }
        }
    }

    /// Elects again because members of the quorum have said nothing for a short lease.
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

    /// The rank of the monitor with these addresses. A connection of msgr v1 tells only the address of v1.
    func rank(of addresses: EntityAddressVector) -> Int? {
        let legacy = addresses.addresses.count == 1 ? addresses.legacy : nil
        return monmap.ranks.firstIndex { name in
            guard let known = monmap.monitors[name]?.publicAddresses else { return false }
            return known == addresses || legacy != nil && known.legacy == legacy
        }
    }
}
