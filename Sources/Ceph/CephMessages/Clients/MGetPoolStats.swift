import CephCluster
import CephEncoding

/// Requests the usage statistics of pools (src/messages/MGetPoolStats.h).
package struct MGetPoolStats: PaxosServiceMessage, Equatable {
    package static let type = MessageType.getPoolStats
    package static let access = MessageAccess.anyone("pg", .read)

    package var paxos: PaxosServiceHeader
    package var fsid: CephUUID
    /// The names of the pools.
    package var pools: [String]

    package init(
        paxos: PaxosServiceHeader = PaxosServiceHeader(), fsid: CephUUID = .zero, pools: [String] = []
    ) {
        self.paxos = paxos
        self.fsid = fsid
        self.pools = pools
    }
}

extension MGetPoolStats {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        paxos = try PaxosServiceHeader(from: &decoder)
        fsid = try decoder.decode("fsid")
        pools = try decoder.decode("pools")
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(paxos)
        encoder.encode(fsid)
        encoder.encode(pools)
        return Self.current
    }
}

extension MGetPoolStats: EnvelopeDescribed {
    func described(tid: UInt64, source: EntityName) -> String {
        "getpoolstats(\(tid) \(pools.streamText) v\(paxos.version))"
    }

    package var description: String { described(tid: 0, source: .unknown) }
}
