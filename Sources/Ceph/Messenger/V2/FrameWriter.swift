import CephEncoding
import NIOCore

/// Encodes frames of msgr 2.1 (src/msg/async/frames_v2.cc, revision 1).
///
/// Without a cipher, a frame is the preamble, then the first segment and its crc, unless it is empty. If
/// there are more segments, these and an epilogue follow (late status u8, three crcs). Crcs of segments have
/// the seed -1.
///
/// With a cipher, it has up to three parts, each padded to blocks of 16 and followed by its tag: the preamble
/// with the first 48 bytes of the first segment; the rest of that segment, if any; the other segments, if
/// any, with an epilogue (late status u8).
struct FrameWriter: Sendable {
    struct Compression: Sendable {
        var method: FrameCompression
        var minimumSize: Int
    }

    var cipher: FrameCipher?
    /// The negotiated compression settings.
    var compression: Compression?

    /// Appends a frame to `output`.
    mutating func write(_ plain: Frame, to output: inout ByteBuffer) throws(WireError) {
        guard let compression, let packed = Self.compress(plain, compression) else {
            return try write(plain, isCompressed: false, to: &output)
        }
        try write(packed, isCompressed: true, to: &output)
    }

    private mutating func write(
        _ frame: Frame, isCompressed: Bool, to output: inout ByteBuffer
    ) throws(WireError) {
        let lengths = try SIMD4(
            Self.length(frame.first), Self.length(frame.second), Self.length(frame.third),
            Self.length(frame.fourth))
        var preamble = FramePreamble(tag: frame.tag, lengths: lengths)
        preamble.isCompressed = isCompressed
        guard cipher != nil else { return writePlain(frame, preamble, to: &output) }
        let start = output.writerIndex
        do {
            try writeSealed(frame, preamble, to: &output)
        } catch {
            // Discard the partial frame: unencrypted bytes must not be sent.
            output.moveWriterIndex(to: start)
            throw error
        }
    }

    /// The frame with all of its segments compressed; nil if it is sent uncompressed.
    private static func compress(_ frame: Frame, _ compression: Compression) -> Frame? {
        let segments = [frame.first, frame.second, frame.third, frame.fourth]
        guard segments.reduce(0, { $0 + $1.readableBytes }) >= compression.minimumSize else { return nil }
        var packed = segments
        let last = segments.lastIndex { $0.readableBytes > 0 } ?? 0
        for index in 0...last {
            guard let segment = compression.method.compress(segments[index]) else { return nil }
            packed[index] = segment
        }
        return Frame(
            tag: frame.tag, first: packed[0], second: packed[1], third: packed[2], fourth: packed[3])
    }

    private static func length(_ segment: ByteBuffer) throws(WireError) -> UInt32 {
        guard let length = UInt32(exactly: segment.readableBytes) else {
            throw WireError("a segment of \(segment.readableBytes) bytes does not fit into a frame")
        }
        return length
    }

    private func writePlain(_ frame: Frame, _ preamble: FramePreamble, to output: inout ByteBuffer) {
        output.reserveCapacity(
            minimumWritableBytes: FramePreamble.size + 17 + Int(preamble.lengths[0])
                + Int(preamble.trailingLength))
        preamble.write(into: &output)
        if frame.first.readableBytes > 0 {
            output.writeImmutableBuffer(frame.first)
            output.writeInteger(Self.crc(frame.first), endianness: .little)
        }
        guard preamble.segmentCount > 1 else { return }
        for segment in [frame.second, frame.third, frame.fourth] { output.writeImmutableBuffer(segment) }
        output.writeInteger(LateStatus.complete)
        for (index, segment) in [frame.second, frame.third, frame.fourth].enumerated() {
            let crc = index + 1 < preamble.segmentCount ? Self.crc(segment) : 0
            output.writeInteger(crc, endianness: .little)
        }
    }

    static func crc(_ segment: ByteBuffer) -> UInt32 { CRC32C.checksum(segment, seed: UInt32.max) }

    /// The maximum overhead of a frame: the preamble with an empty first segment, the padding of four segments, an
    /// epilogue and three tags.
    private static let mostAround =
        FramePreamble.size + FramePreamble.inlineSize + 5 * FrameCipher.blockSize + 3 * FrameCipher.tagSize

    /// Each part is written to `output`, and encrypted there.
    private mutating func writeSealed(
        _ frame: Frame, _ preamble: FramePreamble, to output: inout ByteBuffer
    ) throws(WireError) {
        let segments = Int(preamble.lengths[0]) + Int(preamble.trailingLength)
        output.reserveCapacity(minimumWritableBytes: segments + Self.mostAround)
        var start = output.writerIndex
        preamble.write(into: &output)
        let inline = min(frame.first.readableBytes, FramePreamble.inlineSize)
        frame.first.withReadableSpan {
            output.append($0.extracting(first: inline), zeros: FramePreamble.inlineSize - inline)
        }
        try cipher?.seal(from: start, in: &output)
        if frame.first.readableBytes > inline {
            var rest = frame.first
            rest.moveReaderIndex(forwardBy: inline)
            start = output.writerIndex
            Self.writePadded(rest, to: &output)
            try cipher?.seal(from: start, in: &output)
        }
        guard preamble.segmentCount > 1 else { return }
        start = output.writerIndex
        // The second segment is a message's payload, which may be a large map. Encrypting it from its source saves a copy.
        let size = frame.second.readableBytes
        output.moveWriterIndex(forwardBy: size)
        output.writeRepeatingByte(0, count: FrameReader.padded(size) - size)
        Self.writePadded(frame.third, to: &output)
        Self.writePadded(frame.fourth, to: &output)
        // The late status is padded to one block.
        output.append(upTo: FrameCipher.blockSize) { block in
            block.append(littleEndian: UInt64(LateStatus.complete))
            block.append(littleEndian: UInt64(0))
        }
        try cipher?.seal(from: start, in: &output, head: frame.second)
    }

    private static func writePadded(_ segment: ByteBuffer, to output: inout ByteBuffer) {
        output.append(segment, zeros: FrameReader.padded(segment.readableBytes) - segment.readableBytes)
    }
}
