// These methods serve library callers that pass the bytes on to C. The package itself decodes from spans.
extension CephDecoder {
    /// Like ``withSpan(_:_:)``, with a pointer whose bounds `body` must respect.
    @inlinable
    public mutating func withBytes<R>(_ count: Int, _ body: (UnsafeRawBufferPointer) throws -> R) throws -> R
    {
        // Sound: the pointer has the bounds of the span.
        try withSpan(count) { try unsafe $0.withUnsafeBytes(body) }
    }

    /// Like ``withUpcomingSpan(_:_:)``, with a pointer whose bounds `body` must respect.
    @inlinable
    public mutating func withUpcoming<R>(
        _ limit: Int, _ body: (UnsafeRawBufferPointer) -> (value: R, size: Int)?
    ) -> R? {
        // Sound: the pointer has the bounds of the span.
        withUpcomingSpan(limit) { unsafe $0.withUnsafeBytes(body) }
    }
}
