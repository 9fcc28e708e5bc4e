import ByteText
import NIOCore

/// Reads Ceph's bufferlist encoding from a `ByteBuffer` without copying it.
///
/// All integers are little-endian. The input is untrusted: each length is checked against the remaining bytes
/// before anything is allocated, and every failure is a ``CephDecodingError``.
///
/// An error gets its field path while it propagates, so successful decoding pays nothing for it.
public struct CephDecoder {
    /// The writer's feature bits. Few records need them for reading.
    public var features: CephFeatures
    @usableFromInline let bytes: ByteBuffer
    /// The index of the next byte, and the end index of the innermost envelope.
    @usableFromInline var position: Int
    @usableFromInline var end: Int
    @usableFromInline let start: Int

    /// - Parameters:
    ///   - bytes: the buffer whose readable bytes to decode.
    ///   - features: the writer's feature bits.
    public init(_ bytes: ByteBuffer, features: CephFeatures = .all) {
        self.bytes = bytes
        self.features = features
        start = bytes.readerIndex
        position = bytes.readerIndex
        end = bytes.writerIndex
    }

    /// Creates a decoder over a copy of `bytes`.
    public init(bytes: some Sequence<UInt8>, features: CephFeatures = .all) {
        self.init(ByteBuffer(bytes: bytes), features: features)
    }

    /// Bytes that are left in the innermost envelope.
    @inlinable public var remaining: Int { end - position }

    /// Bytes read so far, counted from the start of the outermost buffer.
    @inlinable public var offset: Int { position - start }

    /// Decodes an entire buffer as one value. Trailing bytes are an error.
    /// - Throws: ``CephDecodingError``, with `name` in front of its path.
    @inlinable
    public static func decode<T: CephDecodable>(
        _ type: T.Type = T.self, from bytes: ByteBuffer, named name: String = "",
        features: CephFeatures = .all
    ) throws -> T {
        var decoder = CephDecoder(bytes, features: features)
        do {
            let value = try T(from: &decoder)
            try decoder.expectEnd()
            return value
        } catch let error as CephDecodingError {
            throw error.within(name)
        }
    }

    /// - Throws: ``CephDecodingError`` if the innermost envelope has unread bytes.
    public func expectEnd() throws {
        guard remaining == 0 else { throw failure("expected the end, \(remaining) bytes are left") }
    }

    /// Returns an error located at the current position.
    public func failure(_ reason: String) -> CephDecodingError {
        CephDecodingError(offset: offset, reason: reason)
    }

    /// Reads one field. `name` appears in errors and nowhere else.
    @inlinable
    public mutating func decode<T: CephDecodable>(_ name: StaticString, as type: T.Type = T.self) throws -> T
    {
        do {
            return try T(from: &self)
        } catch let error as CephDecodingError {
            throw error.within(name.description)
        }
    }

    /// Runs `body`, and prepends `name` to the path of any error.
    @inlinable
    public mutating func field<R>(
        _ name: @autoclosure () -> String, _ body: (inout CephDecoder) throws -> R
    ) throws -> R {
        do {
            return try body(&self)
        } catch let error as CephDecodingError {
            throw error.within(name())
        }
    }

    /// Reads a little-endian integer.
    @inlinable
    public mutating func integer<T: FixedWidthInteger>(_ type: T.Type = T.self) throws -> T {
        let size = MemoryLayout<T>.size
        guard remaining >= size else { throw tooShort(forIntegerOf: size) }
        let value: T = bytes.littleEndian(at: position)
        position &+= size
        return value
    }

    /// Reads the next `count` bytes as a slice that shares the buffer's storage.
    @inlinable
    public mutating func slice(_ count: Int) throws -> ByteBuffer {
        guard count >= 0, count <= remaining, let slice = bytes.getSlice(at: position, length: count) else {
            throw tooShort(forBytes: count)
        }
        position &+= count
        return slice
    }

    /// Reads all remaining bytes of the innermost envelope.
    public mutating func rest() -> ByteBuffer {
        defer { position = end }
        return bytes.getSlice(at: position, length: remaining) ?? ByteBuffer()
    }

    /// A view of the bytes read since `offset` (an earlier value of ``offset``), for checksums over them.
    public func consumed(since offset: Int) -> ByteBuffer {
        let from = min(max(start + offset, start), position)
        return bytes.getSlice(at: from, length: position - from) ?? ByteBuffer()
    }

    /// Skips the next `count` bytes.
    @inlinable
    public mutating func skip(_ count: Int) throws {
        guard count >= 0, count <= remaining else { throw tooShort(count, "\(count) bytes to skip") }
        position &+= count
    }

    /// Passes the next `count` bytes to `body` without copying them.
    @inlinable
    public mutating func withSpan<R>(_ count: Int, _ body: (Span<UInt8>) throws -> R) throws -> R {
        guard count >= 0, count <= remaining else { throw tooShort(forBytes: count) }
        let from = position
        let result = try bytes.withWrittenSpan { try body($0.extracting(from..<(from &+ count))) }
        position &+= count
        return result
    }

    /// Passes up to `limit` of the next bytes to `body`, and advances by the size that `body` returns.
    @inlinable
    public mutating func withUpcomingSpan<R>(
        _ limit: Int, _ body: (Span<UInt8>) -> (value: R, size: Int)?
    ) -> R? {
        let from = position
        let available = max(0, min(limit, remaining))
        let result = bytes.withWrittenSpan { body($0.extracting(from..<(from &+ available))) }
        guard let result, result.size >= 0, result.size <= available else { return nil }
        position &+= result.size
        return result.value
    }

    /// Reads a 32-bit element count. Each element takes at least `minimumSize` bytes, so a count that cannot
    /// fit into the remaining input is rejected before anything is allocated for it.
    @inlinable
    public mutating func count(minimumSize: Int = 1) throws -> Int {
        let count = Int(try integer(UInt32.self))
        guard count <= (minimumSize > 1 ? remaining / minimumSize : remaining) else { throw tooMany(count) }
        return count
    }

    /// Reads a count and that many integers, copying them as one block.
    @inlinable
    public mutating func integers<T: FixedWidthInteger>(_ type: T.Type = T.self) throws -> [T] {
        let size = MemoryLayout<T>.size
        let count = try count(minimumSize: size)
        return try withSpan(count * size) { $0.littleEndianIntegers() }
    }

    // Errors are built out of line, which keeps the field readers small enough to inline.

    @usableFromInline
    func tooMany(_ count: Int) -> CephDecodingError {
        CephDecodingError(
            offset: offset - 4, reason: "a count of \(count) elements, but only \(remaining) bytes are left")
    }

    @usableFromInline
    func tooShort(forIntegerOf size: Int) -> CephDecodingError { tooShort(size, "a \(size)-byte integer") }

    @usableFromInline
    func tooShort(forBytes count: Int) -> CephDecodingError { tooShort(count, "\(count) bytes") }

    @usableFromInline
    func tooShort(_ wanted: Int, _ what: String) -> CephDecodingError {
        failure("expected \(what), \(remaining) bytes are left")
    }
}
