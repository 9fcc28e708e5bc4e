import CephEncoding

/// A message without a payload, used for the obsolete `CEPH_MSG_SHUTDOWN` (src/messages/MGenericMessage.h).
package struct MGenericMessage: CephMessage, Equatable {
    package static let type = MessageType.shutdown
    package static let access = MessageAccess.nobody

    package init() {}
}

extension MGenericMessage {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        self.init()
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        return Self.current
    }
}

extension MGenericMessage: CustomStringConvertible {
    package var description: String { "generic1 magic: 0" }
}
