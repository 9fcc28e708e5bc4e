import CephEncoding

/// A message without a payload, used for the obsolete `CEPH_MSG_SHUTDOWN` (src/messages/MGenericMessage.h).
public struct MGenericMessage: CephMessage, Equatable {
    public static let type = MessageType.shutdown
    public static let access = MessageAccess.nobody

    public init() {}
}

extension MGenericMessage {
    public init(from decoder: inout CephDecoder, version: UInt16) throws {
        self.init()
    }

    public func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        return Self.current
    }
}

extension MGenericMessage: CustomStringConvertible {
    public var description: String { "generic1 magic: 0" }
}
