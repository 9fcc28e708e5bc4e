import CephEncoding

/// The predecessor of ``MTimeCheck2`` before Nautilus, with addresses instead of ranks
/// (src/messages/MTimeCheck.h).
public struct MTimeCheck: TimeCheckMessage, Equatable {
    public static let type = MessageType.timeCheck
    public static let access = MessageAccess.nobody

    public var op: TimeCheckOperation
    /// The election epoch.
    public var epoch: UInt64
    public var round: UInt64
    /// In a pong: the peon's clock.
    public var timestamp: UTime
    /// In a report: each monitor's clock skew in seconds.
    public var skews: CephMap<EntityInstance, Double>
    /// In a report: each monitor's latency in seconds.
    public var latencies: CephMap<EntityInstance, Double>

    public init(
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
