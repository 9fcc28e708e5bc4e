import NIOCore

/// The fields that a newer release appended to an envelope: the writer's version, and the bytes after the
/// last known field.
///
/// A ``TailKeeping`` record receives the tail when it is decoded and writes it back when it is encoded, so
/// that programs that know those fields find them unchanged.
public struct UnknownTail: Sendable {
    private final class Content: Sendable {
        /// The writer's envelope versions, which are written back unchanged.
        let version: UInt16
        let compatible: UInt8
        /// The version whose last field precedes `bytes`.
        let follows: UInt16
        let bytes: ByteBuffer

        init(version: UInt16, compatible: UInt8, follows: UInt16, bytes: ByteBuffer) {
            self.version = version
            self.compatible = compatible
            self.follows = follows
            self.bytes = bytes
        }
    }

    /// Nil for almost every record, so that an empty tail costs one word.
    private let content: Content?

    /// The tail of a record that has no unknown fields.
    public static let none = UnknownTail(content: nil)

    private init(content: Content?) { self.content = content }

    fileprivate init(version: UInt16, compatible: UInt8, known: UInt16, bytes: ByteBuffer) {
        self.init(
            content: Content(
                version: version, compatible: compatible, follows: min(version, known),
                bytes: ByteBuffer(bytes: bytes.readableBytesView)))
    }

    public var isEmpty: Bool { content == nil }

    /// Returns the envelope version for a body of `version`: the newer writer's version if the tail will
    /// follow that body, otherwise `version` itself.
    public func version(after version: UInt16) -> UInt16 { content(after: version)?.version ?? version }

    fileprivate func compatible(after version: UInt16) -> UInt8? { content(after: version)?.compatible }

    fileprivate func bytes(after version: UInt16) -> ByteBuffer? { content(after: version)?.bytes }

    /// Returns nil unless the tail was found after a body of `version`. Readers of any other version expect
    /// different fields at that offset.
    private func content(after version: UInt16) -> Content? {
        content.flatMap { $0.follows == version ? $0 : nil }
    }
}

extension UnknownTail: Hashable {
    public static func == (left: UnknownTail, right: UnknownTail) -> Bool {
        if left.content === right.content { return true }
        guard let left = left.content, let right = right.content else { return false }
        return (left.version, left.compatible, left.follows) == (
            right.version, right.compatible, right.follows
        )
            && left.bytes == right.bytes
    }

    public func hash(into hasher: inout Hasher) {
        hasher.combine(content?.version)
        hasher.combine(content?.bytes)
    }
}

/// A record that keeps fields which only newer releases know.
///
/// `versioned` sets ``unknownTail`` when its body
/// returns such a record. Pass the tail to the encoder's `versioned(_:compatible:tail:_:)` to write it back.
public protocol TailKeeping {
    var unknownTail: UnknownTail { get set }
}

extension CephDecoder {
    /// Reads the bytes of the innermost envelope that remain after the last known field.
    /// - Parameters:
    ///   - version: the version that the writer encoded.
    ///   - compatible: the oldest version that can decode the record, as the writer declared it.
    ///   - known: the newest version whose fields have been read.
    public mutating func unknownTail(version: UInt16, compatible: UInt8 = 0, known: UInt16) -> UnknownTail {
        guard version > known || remaining > 0 else { return .none }
        return UnknownTail(version: version, compatible: compatible, known: known, bytes: rest())
    }
}

extension CephEncoder {
    /// Writes an envelope around the output of `body`, followed by the fields that the decoder did not know.
    /// If such fields are written, the envelope carries their writer's version.
    public mutating func versioned(
        _ version: UInt8, compatible: UInt8, tail: UnknownTail, _ body: (inout CephEncoder) -> Void
    ) {
        let wide = UInt16(version)
        integer(UInt8(truncatingIfNeeded: tail.version(after: wide)))
        integer(tail.compatible(after: wide) ?? compatible)
        lengthPrefixed {
            body(&$0)
            $0.encode(tail, after: wide)
        }
    }

    /// Writes the fields that were unknown to the decoder, if they belong after the fields of `version`.
    public mutating func encode(_ tail: UnknownTail, after version: UInt16) {
        if let bytes = tail.bytes(after: version) { raw(bytes) }
    }
}
