/// How a quorum keeps reads current and detects failures. A quorum uses the lowest mode that one of its members offers.
package enum QuorumMode: UInt8, Comparable {
    /// Ceph's leases and timeouts, under a leader that grants no permits: ceph-mon, or an earlier swift-ceph-mon.
    case foreignLeader
    /// Ceph's leases and timeouts, because of such a peon.
    case leases
    /// Confirmed reads, with Ceph's timeouts.
    case confirmedReads
    /// Confirmed reads, with the timeouts of ``PeerWatch``.
    case heartbeats

    package var usesLeases: Bool { self <= .leases }

    package static func < (left: Self, right: Self) -> Bool { left.rawValue < right.rawValue }
}
