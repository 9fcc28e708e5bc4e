import CephEncoding

/// The leader's record of the leases and values that its peons have acknowledged. Times are monotonic.
struct LeaderLeases {
    private struct Peon {
        /// When the leader sent the newest message that the peon has acknowledged.
        var acknowledgedUpTo: Duration
        /// The leases that the peon has yet to acknowledge, oldest first.
        var unacknowledged: [(expires: UTime, sent: Duration)] = []
        /// The stamp of the peon's latest acknowledgement.
        var lastStamp: UTime?
        var hasRepliedSinceRenewal = true

        /// The position in `unacknowledged` of the lease that an acknowledgement refers to; nil for a duplicate.
        func indexOfLease(acknowledgedWith stamp: UTime) -> Int? {
            // swift-ceph-mon echoes the lease's expiry.
            if let index = unacknowledged.firstIndex(where: { $0.expires == stamp }) { return index }
            // ceph-mon does not, but acknowledges each lease in order.
            let isDuplicate = stamp == lastStamp && !stamp.isZero
            return isDuplicate ? nil : unacknowledged.indices.first
        }
    }

    private var peons: [Int: Peon] = [:]

    init(peons ranks: [Int] = [], at now: Duration = .zero) {
        for rank in ranks { peons[rank] = Peon(acknowledgedUpTo: now) }
    }

    /// The latest time up to which every peon has acknowledged the leader's messages. Their lease promises run from then.
    var acknowledgedUpTo: Duration { peons.values.lazy.map(\.acknowledgedUpTo).min() ?? .zero }

    var haveAllReplied: Bool { peons.values.allSatisfy(\.hasRepliedSinceRenewal) }

    mutating func noteRenewal(expiring expires: UTime, at now: Duration) {
        for rank in peons.keys {
            peons[rank]?.unacknowledged.append((expires, now))
            peons[rank]?.hasRepliedSinceRenewal = false
        }
    }

    /// Records that a peon has acknowledged a lease, and thereby all earlier ones.
    /// - Parameter stamp: the expiry of the lease. ceph-mon sends its clock instead.
    mutating func noteAcknowledgement(from rank: Int, stamp: UTime) {
        guard var peon = peons[rank], let index = peon.indexOfLease(acknowledgedWith: stamp) else { return }
        peon.acknowledgedUpTo = max(peon.acknowledgedUpTo, peon.unacknowledged[index].sent)
        peon.unacknowledged.removeFirst(index + 1)
        peon.lastStamp = stamp
        peon.hasRepliedSinceRenewal = true
        peons[rank] = peon
    }

    /// Records that all peons have accepted a value.
    mutating func noteAcceptance(ofValueSent sent: Duration) {
        // A peon handles messages in order, so it has handled all earlier leases too. Its record therefore starts afresh.
        for index in peons.values.indices { peons.values[index] = Peon(acknowledgedUpTo: sent) }
    }
}
