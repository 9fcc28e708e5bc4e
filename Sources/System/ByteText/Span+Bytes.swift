// The standard library has no safe way to load an integer from a span, or to copy a span in one block.
// The parsers use these functions for both, and need no pointers of their own.

extension Span<UInt8> {
    /// Returns the little-endian integer at `offset`. Like a subscript, it traps outside the span, so a
    /// parser checks the length first.
    @inlinable @inline(__always)
    package func littleEndian<T: FixedWidthInteger>(at offset: Int, as type: T.Type = T.self) -> T {
        precondition(offset >= 0 && offset <= count &- MemoryLayout<T>.size)
        // Sound: the bounds were just checked, and every bit pattern is a valid integer.
        let value = unsafe withUnsafeBytes { unsafe $0.loadUnaligned(fromByteOffset: offset, as: T.self) }
        return T(littleEndian: value)
    }

    /// Returns the little-endian integers that fill the span. Any bytes after the last one are ignored.
    @inlinable
    package func littleEndianIntegers<T: FixedWidthInteger>(as type: T.Type = T.self) -> [T] {
        let total = count / MemoryLayout<T>.size
        let source = extracting(first: total * MemoryLayout<T>.size)
        // Sound: the source has exactly the size of `total` integers, so the copy initializes all of them.
        return unsafe [T](unsafeUninitializedCapacity: total) { target, filled in
            unsafe source.withUnsafeBytes {
                unsafe UnsafeMutableRawBufferPointer(target).copyMemory(from: $0)
            }
            for index in 0..<total { unsafe target[index] = T(littleEndian: target[index]) }
            filled = total
        }
    }

    /// Whether the span contains `byte`.
    @inlinable
    package func contains(byte: UInt8) -> Bool {
        for index in indices where self[index] == byte { return true }
        return false
    }
}

extension [UInt8] {
    /// Creates an array with a copy of the bytes.
    @inlinable
    package init(copying bytes: Span<UInt8>) {
        // Sound: the array reads the pointer within its count, and does not keep it.
        self = unsafe bytes.withUnsafeBufferPointer { unsafe Array($0) }
    }

    /// Appends a copy of the bytes.
    @inlinable
    package mutating func append(copying bytes: Span<UInt8>) {
        // Sound: the array reads the pointer within its count, and does not keep it.
        unsafe bytes.withUnsafeBufferPointer { unsafe append(contentsOf: $0) }
    }
}
