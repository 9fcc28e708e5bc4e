import CephMessages
import CephTypes

/// A message between swift-ceph-mon daemons that Ceph's protocol lacks.
///
/// It travels as a time check of election epoch 0. No quorum has that epoch, so ceph-mon discards it. Earlier
/// versions of swift-ceph-mon discard the kinds that they do not know.
struct PeerNotice {
    enum Kind: Int32 {
        /// Asks how long a sync takes.
        case query = 1
        /// The reply to ``query``.
        case syncTime
        /// The sender has left the quorum because of its disk, and does not vote.
        case away
        /// The leader's reply to ``away``: the quorum works without that monitor.
        case covered
        /// Asks the leader for a permit to leave because of a slow disk. The time is the sender's clock.
        case slowDiskRequest
        /// Asks the leader for a permit to replace a store. The time is the sender's clock.
        case repairRequest
        /// Grants the request whose time it repeats.
        case permit
        /// The sender has stopped serving, and holds no lease. The epoch is that of its last quorum.
        case resigned
        /// The sender's store sync cannot keep up with the commits.
        case catchingUp
        /// The sender will vote or propose as soon as its slow disk has synced the epoch.
        case slowVote
    }

    let kind: Kind
    /// How long a sync takes on the sender's disk, unless the kind says otherwise.
    let time: Duration
    /// The sender's election epoch.
    let epoch: UInt32

    init(_ kind: Kind, time: Duration = .zero, epoch: UInt32) {
        (self.kind, self.time, self.epoch) = (kind, time, epoch)
    }

    /// Returns nil for an ordinary time check.
    init?(_ message: MTimeCheck2) {
        guard message.epoch == 0, let (key, seconds) = message.latencies.first,
            let kind = Kind(rawValue: key),
            seconds >= 0
        else { return nil }
        self.init(kind, time: .seconds(min(seconds, 1e9)), epoch: UInt32(clamping: message.round))
    }

    var message: MTimeCheck2 {
        MTimeCheck2(op: .ping, epoch: 0, round: UInt64(epoch), latencies: [kind.rawValue: time.inSeconds])
    }
}
