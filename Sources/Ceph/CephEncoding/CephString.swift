@_exported import ByteText
import NIOCore

/// Encoded as a u32 length and the bytes.
extension String: CephCodable {
    public init(from decoder: inout CephDecoder) throws {
        let count = try decoder.count()
        guard count > 0 else {
            self.init()
            return
        }
        self = try decoder.withSpan(count) { String(cephBytes: $0) }
    }

    public func encode(into encoder: inout CephEncoder) {
        let text = utf8Span
        if text.isPlain { return encoder.buffer.append(lengthPrefixed: text.span) }
        let bytes = cephBytes
        encoder.count(bytes.count)
        encoder.raw(bytes)
    }
}
