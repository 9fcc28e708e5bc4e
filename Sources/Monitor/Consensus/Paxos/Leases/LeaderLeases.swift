import CephEncoding

/// The leader's record of the leases and values that its peons have acknowledged. Times are monotonic.
struct LeaderLeases {
    private struct Peon {
        /// When the leader sent the newest message that the peon has acknowledged.
        var acknowledged: Duration
        var unacknowledged: [(expires: UTime, sent: Duration)] = []
        var lastStamp: UTime?
        var hasRepliedSinceRenewal = true
    }

    private var peons: [Int: Peon]

    init(peons: [Int] = [], at now: Duration = .zero) {
        self.peons = Dictionary(uniqueKeysWithValues: peons.map { ($0, Peon(acknowledged: now)) })
    }

    /// The time from which the promises of all peons run.
    var acknowledged: Duration { peons.values.lazy.map(\.acknowledged).min() ?? .zero }

    var haveAllReplied: Bool { peons.values.allSatisfy(\.hasRepliedSinceRenewal) }

    mutating func noteRenewal(expiring expires: UTime, at now: Duration) {
        for rank in peons.keys {
            peons[rank]?.unacknowledged.append((expires, now))
            peons[rank]?.hasRepliedSinceRenewal = false
        }
    }

    /// - Parameter stamp: the expiry of the lease. ceph-mon sends its clock instead, but acknowledges each lease in order.
    mutating func noteAcknowledgement(from rank: Int, stamp: UTime) {
        guard var peon = peons[rank], !peon.unacknowledged.isEmpty else { return }
        let named = peon.unacknowledged.firstIndex { $0.expires == stamp }
        guard let index = named ?? (stamp != peon.lastStamp || stamp.isZero ? 0 : nil) else { return }
        peon.acknowledged = max(peon.acknowledged, peon.unacknowledged[index].sent)
        peon.unacknowledged.removeFirst(index + 1)
        (peon.lastStamp, peon.hasRepliedSinceRenewal) = (stamp, true)
        peons[rank] = peon
    }

    /// Records that all peons have accepted a value, after they have handled all earlier leases.
    mutating func noteAcceptance(ofValueSent sent: Duration) {
        for index in peons.values.indices { peons.values[index] = Peon(acknowledged: sent) }
    }
}
