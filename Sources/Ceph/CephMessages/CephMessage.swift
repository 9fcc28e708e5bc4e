import CephEncoding
import NIOCore

/// The body of one wire message: the contents of its front segment (the payload) and, for a few types, of its
/// data segment (src/msg/Message.h).
package protocol CephMessage: Sendable {
    /// `CEPH_MSG_…` or `MSG_…` (src/include/ceph_fs.h, src/msg/Message.h).
    static var type: MessageType { get }
    /// The newest version that this implementation encodes; 1 unless the message overrides it.
    static var headVersion: UInt16 { get }
    /// The oldest version of a decoder that understands this implementation's encoding.
    static var compatVersion: UInt16 { get }
    /// The peers that may send this message to a monitor.
    static var access: MessageAccess { get }

    /// Reads the front segment.
    /// - Parameters:
    ///   - decoder: a decoder over the front segment, with the connection's features.
    ///   - version: the header's version.
    init(from decoder: inout CephDecoder, version: UInt16) throws

    /// Appends the front segment in the encoding that a peer with `encoder.features` understands.
    /// - Returns: the version that was encoded, and the oldest version that can decode it.
    func encodePayload(into encoder: inout CephEncoder) -> MessageVersion

    /// The payload for a peer with these features. A message may return the bytes that it has encoded before.
    func encodedPayload(features: CephFeatures) -> EncodedPayload

    /// The data segment; empty for most message types.
    var data: ByteBuffer { get set }

    /// The version of the service's state that the sender has seen; 0 unless this is a ``PaxosServiceMessage``.
    var serviceVersion: UInt64 { get }
}

extension CephMessage {
    package static var headVersion: UInt16 { 1 }
    package static var compatVersion: UInt16 { 1 }

    package var serviceVersion: UInt64 { 0 }

    package var data: ByteBuffer {
        get { ByteBuffer() }
        set {}
    }

    /// The versions that `encodePayload` returns if the encoding does not depend on the peer's features.
    package static var current: MessageVersion {
        MessageVersion(version: headVersion, compatible: compatVersion)
    }
}

/// A message's front segment, and its versions.
package typealias EncodedPayload = (front: ByteBuffer, version: MessageVersion)

/// The versions in a message's header.
package struct MessageVersion: Hashable, Sendable {
    package var version: UInt16
    package var compatible: UInt16

    package init(version: UInt16, compatible: UInt16) {
        self.version = version
        self.compatible = compatible
    }
}

/// The number that identifies a message's type.
package struct MessageType: RawRepresentable, Hashable, Sendable {
    package let rawValue: UInt16

    package init(rawValue: UInt16) { self.rawValue = rawValue }
    package init(_ rawValue: UInt16) { self.rawValue = rawValue }
}

/// A message in transit: its body, and the header fields that are specific to this transmission.
package struct MessageEnvelope: Sendable {
    /// The decoded message. Changing it discards ``original``.
    package var body: any CephMessage { didSet { original = nil } }
    /// The transaction id, chosen by the requester and echoed in the reply; 0 if no reply is expected.
    package var tid: UInt64
    /// `CEPH_MSG_PRIO_…`
    package var priority: UInt16
    /// The sender, according to the header.
    package var source: EntityName
    /// The message as received, or nil if it was created locally. Forwarding uses these bytes, which
    /// preserves unknown fields.
    package private(set) var original: OriginalMessage?

    package static let defaultPriority: UInt16 = 127
    package static let highPriority: UInt16 = 196

    package init(
        _ body: any CephMessage, tid: UInt64 = 0, priority: UInt16 = MessageEnvelope.defaultPriority,
        source: EntityName = EntityName(EntityType(rawValue: 0), 0)
    ) {
        self.body = body
        self.tid = tid
        self.priority = priority
        self.source = source
    }

    /// Decodes a received message.
    /// - Throws: `CephDecodingError` if the message is corrupt or needs a newer decoder.
    package init(
        _ original: OriginalMessage, tid: UInt64, priority: UInt16, source: EntityName
    ) throws {
        self.init(try original.decoded(), tid: tid, priority: priority, source: source)
        self.original = original
    }

    /// Returns the segments and versions to send to a peer: the original bytes if the peer can decode them,
    /// otherwise a new encoding of ``body``.
    package func encodedPayload(
        features: CephFeatures = .all
    ) -> (front: ByteBuffer, middle: ByteBuffer, data: ByteBuffer, version: MessageVersion) {
        if let original, original.isReadable(with: features) {
            return (original.front, original.middle, original.data, original.version)
        }
        let (front, version) = body.encodedPayload(features: features)
        return (front, ByteBuffer(), body.data, version)
    }
}
