import CephEncoding
import NIOCore

/// A message that this module cannot decode, kept as received so that it can be reported.
package struct UnknownMessage: CephMessage, Hashable {
    /// A placeholder. The type that was received is in ``unknownType``.
    package static let type = MessageType(0)
    package static let headVersion: UInt16 = 0
    package static let compatVersion: UInt16 = 0
    package static let access = MessageAccess.nobody

    package var unknownType: MessageType
    package var version: UInt16
    package var compatible: UInt16
    package var front: ByteBuffer
    package var data: ByteBuffer

    package init(
        _ unknownType: MessageType, version: UInt16 = 0, compatible: UInt16 = 0,
        front: ByteBuffer = ByteBuffer(), data: ByteBuffer = ByteBuffer()
    ) {
        self.unknownType = unknownType
        self.version = version
        self.compatible = compatible
        self.front = front
        self.data = data
    }

    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        self.init(Self.type, version: version, front: decoder.rest())
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.raw(front)
        return MessageVersion(version: version, compatible: compatible)
    }
}

extension UnknownMessage: CustomStringConvertible {
    package var description: String {
        "unknown(type \(unknownType.rawValue) v\(version), \(front.readableBytes) bytes)"
    }
}
