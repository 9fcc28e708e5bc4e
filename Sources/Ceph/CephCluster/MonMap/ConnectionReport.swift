import CephCommon
import CephEncoding

/// One monitor's view of its connections to the other monitors (src/mon/ConnectionTracker.h).
public struct ConnectionReport: Hashable, Sendable {
    /// The rank of the reporting monitor; -1 while it has none.
    public var rank: Int32 = -1
    /// Whether each rank is currently connected.
    public var current: CephMap<Int32, Bool> = [:]
    /// The reliability of the connection to each rank, from 0 to 1.
    public var history: CephMap<Int32, Double> = [:]
    /// The election epoch of the report.
    public var epoch: UInt32 = 0
    /// The number of changes within the epoch.
    public var epochVersion: UInt64 = 0

    public init(rank: Int32 = -1) { self.rank = rank }

    func isNewer(than other: ConnectionReport) -> Bool {
        (epoch, epochVersion) > (other.epoch, other.epochVersion)
    }
}

extension ConnectionReport: CephRecord {
    public static let cephTypeName = "ConnectionReport"

    public init(from decoder: inout CephDecoder) throws {
        self = try decoder.versioned(upTo: 1, named: Self.cephTypeName) { _, body in
            var report = ConnectionReport(rank: try body.decode("rank"))
            report.current = try body.decode("current")
            report.history = try body.decode("history")
            report.epoch = try body.decode("epoch")
            report.epochVersion = try body.decode("epoch_version")
            return report
        }
    }

    public func encode(into encoder: inout CephEncoder) {
        encoder.versioned(1, compatible: 1) { body in
            body.integer(rank)
            body.encode(current)
            body.encode(history)
            body.integer(epoch)
            body.integer(epochVersion)
        }
    }

    public func dump(to formatter: inout CephFormatter) {
        formatter.int("rank", rank)
        formatter.int("epoch", epoch)
        formatter.int("version", epochVersion)
        formatter.listSinceReef("peer_scores") { scores in
            for (peer, score) in history {
                scores.object("peer") {
                    $0.int("peer_rank", peer)
                    $0.float("peer_score", score)
                    $0.bool("peer_alive", current[peer] ?? false)
                }
            }
        }
    }
}

extension CephFormatter {
    /// Dumps a list as an array since 18. Up to 17, it is an object whose members all have the same name.
    mutating func listSinceReef(_ name: String, _ body: (inout CephFormatter) -> Void) {
        if release >= .reef { array(name, body) } else { object(name, body) }
    }
}
