import ByteText
import NIOCore

// NIO's own conversions replace invalid UTF-8, and would write escaped bytes as private-use scalars.

extension ByteBuffer {
    /// Creates a buffer with a string's `cephBytes`.
    package init(cephText text: String) { self.init(bytes: text.cephBytes) }

    /// The readable bytes, as `String(cephBytes:)` converts them.
    package var cephText: String { withReadableSpan { String(cephBytes: $0) } }
}
