import CephEncoding
import NIOCore

/// The monmap, sent to a subscriber or in reply to a request (src/messages/MMonMap.h).
package struct MMonMap: CephMessage, Equatable {
    package static let type = MessageType.monMap
    package static let access = MessageAccess.nobody

    /// The monmap, encoded with all features.
    package var monMap: ByteBuffer

    package init(
        monMap: ByteBuffer = ByteBuffer()
    ) {
        self.monMap = monMap
    }
}

extension MMonMap {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        monMap = try decoder.decode("monmapbl")
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.monMap(monMap)
        return Self.current
    }
}

extension MMonMap: CustomStringConvertible {
    package var description: String { "mon_map magic: 0" }
}
