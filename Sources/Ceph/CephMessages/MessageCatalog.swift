import CephEncoding
import NIOCore

/// All message types that this module decodes.
package enum MessageCatalog {
    package static let all: [any CephMessage.Type] = [
        QuorumMessages.all, ClientMessages.all, OSDMessages.all, MDSMessages.all, ManagerMessages.all,
        NVMeofMessages.all,
    ].flatMap(\.self)

    /// The message types, indexed by type number. The numbers are small enough for an array.
    private static let byType: [(any CephMessage.Type)?] = {
        var kinds: [(any CephMessage.Type)?] = []
        for kind in all {
            let number = Int(kind.type.rawValue)
            kinds += repeatElement(nil, count: max(0, number + 1 - kinds.count))
            kinds[number] = kind
        }
        return kinds
    }()

    /// Returns the message type with this number, or nil if the number is unknown.
    package static func message(of type: MessageType) -> (any CephMessage.Type)? {
        Int(type.rawValue) < byType.count ? byType[Int(type.rawValue)] : nil
    }

    /// Reads one message. Bytes after the fields of its version come from a newer writer, and are skipped.
    /// - Parameters:
    ///   - type: the message type from the header.
    ///   - version: the encoding version from the header.
    ///   - compatible: the oldest version that can decode the message, from the header; 0 if unspecified.
    ///   - front: the front segment.
    ///   - data: the data segment.
    ///   - features: the sender's feature bits.
    /// - Returns: an ``UnknownMessage`` for a type that is not in ``all``.
    /// - Throws: `CephDecodingError` if the message is corrupt or needs a newer decoder.
    package static func decode(
        type: MessageType, version: UInt16, compatible: UInt16 = 0, front: ByteBuffer,
        data: ByteBuffer = ByteBuffer(), features: CephFeatures = .all
    ) throws -> any CephMessage {
        guard let kind = message(of: type) else {
            return UnknownMessage(type, version: version, compatible: compatible, front: front, data: data)
        }
        // Ceph applies the same check in `decode_message` (src/msg/Message.cc).
        guard compatible <= kind.headVersion else {
            throw CephDecodingError(
                offset: 0,
                reason: "version \(version) needs a reader of version \(compatible), this one knows up to "
                    + "\(kind.headVersion)",
                path: ["\(kind)"])
        }
        var decoder = CephDecoder(front, features: features)
        var message = try decoder.field("\(kind)") { try kind.init(from: &$0, version: version) }
        if data.readableBytes > 0 { message.data = data }
        return message
    }
}

extension CephMessage {
    /// The message's type number. For an ``UnknownMessage``, this is the number that was received.
    package var messageType: MessageType { self.as(UnknownMessage.self)?.unknownType ?? Self.type }

    /// Equivalent to `as?` without the cost of a dynamic cast, for code that runs on every request.
    @inlinable
    package func `as`<Kind: CephMessage>(_ kind: Kind.Type) -> Kind? {
        guard Self.self == kind else { return nil }
        // Sound: the two types are the same.
        return unsafe withUnsafePointer(to: self) {
            unsafe UnsafeRawPointer($0).assumingMemoryBound(to: kind).pointee
        }
    }

    /// Equivalent to `is` without the cost of a dynamic cast.
    @inlinable package func `is`<Kind: CephMessage>(_ kind: Kind.Type) -> Bool { Self.self == kind }

    /// The payload for a peer with all features.
    package func encodedPayload() -> EncodedPayload { encodedPayload(features: .all) }

    package func encodedPayload(features: CephFeatures) -> EncodedPayload { makePayload(features: features) }

    func makePayload(features: CephFeatures) -> EncodedPayload {
        // Most messages fit in 512 bytes; reserving them avoids up to six reallocations.
        var encoder = CephEncoder(features: features, level: features.readableRelease, capacity: 512)
        let version = encodePayload(into: &encoder)
        return (encoder.buffer, version)
    }
}
