import CephCluster
import CephEncoding

/// Requests the snapshots that were purged in a range of epochs. An OSD does this periodically, to check that
/// none of their objects remain (src/messages/MMonGetPurgedSnaps.h).
package struct MMonGetPurgedSnaps: PaxosServiceMessage, Equatable {
    package static let type = MessageType.monGetPurgedSnaps
    package static let access = MessageAccess.only(.osd, "osd", .read)

    package var paxos: PaxosServiceHeader
    /// The range of epochs: after ``start``, up to and including ``last``.
    package var start: UInt32
    package var last: UInt32

    package init(
        paxos: PaxosServiceHeader = PaxosServiceHeader(), start: UInt32 = 0, last: UInt32 = 0
    ) {
        self.paxos = paxos
        self.start = start
        self.last = last
    }
}

extension MMonGetPurgedSnaps {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        paxos = try PaxosServiceHeader(from: &decoder)
        start = try decoder.decode("start")
        last = try decoder.decode("last")
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(paxos)
        encoder.integer(start)
        encoder.integer(last)
        return Self.current
    }
}

extension MMonGetPurgedSnaps: CustomStringConvertible {
    package var description: String { "mon_get_purged_snaps([\(start),\(last)])" }
}
