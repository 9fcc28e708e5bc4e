import NIOCore

// NIO's span properties are not inlined, and cost about 120 instructions with its exclusivity checks.
// These methods check the same bounds, for the code that runs for every field or frame.
extension ByteBuffer {
    /// Passes the readable bytes to `body`.
    @inlinable @inline(__always)
    package func withReadableSpan<R, Failure>(_ body: (Span<UInt8>) throws(Failure) -> R) throws(Failure) -> R
    {
        try withWrittenSpan { (bytes) throws(Failure) in
            try body(bytes.extracting(droppingFirst: readerIndex))
        }
    }

    /// Passes the bytes before the writer index to `body`, so that the span has the buffer's indices.
    @inlinable @inline(__always)
    func withWrittenSpan<R, Failure>(_ body: (Span<UInt8>) throws(Failure) -> R) throws(Failure) -> R {
        // Sound: a buffer's writer index is within its storage, and the span cannot escape from `body`.
        try unsafe withVeryUnsafeBytes { (storage) throws(Failure) in
            let start = unsafe storage.baseAddress?.assumingMemoryBound(to: UInt8.self)
            let written = unsafe UnsafeBufferPointer(start: start, count: writerIndex)
            return try unsafe body(written.span)
        }
    }

    /// Returns the little-endian integer at `index`. It traps outside the written bytes.
    @inlinable @inline(__always)
    func littleEndian<T: FixedWidthInteger>(at index: Int) -> T {
        precondition(index >= 0 && index <= writerIndex &- MemoryLayout<T>.size)
        // Sound: the bounds were just checked, and every bit pattern is a valid integer.
        let value = unsafe withVeryUnsafeBytes { unsafe $0.loadUnaligned(fromByteOffset: index, as: T.self) }
        return T(littleEndian: value)
    }

    /// Replaces four written bytes with a little-endian integer.
    @inlinable @inline(__always)
    mutating func overwrite(littleEndian value: UInt32, at index: Int) {
        precondition(index >= 0 && index <= writerIndex &- 4)
        // Sound: the bounds were just checked.
        unsafe withVeryUnsafeMutableBytes {
            unsafe $0.storeBytes(of: value.littleEndian, toByteOffset: index, as: UInt32.self)
        }
    }
}
