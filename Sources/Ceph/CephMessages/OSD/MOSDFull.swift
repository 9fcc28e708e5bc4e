import CephCluster
import CephEncoding
import CephPlacement

/// An OSD's report that its disk is nearly full, full, or no longer full (src/messages/MOSDFull.h).
package struct MOSDFull: PaxosServiceMessage, Equatable {
    package static let type = MessageType.osdFull
    package static let access = MessageAccess.only(.osd, "osd", .execute)

    package var paxos: PaxosServiceHeader
    /// The sender's osdmap epoch.
    package var mapEpoch: UInt32
    /// `CEPH_OSD_NEARFULL`, `_BACKFILLFULL`, `_FULL`, as in the map.
    package var state: UInt32

    package init(
        paxos: PaxosServiceHeader = PaxosServiceHeader(), mapEpoch: UInt32 = 0, state: UInt32 = 0
    ) {
        self.paxos = paxos
        self.mapEpoch = mapEpoch
        self.state = state
    }
}

extension MOSDFull {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        paxos = try PaxosServiceHeader(from: &decoder)
        mapEpoch = try decoder.decode("map_epoch")
        state = try decoder.decode("state")
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(paxos)
        encoder.integer(mapEpoch)
        encoder.integer(state)
        return Self.current
    }
}

extension MOSDFull: CustomStringConvertible {
    package var description: String {
        "osd_full(e\(mapEpoch) \(OSDState(rawValue: state).names.joined(separator: ",")) v\(paxos.version))"
    }
}
