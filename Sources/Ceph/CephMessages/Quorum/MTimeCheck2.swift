import CephEncoding

/// One step of a clock skew check, in which the leader compares the peons' clocks with its own
/// (src/messages/MTimeCheck2.h).
package struct MTimeCheck2: TimeCheckMessage, Equatable {
    package static let type = MessageType.timeCheck2
    package static let access = MessageAccess.members

    package var op: TimeCheckOperation
    /// The election epoch.
    package var epoch: UInt64
    package var round: UInt64
    /// In a pong: the peon's clock.
    package var timestamp: UTime
    /// In a report: the clock skews in seconds, by rank.
    package var skews: CephMap<Int32, Double>
    /// In a report: the latencies in seconds, by rank.
    package var latencies: CephMap<Int32, Double>

    package init(
        op: TimeCheckOperation = .ping, epoch: UInt64 = 0, round: UInt64 = 0, timestamp: UTime = .zero,
        skews: CephMap<Int32, Double> = [:], latencies: CephMap<Int32, Double> = [:]
    ) {
        self.op = op
        self.epoch = epoch
        self.round = round
        self.timestamp = timestamp
        self.skews = skews
        self.latencies = latencies
    }
}
