import CephEncoding

/// A peon's request to the leader for more global ids (src/messages/MMonGlobalID.h).
package struct MMonGlobalID: PaxosServiceMessage, Equatable {
    package static let type = MessageType.monGlobalID
    package static let access = MessageAccess.members

    package var paxos: PaxosServiceHeader
    /// The highest global id that the peon may currently assign.
    package var oldMaxID: UInt64

    package init(
        paxos: PaxosServiceHeader = PaxosServiceHeader(), oldMaxID: UInt64 = 0
    ) {
        self.paxos = paxos
        self.oldMaxID = oldMaxID
    }
}

extension MMonGlobalID {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        paxos = try PaxosServiceHeader(from: &decoder)
        oldMaxID = try decoder.decode("old_max_id")
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(paxos)
        encoder.integer(oldMaxID)
        return Self.current
    }
}

extension MMonGlobalID: CustomStringConvertible {
    package var description: String { "global_id  (\(oldMaxID))" }
}
