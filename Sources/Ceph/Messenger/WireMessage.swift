import CephEncoding
import CephMessages
import NIOCore

/// The fields of a message's header that both protocols have.
struct MessageHeader: Hashable, Sendable {
    var seq: UInt64 = 0
    var tid: UInt64 = 0
    var type = MessageType(0)
    var priority: UInt16 = 0
    var version: UInt16 = 0
    var compatible: UInt16 = 0
    /// A hint for aligning the data in the reader's memory.
    var dataOffset: UInt16 = 0
    /// Sent in each message by msgr v1 only.
    var source = EntityName(EntityType(rawValue: 0), 0)
}

/// A message as it is received or sent: header and segments.
struct WireMessage: Hashable, Sendable {
    var header: MessageHeader
    var front = ByteBuffer()
    var middle = ByteBuffer()
    var data = ByteBuffer()

    /// The size that the throttles count.
    var size: Int { front.readableBytes + middle.readableBytes + data.readableBytes }

    /// - Parameter features: the features that both sides of the connection support.
    func original(features: CephFeatures) -> OriginalMessage {
        OriginalMessage(
            type: header.type,
            version: MessageVersion(version: header.version, compatible: header.compatible), front: front,
            middle: middle, data: data, features: features)
    }
}
