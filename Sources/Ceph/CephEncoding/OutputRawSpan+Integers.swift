extension OutputRawSpan {
    /// Appends a little-endian integer. It traps if the span is full.
    @inlinable @inline(__always)
    package mutating func append<T: FixedWidthInteger & BitwiseCopyable>(littleEndian value: T) {
        // Sound: the span checks its capacity, and an integer has no uninitialized padding.
        unsafe append(value.littleEndian, as: T.self)
    }
}
