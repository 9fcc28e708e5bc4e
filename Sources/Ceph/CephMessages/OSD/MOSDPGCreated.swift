import CephCluster
import CephEncoding
import CephPlacement

/// An OSD's report that it has created a PG, so the monitor can stop requesting it
/// (src/messages/MOSDPGCreated.h).
package struct MOSDPGCreated: PaxosServiceMessage, Equatable {
    package static let type = MessageType.osdPGCreated
    package static let access = MessageAccess.only(.osd, "osd", .execute)

    package var paxos: PaxosServiceHeader
    package var pgid: PGID

    package init(
        paxos: PaxosServiceHeader = PaxosServiceHeader(), pgid: PGID = PGID()
    ) {
        self.paxos = paxos
        self.pgid = pgid
    }
}

extension MOSDPGCreated {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        paxos = try PaxosServiceHeader(from: &decoder)
        pgid = try decoder.decode("pgid")
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(paxos)
        encoder.encode(pgid)
        return Self.current
    }
}

extension MOSDPGCreated: CustomStringConvertible {
    package var description: String { "osd_pg_created(\(pgid))" }
}
