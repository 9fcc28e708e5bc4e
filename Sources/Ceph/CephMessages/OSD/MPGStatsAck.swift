import CephEncoding
import CephPlacement

/// The reply to ``MPGStats`` (src/messages/MPGStatsAck.h).
package struct MPGStatsAck: CephMessage, Equatable {
    package static let type = MessageType.pgStatsAck
    package static let access = MessageAccess.nobody

    /// The version and epoch of the statistics that were stored for each PG.
    package var pgStat: CephMap<PGID, Pair<UInt64, UInt32>>

    package init(
        pgStat: CephMap<PGID, Pair<UInt64, UInt32>> = [:]
    ) {
        self.pgStat = pgStat
    }
}

extension MPGStatsAck {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        pgStat = try decoder.decode("pg_stat")
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(pgStat)
        return Self.current
    }
}

extension MPGStatsAck: EnvelopeDescribed {
    func described(tid: UInt64, source: EntityName) -> String {
        "pg_stats_ack(\(pgStat.count) pgs tid \(tid))"
    }

    package var description: String { described(tid: 0, source: .unknown) }
}
