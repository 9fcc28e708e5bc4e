import ByteText
import CephEncoding
import NIOCore

/// The first 32 bytes of a frame: tag u8, number of segments u8, four of (length u32, alignment u16),
/// flags u8 (1 for compressed segments), a reserved byte, and the crc (seed 0) of all that.
struct FramePreamble: Hashable, Sendable {
    static let size = 32
    /// The number of bytes that the crc covers.
    private static let checkedSize = 28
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
        buffer.append(upTo: Self.checkedSize) { bytes in
            bytes.append(tag.rawValue)
            bytes.append(UInt8(segmentCount))
            for index in 0..<4 {
                bytes.append(littleEndian: lengths[index])
                bytes.append(littleEndian: index < segmentCount ? Self.alignments[index] : 0)
            }
            bytes.append(isCompressed ? 1 : 0)
            bytes.append(0)
        }
        let crc = buffer.withReadableSpan { CRC32C.checksum($0.extracting(last: Self.checkedSize), seed: 0) }
        buffer.append(littleEndian: crc)
    }

    /// Reads and checks the 32 bytes at the reader index, which moves past them.
    init(from buffer: inout ByteBuffer) throws(WireError) {
        guard buffer.readableBytes >= Self.size else { throw WireError("a truncated preamble") }
        defer { buffer.moveReaderIndex(forwardBy: Self.size) }
        self = try buffer.withReadableSpan(Self.init(bytes:))
    }

    /// - Parameter bytes: at least ``size`` bytes.
    private init(bytes: Span<UInt8>) throws(WireError) {
        let crc = CRC32C.checksum(bytes.extracting(first: Self.checkedSize), seed: 0)
        guard crc == bytes.littleEndian(at: Self.checkedSize, as: UInt32.self) else {
            throw WireError("bad crc in a frame preamble")
        }
        guard let tag = FrameTag(rawValue: bytes[0]) else { throw WireError("unknown frame tag \(bytes[0])") }
        let count = Int(bytes[1])
        guard (1...4).contains(count) else { throw WireError("invalid segment count \(count) in a frame") }
        var lengths = SIMD4<UInt32>()
        for index in 0..<count { lengths[index] = bytes.littleEndian(at: 2 + 6 * index) }
        guard count == 1 || lengths[count - 1] > 0 else {
            throw WireError("a frame whose last segment is empty")
        }
        self.tag = tag
        self.segmentCount = count
        self.lengths = lengths
        isCompressed = bytes[26] & 1 != 0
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
