import CephMessages
import CephTypes

/// A message by which monitors compare their disks.
///
/// It travels as a time check of election epoch 0. No quorum has that epoch, so ceph-mon and earlier versions
/// of swift-ceph-mon discard it.
struct DiskReport {
    enum Kind: Int32 {
        /// Asks how long a sync takes.
        case query = 1
        /// The reply to ``query``.
        case syncTime
        /// The sender has left the quorum because of its disk, and does not vote.
        case away
        /// The leader's reply to ``away``: the quorum works without that monitor.
        case covered
    }

    let kind: Kind
    /// How long a sync takes on the sender's disk.
    let time: Duration
    /// The sender's election epoch.
    let epoch: UInt32

    init(_ kind: Kind, time: Duration, epoch: UInt32) {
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
