import CephEncoding
import NIOCore

/// A complete message inside another: a request that a peon forwards, or the reply that the leader routes
/// back.
///
/// The encoding is that of `encode_message` (src/msg/Message.cc), whichever protocol the two monitors use:
/// the msgr v1 header (53 bytes), the footer without signature (13 bytes: three u32 checksums and u8 flags),
/// then the front, middle and data segments, each prefixed with its u32 length.
package struct EmbeddedMessage: Sendable {
    package var message: MessageEnvelope
    /// The message's sequence number on its connection, from the header.
    package var sequence: UInt64
    /// The version in the message's header; nil unless the message was decoded.
    package private(set) var receivedVersion: UInt16?

    package init(_ message: MessageEnvelope, sequence: UInt64 = 0) {
        self.message = message
        self.sequence = sequence
    }
}

/// `struct ceph_msg_header` (src/include/msgr.h).
private struct EmbeddedHeader {
    var sequence: UInt64
    var tid: UInt64
    var type: MessageType
    var priority: UInt16
    var version: UInt16
    var source: EntityName
    var compatible: UInt16
}

extension EmbeddedMessage {
    /// `CEPH_MSG_FOOTER_COMPLETE`: the sender did not abort the message.
    private static let footerComplete: UInt8 = 1

    /// - Throws: `CephDecodingError` if the message is corrupt or is itself a forwarding message. No monitor
    ///   nests those, and nesting would let the input drive the recursion arbitrarily deep.
    package init(from decoder: inout CephDecoder) throws {
        let header = try decoder.field("header") { try EmbeddedHeader(from: &$0) }
        try decoder.field("footer") { try $0.skip(13) }
        let front: ByteBuffer = try decoder.decode("front")
        let middle: ByteBuffer = try decoder.decode("middle")
        let data: ByteBuffer = try decoder.decode("data")
        guard header.type != .forward, header.type != .route else {
            throw decoder.failure("forwarded messages cannot be nested")
        }
        let version = MessageVersion(version: header.version, compatible: header.compatible)
        let original = OriginalMessage(
            type: header.type, version: version, front: front, middle: middle, data: data,
            features: decoder.features)
        if let kind = MessageCatalog.message(of: header.type), header.compatible > kind.headVersion {
            // The original sender is too new to decode. That must not fail the message of the monitor that
            // forwarded it.
            let unknown = UnknownMessage(
                header.type, version: header.version, compatible: header.compatible, front: front, data: data)
            message = MessageEnvelope(
                unknown, tid: header.tid, priority: header.priority, source: header.source)
        } else {
            message = try MessageEnvelope(
                original, tid: header.tid, priority: header.priority, source: header.source)
        }
        sequence = header.sequence
        receivedVersion = header.version
    }

    /// - Parameter features: the receiver's features. A received message is forwarded as its original bytes
    ///   if the receiver can decode them.
    package func encode(into encoder: inout CephEncoder, features: CephFeatures) {
        let (front, middle, data, version) = message.encodedPayload(features: features)
        let header = encoder.bytesWritten { part in
            part.integer(sequence)
            part.integer(message.tid)
            part.integer(message.body.messageType.rawValue)
            part.integer(message.priority)
            part.integer(version.version)
            part.count(front.readableBytes)
            part.count(middle.readableBytes)
            part.count(data.readableBytes)
            // data_off: the page alignment of the data segment.
            part.integer(UInt16(0))
            part.encode(message.source)
            part.integer(version.compatible)
            // reserved
            part.integer(UInt16(0))
        }
        encoder.integer(CRC32C.checksum(header, seed: 0))
        encoder.integer(CRC32C.checksum(front, seed: 0))
        encoder.integer(CRC32C.checksum(middle, seed: 0))
        encoder.integer(CRC32C.checksum(data, seed: 0))
        encoder.integer(Self.footerComplete)
        encoder.encode(front)
        encoder.encode(middle)
        encoder.encode(data)
    }
}

extension EmbeddedHeader {
    init(from decoder: inout CephDecoder) throws {
        sequence = try decoder.decode("seq")
        tid = try decoder.decode("tid")
        type = MessageType(try decoder.decode("type"))
        priority = try decoder.decode("priority")
        version = try decoder.decode("version")
        // Skip data_off and the three segment lengths, which are repeated before the segments.
        try decoder.skip(14)
        source = try decoder.decode("src")
        compatible = try decoder.decode("compat_version")
        // Skip the reserved field and the header checksum; the outer message is checksummed already.
        try decoder.skip(6)
    }
}

extension EmbeddedMessage: CustomStringConvertible {
    /// The message as Ceph prints it: its contents, then the version in its header.
    package var description: String {
        let version = receivedVersion ?? message.body.encodedPayload().version.version
        return "\(message)" + (version == 0 ? "" : " v\(version)")
    }
}
