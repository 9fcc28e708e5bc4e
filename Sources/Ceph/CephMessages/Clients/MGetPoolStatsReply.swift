import CephEncoding
import CephPlacement

/// The reply to ``MGetPoolStats`` (src/messages/MGetPoolStatsReply.h).
package struct MGetPoolStatsReply: PaxosServiceMessage, Equatable {
    package static let type = MessageType.getPoolStatsReply
    package static let headVersion: UInt16 = 2
    package static let compatVersion: UInt16 = 1
    package static let access = MessageAccess.nobody

    package var paxos: PaxosServiceHeader
    package var fsid: CephUUID
    package var poolStats: CephMap<String, PoolStat>
    /// Whether the OSDs track usage per pool.
    package var isPerPool: Bool

    package init(
        paxos: PaxosServiceHeader = PaxosServiceHeader(), fsid: CephUUID = .zero,
        poolStats: CephMap<String, PoolStat> = [:], isPerPool: Bool = false
    ) {
        self.paxos = paxos
        self.fsid = fsid
        self.poolStats = poolStats
        self.isPerPool = isPerPool
    }
}

extension MGetPoolStatsReply {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        paxos = try PaxosServiceHeader(from: &decoder)
        fsid = try decoder.decode("fsid")
        poolStats = try decoder.decode("pool_stats")
        isPerPool = version >= 2 ? try decoder.decode("per_pool") : false
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(paxos)
        encoder.encode(fsid)
        encoder.encode(poolStats)
        encoder.encode(isPerPool)
        return Self.current
    }
}

extension MGetPoolStatsReply: EnvelopeDescribed {
    func described(tid: UInt64, source: EntityName) -> String {
        "getpoolstatsreply(\(tid) v\(paxos.version))"
    }

    package var description: String { described(tid: 0, source: .unknown) }
}
