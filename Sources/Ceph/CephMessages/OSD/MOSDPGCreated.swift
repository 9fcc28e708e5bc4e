import CephEncoding
import CephPlacement

/// An OSD's report that it has created a PG, so the monitor can stop requesting it
/// (src/messages/MOSDPGCreated.h).
public struct MOSDPGCreated: PaxosServiceMessage, Equatable {
    public static let type = MessageType.osdPGCreated
    public static let access = MessageAccess.only(.osd, "osd", .execute)

    public var paxos: PaxosServiceHeader
    public var pgid: PGID

    public init(
        paxos: PaxosServiceHeader = PaxosServiceHeader(), pgid: PGID = PGID()
    ) {
        self.paxos = paxos
        self.pgid = pgid
    }
}

extension MOSDPGCreated {
    public init(from decoder: inout CephDecoder, version: UInt16) throws {
        paxos = try PaxosServiceHeader(from: &decoder)
        pgid = try decoder.decode("pgid")
    }

    public func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(paxos)
        encoder.encode(pgid)
        return Self.current
    }
}

extension MOSDPGCreated: CustomStringConvertible {
    public var description: String { "osd_pg_created(\(pgid))" }
}
