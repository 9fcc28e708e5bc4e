import CephEncoding
import NIOCore

/// Every kind of message that this side reads.
public enum MessageCatalog {
    public static let all: [any CephMessage.Type] = [
        QuorumMessages.all, ClientMessages.all, OSDMessages.all, MDSMessages.all, ManagerMessages.all,
        NVMeofMessages.all,
    ].flatMap(\.self)

    /// By their numbers, which are small.
    private static let byType: [(any CephMessage.Type)?] = {
        var kinds: [(any CephMessage.Type)?] = []
        for kind in all {
            let number = Int(kind.type.rawValue)
            kinds += repeatElement(nil, count: max(0, number + 1 - kinds.count))
            kinds[number] = kind
        }
        return kinds
    }()

    /// The kind with that number, or nil.
    public static func message(of type: MessageType) -> (any CephMessage.Type)? {
        Int(type.rawValue) < byType.count ? byType[Int(type.rawValue)] : nil
    }

    /// Reads one message. Bytes after the fields of its version come from a newer writer, and are skipped.
    /// - Parameters:
    ///   - type: the header's.
    ///   - version: the header's.
    ///   - compatible: the header's oldest version of a reader; 0 where that is not told.
    ///   - front: the front segment.
    ///   - data: the data segment.
    ///   - features: what the writer's feature bits are.
    /// - Returns: an ``UnknownMessage`` for a type that is not in ``all``.
    /// - Throws: `CephDecodingError` for one that is damaged, or needs a newer reader.
    public static func decode(
        type: MessageType, version: UInt16, compatible: UInt16 = 0, front: ByteBuffer,
        data: ByteBuffer = ByteBuffer(), features: CephFeatures = .all
    ) throws -> any CephMessage {
        guard let kind = message(of: type) else {
            return UnknownMessage(type, version: version, compatible: compatible, front: front, data: data)
        }
        // As decode_message (src/msg/Message.cc) does it.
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
    /// The kind of this message: its type's, or what an ``UnknownMessage`` came as.
    public var messageType: MessageType { self.as(UnknownMessage.self)?.unknownType ?? Self.type }

    /// What `as?` gives, without a dynamic cast: for the places that every request passes.
    @inlinable
    package func `as`<Kind: CephMessage>(_ kind: Kind.Type) -> Kind? {
        guard Self.self == kind else { return nil }
        return withUnsafePointer(to: self) { UnsafeRawPointer($0).assumingMemoryBound(to: kind).pointee }
    }

    /// The front segment for a peer with these features, and its versions.
    public func encodedPayload(features: CephFeatures = .all) -> (front: ByteBuffer, version: MessageVersion)
    {
        // Most messages are shorter, and would grow to their size in six steps.
        var encoder = CephEncoder(features: features, level: features.readableRelease, capacity: 512)
        let version = encodePayload(into: &encoder)
        return (encoder.buffer, version)
    }
}
