import CephEncoding

/// The fields shared by ``MTimeCheck2`` and ``MTimeCheck``, with which the leader compares the peons' clocks
/// with its own.
package protocol TimeCheckMessage: CephMessage, CustomStringConvertible {
    /// The type that identifies a monitor in a report.
    associatedtype Peer: CephCodable & CephOrdered & Hashable & Sendable

    var op: TimeCheckOperation { get }
    /// The election epoch.
    var epoch: UInt64 { get }
    var round: UInt64 { get }
    /// In a pong: the peon's clock.
    var timestamp: UTime { get }
    /// In a report: each monitor's clock skew in seconds.
    var skews: CephMap<Peer, Double> { get }
    /// In a report: each monitor's latency in seconds.
    var latencies: CephMap<Peer, Double> { get }

    init(
        op: TimeCheckOperation, epoch: UInt64, round: UInt64, timestamp: UTime, skews: CephMap<Peer, Double>,
        latencies: CephMap<Peer, Double>)
}

package enum TimeCheckOperation: Int32, CustomStringConvertible, Sendable {
    case ping = 1
    case pong = 2
    case report = 3

    package var description: String {
        switch self {
        case .ping: "ping"
        case .pong: "pong"
        case .report: "report"
        }
    }
}

extension TimeCheckMessage {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        self.init(
            op: try decoder.operation(), epoch: try decoder.decode("epoch"),
            round: try decoder.decode("round"), timestamp: try decoder.decode("timestamp"),
            skews: try decoder.decode("skews"), latencies: try decoder.decode("latencies"))
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.integer(op.rawValue)
        encoder.integer(epoch)
        encoder.integer(round)
        encoder.encode(timestamp)
        encoder.encode(skews)
        encoder.encode(latencies)
        return Self.current
    }

    package var description: String {
        var text = "time_check( \(op) e \(epoch) r \(round)"
        if op == .pong { text += " ts \(timestamp)" }
        if op == .report { text += " #skews \(skews.count) #latencies \(latencies.count)" }
        return text + " )"
    }
}
