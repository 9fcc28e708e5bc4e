import ByteText
import NIOCore

// Records are written a few bytes at a time. NIO's `writeInteger` and `writeBytes` cost a call and three
// storage checks each, about 160 instructions; these methods check the storage once.
extension ByteBuffer {
    /// Appends the bytes that `fill` writes, which are at most `count`.
    @inlinable @inline(__always)
    package mutating func append(upTo count: Int, _ fill: (inout OutputRawSpan) -> Void) {
        // Sound: the span has the bounds of the free space, and counts the bytes that were initialized.
        unsafe appendToFreeSpace(count) { room in
            var output = unsafe OutputRawSpan(buffer: room, initializedCount: 0)
            fill(&output)
            return unsafe output.finalize(for: room)
        }
    }

    /// Appends a little-endian integer.
    @inlinable @inline(__always)
    package mutating func append<T: FixedWidthInteger>(littleEndian value: T) {
        // Sound: the free space has the size of the integer.
        unsafe appendToFreeSpace(MemoryLayout<T>.size) { room in
            unsafe room.storeBytes(of: value.littleEndian, as: T.self)
            return MemoryLayout<T>.size
        }
    }

    /// Appends the readable bytes of `other`, and `zeros` bytes of padding.
    @inlinable @inline(__always)
    package mutating func append(_ other: ByteBuffer, zeros: Int = 0) {
        guard other.readableBytes + zeros > 0 else { return }
        other.withReadableSpan { append($0, zeros: zeros) }
    }

    /// Appends the memory of `values`, and `zeros` bytes of padding.
    @inlinable @inline(__always)
    package mutating func append<T: FixedWidthInteger>(_ values: Span<T>, zeros: Int = 0) {
        precondition(zeros >= 0)
        let size = values.count &* MemoryLayout<T>.stride
        // Sound: the free space has the size of the values and the padding together.
        unsafe appendToFreeSpace(size + zeros) { room in
            unsafe values.withUnsafeBufferPointer { unsafe room.copyMemory(from: UnsafeRawBufferPointer($0)) }
            if zeros > 0 { unsafe room[size...].initializeMemory(as: UInt8.self, repeating: 0) }
            return size &+ zeros
        }
    }

    /// Appends a 32-bit length and the bytes.
    @inlinable @inline(__always)
    mutating func append(lengthPrefixed bytes: Span<UInt8>) {
        let length = UInt32(bytes.count).littleEndian
        // Sound: the free space has the size of the length and the bytes together.
        unsafe appendToFreeSpace(4 + bytes.count) { room in
            unsafe room.storeBytes(of: length, as: UInt32.self)
            let rest = unsafe UnsafeMutableRawBufferPointer(rebasing: room[4...])
            unsafe bytes.withUnsafeBytes { unsafe rest.copyMemory(from: $0) }
            return 4 &+ bytes.count
        }
    }

    /// Passes exactly `count` bytes of free space to `fill`, and appends as many as it returns.
    @inlinable @inline(__always)
    mutating func appendToFreeSpace(_ count: Int, _ fill: (UnsafeMutableRawBufferPointer) -> Int) {
        precondition(count >= 0)
        if writableBytes < count { makeRoom(for: count) }
        let place = writerIndex
        // Sound: at least `count` bytes of storage follow the writer index.
        let written = unsafe withVeryUnsafeMutableBytes { storage in
            guard let start = storage.baseAddress else { return 0 }
            return unsafe fill(UnsafeMutableRawBufferPointer(start: start + place, count: count))
        }
        moveWriterIndex(forwardBy: written)
    }

    @usableFromInline @inline(never)
    mutating func makeRoom(for count: Int) { reserveCapacity(minimumWritableBytes: Swift.max(count, 64)) }
}
