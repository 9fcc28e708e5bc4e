import NIOCore

/// Appends Ceph's bufferlist encoding to a `ByteBuffer`.
public struct CephEncoder {
    /// The bytes written so far.
    public var buffer: ByteBuffer
    /// The reader's feature bits. As in Ceph, records use them to select older encodings.
    public var features: CephFeatures
    /// The release whose encodings are written. Ceph encodes most records in the writer's own version,
    /// whoever the reader is, so a cluster's monitors store identical bytes only if they all encode for the
    /// same release.
    public var level: CephRelease

    /// - Parameters:
    ///   - features: the reader's feature bits.
    ///   - level: the release whose encodings are written. The feature bits of 14.2 indicate a store written
    ///     by 14.2 monitors, and cap the release at Nautilus.
    ///   - capacity: the number of bytes to reserve.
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

    /// Appends a field only when encoding for `release` or later: `body.encode(peers, since: .reef)`.
    @inlinable
    public mutating func encode(_ value: some CephEncodable, since release: CephRelease) {
        if level >= release { value.encode(into: &self) }
    }

    /// Appends a little-endian integer.
    @inlinable
    public mutating func integer<T: FixedWidthInteger>(_ value: T) {
        buffer.append(littleEndian: value)
    }

    /// Appends a 32-bit element count or byte length.
    @inlinable
    public mutating func count(_ count: Int) {
        integer(UInt32(count))
    }

    /// Appends bytes without a length prefix.
    @inlinable
    public mutating func raw(_ bytes: some Sequence<UInt8>) {
        buffer.writeBytes(bytes)
    }

    /// Appends a buffer's readable bytes without a length prefix.
    @inlinable
    public mutating func raw(_ bytes: ByteBuffer) {
        buffer.append(bytes)
    }

    /// Appends a count and the integers, copied as one block on little-endian machines.
    @inlinable
    public mutating func integers<T: FixedWidthInteger>(_ values: [T]) {
        count(values.count)
        if 1.littleEndian == 1 {
            buffer.append(values.span)
        } else {
            for value in values { integer(value) }
        }
    }

    /// Appends `count` zero bytes.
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
