import CephEncoding
import NIOCore

/// Parses frames of msgr 2.1; ``FrameWriter`` describes their format.
///
/// Reading takes two steps, so that the owner can check a frame's size, and wait, before the rest is read.
/// Memory is only used for bytes that have arrived, never for what a length claims.
struct FrameReader: Sendable {
    /// Limits for the size of a frame.
    struct Limits: Hashable, Sendable {
        /// For a frame that is not a message.
        var control: UInt32 = 64 << 10
        /// For all segments of a message together.
        var message: UInt64
    }

    enum Step: Hashable, Sendable {
        /// More bytes are needed.
        case incomplete
        /// The preamble was read. The next step reads the rest.
        case announced(FramePreamble)
        case frame(Frame)
        /// The sender aborted the frame, so it has no contents.
        case aborted
    }

    var cipher: FrameCipher?
    /// The negotiated compression method.
    var compression: FrameCompression?
    var limits: Limits
    var verifiesChecksums = true
    private var announced: FramePreamble?
    /// The decrypted bytes that came with that preamble. The buffer is reused.
    private var inline = ByteBuffer()

    init(limits: Limits) { self.limits = limits }

    static func padded(_ length: Int) -> Int {
        (length + FrameCipher.blockSize - 1) & ~(FrameCipher.blockSize - 1)
    }

    /// Takes the next step on `input`, whose reader index moves past the bytes that were used.
    mutating func next(_ input: inout ByteBuffer) throws(WireError) -> Step {
        if let announced { return try readBody(announced, &input) }
        let size =
            cipher == nil
            ? FramePreamble.size : FramePreamble.size + FramePreamble.inlineSize + FrameCipher.tagSize
        guard var bytes = input.readSlice(length: size) else { return .incomplete }
        let preamble: FramePreamble
        if cipher == nil {
            preamble = try FramePreamble(from: &bytes)
        } else {
            inline.clear()
            try cipher?.open(bytes, appendingTo: &inline)
            preamble = try FramePreamble(from: &inline)
        }
        try check(preamble)
        announced = preamble
        return .announced(preamble)
    }

    private func check(_ preamble: FramePreamble) throws(WireError) {
        guard preamble.tag != .message else {
            guard preamble.trailingLength <= limits.message, preamble.lengths[0] <= limits.control else {
                let size = preamble.trailingLength + UInt64(preamble.lengths[0])
                throw WireError("a message of \(size) bytes exceeds the limit of \(limits.message)")
            }
            return
        }
        guard preamble.segmentCount == 1, preamble.lengths[0] <= limits.control else {
            throw WireError(
                "control frame \(preamble.tag) has \(preamble.segmentCount) segments and \(preamble.lengths[0]) bytes; "
                    + "the limit is one segment of \(limits.control) bytes")
        }
    }

    private mutating func readBody(
        _ preamble: FramePreamble, _ input: inout ByteBuffer
    ) throws(WireError) -> Step {
        guard var body = input.readSlice(length: bodySize(preamble)) else { return .incomplete }
        announced = nil
        let step = cipher == nil ? try readPlain(preamble, &body) : try readSealed(preamble, &body)
        guard preamble.isCompressed, case .frame(let frame) = step else { return step }
        return .frame(try expand(frame))
    }

    /// Decompresses a frame. The size limits apply to the decompressed contents too.
    private func expand(_ packed: Frame) throws(WireError) -> Frame {
        guard let compression else {
            throw WireError("received a compressed frame, but no compression was negotiated")
        }
        var frame = packed
        frame.first = try compression.expand(packed.first, limit: Int(limits.control))
        var room = packed.tag == .message ? Int(clamping: limits.message) : 0
        func next(_ segment: ByteBuffer) throws(WireError) -> ByteBuffer {
            let plain = try compression.expand(segment, limit: room)
            room -= plain.readableBytes
            return plain
        }
        frame.second = try next(packed.second)
        frame.third = try next(packed.third)
        frame.fourth = try next(packed.fourth)
        return frame
    }

    /// The number of bytes in a frame after its preamble.
    private func bodySize(_ preamble: FramePreamble) -> Int {
        let first = Int(preamble.lengths[0])
        let trailing = (1..<4).lazy.map { Int(preamble.lengths[$0]) }
        guard cipher != nil else {
            let start = first > 0 ? first + 4 : 0
            return preamble.segmentCount == 1 ? start : start + trailing.reduce(0, +) + 13
        }
        let rest = Self.padded(first) - FramePreamble.inlineSize
        let start = rest > 0 ? rest + FrameCipher.tagSize : 0
        guard preamble.segmentCount > 1 else { return start }
        let segments = trailing.reduce(0) { $0 + Self.padded($1) }
        return start + segments + FrameCipher.blockSize + FrameCipher.tagSize
    }

    private func readPlain(_ preamble: FramePreamble, _ body: inout ByteBuffer) throws(WireError) -> Step {
        var frame = Frame(tag: preamble.tag)
        if preamble.lengths[0] > 0 {
            frame.first = try Self.take(Int(preamble.lengths[0]), &body)
            try check(frame.first, body.readInteger(endianness: .little))
        }
        guard preamble.segmentCount > 1 else { return .frame(frame) }
        frame.second = try Self.take(Int(preamble.lengths[1]), &body)
        frame.third = try Self.take(Int(preamble.lengths[2]), &body)
        frame.fourth = try Self.take(Int(preamble.lengths[3]), &body)
        let status = body.readInteger(as: UInt8.self) ?? 0
        for (index, segment) in [frame.second, frame.third, frame.fourth].enumerated() {
            let crc = body.readInteger(endianness: .little, as: UInt32.self)
            if index + 1 < preamble.segmentCount { try check(segment, crc) }
        }
        return try LateStatus.isComplete(status) ? .frame(frame) : .aborted
    }

    private mutating func readSealed(
        _ preamble: FramePreamble, _ body: inout ByteBuffer
    ) throws(WireError) -> Step {
        let rest = Self.padded(Int(preamble.lengths[0])) - FramePreamble.inlineSize
        var start = inline
        if rest > 0 {
            try cipher?.open(try Self.take(rest + FrameCipher.tagSize, &body), appendingTo: &start)
        }
        let first = try Self.take(Int(preamble.lengths[0]), &start)
        guard preamble.segmentCount > 1, var plain = try cipher?.open(body) else {
            return .frame(Frame(tag: preamble.tag, first: first))
        }
        let frame = Frame(
            tag: preamble.tag, first: first, second: try Self.takePadded(Int(preamble.lengths[1]), &plain),
            third: try Self.takePadded(Int(preamble.lengths[2]), &plain),
            fourth: try Self.takePadded(Int(preamble.lengths[3]), &plain))
        return try LateStatus.isComplete(plain.readInteger() ?? 0) ? .frame(frame) : .aborted
    }

    private static func take(_ length: Int, _ input: inout ByteBuffer) throws(WireError) -> ByteBuffer {
        guard let slice = input.readSlice(length: length) else { throw WireError("a truncated segment") }
        return slice
    }

    private static func takePadded(_ length: Int, _ input: inout ByteBuffer) throws(WireError) -> ByteBuffer {
        guard input.readableBytes >= padded(length) else { throw WireError("a truncated segment") }
        let segment = try take(length, &input)
        input.moveReaderIndex(forwardBy: padded(length) - length)
        return segment
    }

    private func check(_ segment: ByteBuffer, _ crc: UInt32?) throws(WireError) {
        guard !verifiesChecksums || crc == FrameWriter.crc(segment) else {
            throw WireError("bad crc in a frame segment")
        }
    }
}
