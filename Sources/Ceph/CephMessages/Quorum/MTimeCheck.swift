import CephEncoding

/// The predecessor of ``MTimeCheck2`` before Nautilus, with addresses instead of ranks
/// (src/messages/MTimeCheck.h).
package struct MTimeCheck: TimeCheckMessage, Equatable {
    package static let type = MessageType.timeCheck
    package static let access = MessageAccess.nobody

    package var op: TimeCheckOperation
    /// The election epoch.
    package var epoch: UInt64
    package var round: UInt64
    /// In a pong: the peon's clock.
    package var timestamp: UTime
    /// In a report: each monitor's clock skew in seconds.
    package var skews: CephMap<EntityInstance, Double>
    /// In a report: each monitor's latency in seconds.
    package var latencies: CephMap<EntityInstance, Double>

    package init(
        op: TimeCheckOperation = .ping, epoch: UInt64 = 0, round: UInt64 = 0, timestamp: UTime = .zero,
        skews: CephMap<EntityInstance, Double> = [:], latencies: CephMap<EntityInstance, Double> = [:]
    ) {
        self.op = op
        self.epoch = epoch
        self.round = round
        self.timestamp = timestamp
        self.skews = skews
        self.latencies = latencies
    }
}
