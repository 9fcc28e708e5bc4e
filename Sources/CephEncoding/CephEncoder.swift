import NIOCore

/// Appends Ceph's bufferlist encoding to a `ByteBuffer`.
public struct CephEncoder {
    /// The bytes written so far.
    public var buffer: ByteBuffer
    /// The reader's features, by which records choose older forms, as in Ceph.
    public var features: CephFeatures
    /// The release in whose forms records are written. Ceph's programs write most records as their own
    /// release knows them, whoever reads: a cluster's monitors leave the same bytes only if they write at one
    /// level.
    public var level: CephRelease

    /// - Parameters:
    ///   - features: what the reader understands.
    ///   - level: the release in whose forms records are written. Features of a 14.2 mean a store that its monitors
    ///     wrote, and go with that release's forms.
    ///   - capacity: bytes to make room for in advance.
    public init(features: CephFeatures = .all, level: CephRelease = .pacific, capacity: Int = 0) {
        self.features = features
        self.level = features.areNautilus ? min(level, .nautilus) : level
        buffer = ByteBuffer()
        if capacity > 0 { buffer.reserveCapacity(capacity) }
    }

    /// The encoding of one value.
    @inlinable
    public static func encode(
        _ value: some CephEncodable, features: CephFeatures = .all, level: CephRelease = .pacific
    ) -> ByteBuffer {
        var encoder = CephEncoder(features: features, level: level)
        value.encode(into: &encoder)
        return encoder.buffer
    }

    /// Appends a value's encoding.
    @inlinable
    public mutating func encode(_ value: some CephEncodable) {
        value.encode(into: &self)
    }

    /// Appends a field that records have since a release: `body.encode(peers, since: .reef)`.
    @inlinable
    public mutating func encode(_ value: some CephEncodable, since release: CephRelease) {
        if level >= release { value.encode(into: &self) }
    }

    /// A little-endian integer of the type's size.
    @inlinable
    public mutating func integer<T: FixedWidthInteger>(_ value: T) {
        buffer.append(count: MemoryLayout<T>.size) { $0.storeBytes(of: value.littleEndian, as: T.self) }
    }

    /// A 32-bit element count or byte length.
    @inlinable
    public mutating func count(_ count: Int) {
        integer(UInt32(count))
    }

    /// Bytes as they are, without a length.
    @inlinable
    public mutating func raw(_ bytes: some Sequence<UInt8>) {
        buffer.writeBytes(bytes)
    }

    /// A buffer's readable bytes as they are, without a length.
    @inlinable
    public mutating func raw(_ bytes: ByteBuffer) {
        buffer.append(bytes)
    }

    /// A count and the integers, copied as one block where the machine's order is the wire's.
    @inlinable
    public mutating func integers<T: FixedWidthInteger>(_ values: [T]) {
        count(values.count)
        if 1.littleEndian == 1 {
            _ = values.withUnsafeBytes { buffer.writeBytes($0) }
        } else {
            for value in values { integer(value) }
        }
    }

    /// `count` zero bytes.
    @inlinable
    public mutating func zeros(_ count: Int) {
        buffer.writeRepeatingByte(0, count: count)
    }

    /// Runs `body`, and returns the bytes that it appended (for a checksum, say).
    public mutating func bytesWritten(_ body: (inout CephEncoder) -> Void) -> ByteBuffer {
        let from = buffer.writerIndex
        body(&self)
        return buffer.getSlice(at: from, length: buffer.writerIndex - from) ?? ByteBuffer()
    }
}
