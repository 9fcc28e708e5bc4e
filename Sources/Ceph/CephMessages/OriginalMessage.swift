import CephEncoding
import CephPlacement
import NIOCore

/// A message's segments as its sender wrote them.
package final class OriginalMessage: Sendable {
    package let type: MessageType
    package let version: MessageVersion
    package let front: ByteBuffer
    package let middle: ByteBuffer
    package let data: ByteBuffer
    /// The features that the sender encoded the message for.
    package let features: CephFeatures

    package init(
        type: MessageType, version: MessageVersion, front: ByteBuffer, middle: ByteBuffer = ByteBuffer(),
        data: ByteBuffer = ByteBuffer(), features: CephFeatures = .all
    ) {
        self.type = type
        self.version = version
        self.front = front
        self.middle = middle
        self.data = data
        self.features = features
    }

    func decoded() throws -> any CephMessage {
        try MessageCatalog.decode(
            type: type, version: version.version, compatible: version.compatible, front: front, data: data,
            features: features)
    }

    /// Whether a peer with these features can decode the original bytes.
    func isReadable(with features: CephFeatures) -> Bool {
        self.features.intersection(Self.formative).isSubset(of: features)
    }

    /// The features that affect how records are encoded.
    private static let formative = OSDMap.significantFeatures.union(.monEnc)
}
