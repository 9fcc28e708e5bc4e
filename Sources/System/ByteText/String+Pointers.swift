// Conversions for callers that got their bytes from C. Each caller vouches for its pointer.

extension String {
    /// Creates a string from a buffer pointer, as `init(cephBytes:)` does from a span.
    public init(cephBytes bytes: UnsafeRawBufferPointer) {
        // Sound if the buffer is valid: the span has the same bounds, and ends with this call.
        let span = unsafe Span<UInt8>(_unsafeBytes: bytes)
        self.init(cephBytes: span)
    }

    /// Creates a string from the bytes of a C string.
    package init(cephCString pointer: UnsafePointer<CChar>) {
        // Sound if the string has its terminator, at which the scan stops.
        var count = 0
        while unsafe pointer[count] != 0 { count += 1 }
        unsafe self.init(cephBytes: UnsafeRawBufferPointer(start: pointer, count: count))
    }
}
