import CephEncoding

/// An OSD's request to raise its `up_thru`, so that the PGs it has peered can become active
/// (src/messages/MOSDAlive.h). ``PaxosServiceHeader/version`` is the OSD's osdmap epoch.
public struct MOSDAlive: PaxosServiceMessage, Equatable {
    public static let type = MessageType.osdAlive
    public static let access = MessageAccess.only(.osd, "osd", .execute)

    public var paxos: PaxosServiceHeader
    /// The requested `up_thru` epoch.
    public var want: UInt32

    public init(
        paxos: PaxosServiceHeader = PaxosServiceHeader(), want: UInt32 = 0
    ) {
        self.paxos = paxos
        self.want = want
    }
}

extension MOSDAlive {
    public init(from decoder: inout CephDecoder, version: UInt16) throws {
        paxos = try PaxosServiceHeader(from: &decoder)
        want = try decoder.decode("want")
    }

    public func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(paxos)
        encoder.integer(want)
        return Self.current
    }
}

extension MOSDAlive: CustomStringConvertible {
    public var description: String { "osd_alive(want up_thru \(want) have \(paxos.version))" }
}
