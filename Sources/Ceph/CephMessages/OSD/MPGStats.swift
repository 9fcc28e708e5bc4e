import CephCluster
import CephEncoding
import CephPlacement

/// An OSD's statistics for its PGs and itself. They go to the manager, and before Luminous went to the
/// monitors (src/messages/MPGStats.h).
package struct MPGStats: PaxosServiceMessage, Equatable {
    package static let type = MessageType.pgStats
    package static let headVersion: UInt16 = 2
    package static let compatVersion: UInt16 = 1
    package static let access = MessageAccess.only(.osd, "pg", .write)

    package var paxos: PaxosServiceHeader
    package var fsid: CephUUID
    package var osdStat: OSDStat
    package var pgStat: CephMap<PGID, PGStat>
    package var epoch: UInt32
    /// How long the sender has had the newest map: no longer used.
    package var hadMapFor: UTime
    package var poolStat: CephMap<Int64, StoreStatFS>

    package init(
        paxos: PaxosServiceHeader = PaxosServiceHeader(), fsid: CephUUID = .zero,
        osdStat: OSDStat = OSDStat(), pgStat: CephMap<PGID, PGStat> = [:], epoch: UInt32 = 0,
        hadMapFor: UTime = .zero, poolStat: CephMap<Int64, StoreStatFS> = [:]
    ) {
        self.paxos = paxos
        self.fsid = fsid
        self.osdStat = osdStat
        self.pgStat = pgStat
        self.epoch = epoch
        self.hadMapFor = hadMapFor
        self.poolStat = poolStat
    }
}

extension MPGStats {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        paxos = try PaxosServiceHeader(from: &decoder)
        fsid = try decoder.decode("fsid")
        osdStat = try decoder.decode("osd_stat")
        pgStat = try decoder.decode("pg_stat")
        epoch = try decoder.decode("epoch")
        hadMapFor = try decoder.decode("had_map_for")
        poolStat = version >= 2 ? try decoder.decode("pool_stat") : [:]
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(paxos)
        encoder.encode(fsid)
        encoder.encode(osdStat)
        encoder.encode(pgStat)
        encoder.integer(epoch)
        encoder.encode(hadMapFor)
        encoder.encode(poolStat)
        return Self.current
    }
}

extension MPGStats: CustomStringConvertible {
    package var description: String { "pg_stats(\(pgStat.count) pgs seq \(osdStat.seq) v \(paxos.version))" }
}
