import NIOCore

// Records are written a few bytes at a time. NIO's `writeInteger` and `writeBytes` cost a call and three
// storage checks each, about 160 instructions; these methods check the storage once.
extension ByteBuffer {
    /// Appends `count` bytes, all of which `fill` has to write.
    @inlinable @inline(__always)
    package mutating func append(count: Int, _ fill: (UnsafeMutableRawPointer) -> Void) {
        if writableBytes < count { makeRoom(for: count) }
        let place = writerIndex
        withVeryUnsafeMutableBytes { if let start = $0.baseAddress { fill(start + place) } }
        moveWriterIndex(forwardBy: count)
    }

    /// Appends the readable bytes of `other`, and `zeros` bytes of padding.
    @inlinable @inline(__always)
    package mutating func append(_ other: ByteBuffer, zeros: Int = 0) {
        guard other.readableBytes + zeros > 0 else { return }
        other.withUnsafeReadableBytes { append($0, zeros: zeros) }
    }

    @inlinable @inline(__always)
    package mutating func append(_ bytes: UnsafeRawBufferPointer, zeros: Int = 0) {
        append(count: bytes.count + zeros) { room in
            if let start = bytes.baseAddress { room.copyMemory(from: start, byteCount: bytes.count) }
            if zeros > 0 { (room + bytes.count).initializeMemory(as: UInt8.self, repeating: 0, count: zeros) }
        }
    }

    @usableFromInline @inline(never)
    mutating func makeRoom(for count: Int) { reserveCapacity(minimumWritableBytes: Swift.max(count, 64)) }
}
