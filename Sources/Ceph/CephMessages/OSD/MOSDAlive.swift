import CephCluster
import CephEncoding

/// An OSD's request to raise its `up_thru`, so that the PGs it has peered can become active
/// (src/messages/MOSDAlive.h). ``PaxosServiceHeader/version`` is the OSD's osdmap epoch.
package struct MOSDAlive: PaxosServiceMessage, Equatable {
    package static let type = MessageType.osdAlive
    package static let access = MessageAccess.only(.osd, "osd", .execute)

    package var paxos: PaxosServiceHeader
    /// The requested `up_thru` epoch.
    package var want: UInt32

    package init(
        paxos: PaxosServiceHeader = PaxosServiceHeader(), want: UInt32 = 0
    ) {
        self.paxos = paxos
        self.want = want
    }
}

extension MOSDAlive {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        paxos = try PaxosServiceHeader(from: &decoder)
        want = try decoder.decode("want")
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(paxos)
        encoder.integer(want)
        return Self.current
    }
}

extension MOSDAlive: CustomStringConvertible {
    package var description: String { "osd_alive(want up_thru \(want) have \(paxos.version))" }
}
