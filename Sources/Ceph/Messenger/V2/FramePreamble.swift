import CephEncoding
import NIOCore

/// The first 32 bytes of a frame: tag u8, number of segments u8, four of (length u32, alignment u16),
/// flags u8 (1 for compressed segments), a reserved byte, and the crc (seed 0) of all that.
struct FramePreamble: Hashable, Sendable {
    static let size = 32
    /// The number of bytes of the first segment that are encrypted together with the preamble.
    static let inlineSize = 48
    /// The alignment of a segment's memory. It is part of the format, but not used here.
    private static var alignments: SIMD4<UInt16> { SIMD4(8, 8, 8, 4096) }

    var tag: FrameTag
    /// 1 to 4. The last segment is empty only if it is the only one.
    var segmentCount: Int
    var lengths: SIMD4<UInt32>
    var isCompressed = false

    /// The size of all segments but the first. The throttles count these.
    var trailingLength: UInt64 { UInt64(lengths[1]) + UInt64(lengths[2]) + UInt64(lengths[3]) }

    /// - Parameter lengths: of the segments. Empty ones at the end are not counted.
    init(tag: FrameTag, lengths: SIMD4<UInt32>) {
        self.tag = tag
        self.lengths = lengths
        segmentCount = 1 + (lengths[1] > 0 ? 1 : 0)
        if lengths[2] > 0 { segmentCount = 3 }
        if lengths[3] > 0 { segmentCount = 4 }
    }

    func write(into buffer: inout ByteBuffer) {
        buffer.writeWithUnsafeMutableBytes(minimumWritableBytes: Self.size) { bytes in
            bytes.storeBytes(of: tag.rawValue, as: UInt8.self)
            bytes.storeBytes(of: UInt8(segmentCount), toByteOffset: 1, as: UInt8.self)
            for index in 0..<4 {
                let isUsed = index < segmentCount
                let alignment = isUsed ? Self.alignments[index] : 0
                bytes.storeBytes(
                    of: lengths[index].littleEndian, toByteOffset: 2 + 6 * index, as: UInt32.self)
                bytes.storeBytes(of: alignment.littleEndian, toByteOffset: 6 + 6 * index, as: UInt16.self)
            }
            bytes.storeBytes(of: isCompressed ? 1 : 0, toByteOffset: 26, as: UInt8.self)
            bytes.storeBytes(of: 0, toByteOffset: 27, as: UInt8.self)
            let crc = CRC32C.checksum(UnsafeRawBufferPointer(rebasing: bytes[..<28]), seed: 0)
            bytes.storeBytes(of: crc.littleEndian, toByteOffset: 28, as: UInt32.self)
            return Self.size
        }
    }

    /// Reads and checks the 32 bytes at the reader index, which moves past them.
    init(from buffer: inout ByteBuffer) throws(WireError) {
        guard buffer.readableBytes >= Self.size else { throw WireError("a truncated preamble") }
        let bytes = buffer.withUnsafeReadableBytes { $0.loadUnaligned(as: SIMD32<UInt8>.self) }
        buffer.moveReaderIndex(forwardBy: Self.size)
        func word<T: FixedWidthInteger & BitwiseCopyable>(_ at: Int, as type: T.Type = T.self) -> T {
            T(littleEndian: withUnsafeBytes(of: bytes) { $0.loadUnaligned(fromByteOffset: at, as: T.self) })
        }
        let crc = withUnsafeBytes(of: bytes) {
            CRC32C.checksum(UnsafeRawBufferPointer(rebasing: $0[..<28]), seed: 0)
        }
        guard crc == word(28, as: UInt32.self) else { throw WireError("bad crc in a frame preamble") }
        guard let tag = FrameTag(rawValue: word(0)) else {
            throw WireError("unknown frame tag \(word(0, as: UInt8.self))")
        }
        let count = Int(word(1, as: UInt8.self))
        guard (1...4).contains(count) else { throw WireError("invalid segment count \(count) in a frame") }
        var lengths = SIMD4<UInt32>()
        for index in 0..<count { lengths[index] = word(2 + 6 * index) }
        guard count == 1 || lengths[count - 1] > 0 else {
            throw WireError("a frame whose last segment is empty")
        }
        self.tag = tag
        self.segmentCount = count
        self.lengths = lengths
        isCompressed = word(26, as: UInt8.self) & 1 != 0
    }
}

/// A complete frame. Missing segments are empty.
struct Frame: Hashable, Sendable {
    var tag: FrameTag
    var first = ByteBuffer()
    var second = ByteBuffer()
    var third = ByteBuffer()
    var fourth = ByteBuffer()
}

/// `FRAME_LATE_STATUS_*`: whether the sender aborted a message after it had sent the preamble. The two values
/// differ in all of their four bits; the other four are free.
enum LateStatus {
    static let aborted: UInt8 = 0x1
    static let complete: UInt8 = 0xe

    /// - Returns: whether the frame is complete.
    static func isComplete(_ byte: UInt8) throws(WireError) -> Bool {
        switch byte & 0xf {
        case complete: return true
        case aborted: return false
        default: throw WireError("invalid late status \(byte) in a frame")
        }
    }
}
