import CephEncoding

/// Requests the monmap (src/messages/MMonGetMap.h).
package struct MMonGetMap: CephMessage, Equatable {
    package static let type = MessageType.monGetMap
    package static let access = MessageAccess.anyone()

    package init() {}
}

extension MMonGetMap {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        self.init()
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        return Self.current
    }
}

extension MMonGetMap: CustomStringConvertible {
    package var description: String { "mon_getmap magic: 0" }
}
