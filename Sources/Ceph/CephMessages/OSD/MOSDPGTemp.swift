import CephCluster
import CephEncoding
import CephPlacement

/// An OSD's request for pg_temp mappings, which temporarily override the acting set that CRUSH gives a PG
/// (src/messages/MOSDPGTemp.h).
package struct MOSDPGTemp: PaxosServiceMessage, Equatable {
    package static let type = MessageType.osdPGTemp
    package static let headVersion: UInt16 = 2
    package static let compatVersion: UInt16 = 1
    package static let access = MessageAccess.only(.osd, "osd", .execute)

    package var paxos: PaxosServiceHeader
    /// The sender's osdmap epoch.
    package var mapEpoch: UInt32
    /// The requested OSDs for each PG. An empty list removes the PG's pg_temp.
    package var pgTemp: CephMap<PGID, [Int32]>
    /// Whether to apply the request even if it does not change the mapping.
    package var forced: Bool

    package init(
        paxos: PaxosServiceHeader = PaxosServiceHeader(), mapEpoch: UInt32 = 0,
        pgTemp: CephMap<PGID, [Int32]> = [:], forced: Bool = false
    ) {
        self.paxos = paxos
        self.mapEpoch = mapEpoch
        self.pgTemp = pgTemp
        self.forced = forced
    }
}

extension MOSDPGTemp {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        paxos = try PaxosServiceHeader(from: &decoder)
        mapEpoch = try decoder.decode("map_epoch")
        pgTemp = try decoder.decode("pg_temp")
        forced = version >= 2 ? try decoder.decode("forced") : false
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(paxos)
        encoder.integer(mapEpoch)
        encoder.encode(pgTemp)
        encoder.encode(forced)
        return Self.current
    }
}

extension MOSDPGTemp: CustomStringConvertible {
    package var description: String {
        "osd_pgtemp(e\(mapEpoch) {\(pgTemp.map { "\($0.key)=\($0.value.streamText)" }.joined(separator: ","))} v\(paxos.version))"
    }
}
