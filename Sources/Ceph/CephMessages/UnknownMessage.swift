import CephEncoding
import NIOCore

/// A message that this module cannot decode, kept as received so that it can be reported.
public struct UnknownMessage: CephMessage, Hashable {
    /// A placeholder. The type that was received is in ``unknownType``.
    public static let type = MessageType(0)
    public static let headVersion: UInt16 = 0
    public static let compatVersion: UInt16 = 0
    public static let access = MessageAccess.nobody

    public var unknownType: MessageType
    public var version: UInt16
    public var compatible: UInt16
    public var front: ByteBuffer
    public var data: ByteBuffer

    public init(
        _ unknownType: MessageType, version: UInt16 = 0, compatible: UInt16 = 0,
        front: ByteBuffer = ByteBuffer(), data: ByteBuffer = ByteBuffer()
    ) {
        self.unknownType = unknownType
        self.version = version
        self.compatible = compatible
        self.front = front
        self.data = data
    }

    public init(from decoder: inout CephDecoder, version: UInt16) throws {
        self.init(Self.type, version: version, front: decoder.rest())
    }

    public func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.raw(front)
        return MessageVersion(version: version, compatible: compatible)
    }
}

extension UnknownMessage: CustomStringConvertible {
    public var description: String {
        "unknown(type \(unknownType.rawValue) v\(version), \(front.readableBytes) bytes)"
    }
}
