import CephEncoding

/// A peon's request to the leader for more global ids (src/messages/MMonGlobalID.h).
public struct MMonGlobalID: PaxosServiceMessage, Equatable {
    public static let type = MessageType.monGlobalID
    public static let access = MessageAccess.members

    public var paxos: PaxosServiceHeader
    /// The highest global id that the peon may currently assign.
    public var oldMaxID: UInt64

    public init(
        paxos: PaxosServiceHeader = PaxosServiceHeader(), oldMaxID: UInt64 = 0
    ) {
        self.paxos = paxos
        self.oldMaxID = oldMaxID
    }
}

extension MMonGlobalID {
    public init(from decoder: inout CephDecoder, version: UInt16) throws {
        paxos = try PaxosServiceHeader(from: &decoder)
        oldMaxID = try decoder.decode("old_max_id")
    }

    public func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(paxos)
        encoder.integer(oldMaxID)
        return Self.current
    }
}

extension MMonGlobalID: CustomStringConvertible {
    public var description: String { "global_id  (\(oldMaxID))" }
}
