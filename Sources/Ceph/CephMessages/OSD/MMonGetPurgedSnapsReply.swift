import CephEncoding
import CephPlacement

/// The reply to ``MMonGetPurgedSnaps`` (src/messages/MMonGetPurgedSnapsReply.h).
package struct MMonGetPurgedSnapsReply: PaxosServiceMessage, Equatable {
    package static let type = MessageType.monGetPurgedSnapsReply
    package static let access = MessageAccess.nobody

    package var paxos: PaxosServiceHeader
    package var start: UInt32
    /// The last epoch that the monitor examined.
    package var last: UInt32
    /// The purged snapshots, by epoch and pool.
    package var purgedSnaps: CephMap<UInt32, CephMap<Int64, SnapIntervalSet>>

    package init(
        paxos: PaxosServiceHeader = PaxosServiceHeader(), start: UInt32 = 0, last: UInt32 = 0,
        purgedSnaps: CephMap<UInt32, CephMap<Int64, SnapIntervalSet>> = [:]
    ) {
        self.paxos = paxos
        self.start = start
        self.last = last
        self.purgedSnaps = purgedSnaps
    }
}

extension MMonGetPurgedSnapsReply {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        paxos = try PaxosServiceHeader(from: &decoder)
        start = try decoder.decode("start")
        last = try decoder.decode("last")
        purgedSnaps = try decoder.decode("purged_snaps")
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(paxos)
        encoder.integer(start)
        encoder.integer(last)
        encoder.encode(purgedSnaps)
        return Self.current
    }
}

extension MMonGetPurgedSnapsReply: CustomStringConvertible {
    package var description: String { "mon_get_purged_snaps_reply([\(start),\(last)])" }
}
