import NIOCore

/// A compression method for frames. Each segment is compressed separately, as Ceph's compressors do
/// (`Compressor::CompressionAlgorithm`,
/// src/compressor).
enum FrameCompression: UInt32, CaseIterable, Sendable {
    /// A plain block, which begins with its size.
    case snappy = 1
    /// A zero byte, then deflate's bare stream.
    case zlib = 2
    /// The size u32, then one frame.
    case zstandard = 3
    /// A count u32, the sizes of as many blocks before and after (u32 each), then the blocks. Each block may
    /// refer to the data of earlier blocks.
    case lz4 = 4

    /// Creates the method from its name in the options.
    init?(name: some StringProtocol) {
        guard let method = Self.allCases.first(where: { $0.name == name }) else { return nil }
        self = method
    }

    var name: String {
        switch self {
        case .snappy: "snappy"
        case .zlib: "zlib"
        case .zstandard: "zstd"
        case .lz4: "lz4"
        }
    }

    /// An upper bound for how much a valid segment expands: Snappy's densest element makes 64 bytes of 3, LZ4's longest
    /// match takes a byte for 255, deflate's two bits for 258, and a Zstandard block of 4 bytes can stand for 128 KiB.
    private var largestExpansion: Int {
        switch self {
        case .snappy: 64
        case .lz4: 255
        case .zlib: 1032
        case .zstandard: 1 << 15
        }
    }
}

extension FrameCompression {
    /// - Returns: nil if the library runs out of buffer space or memory; the segment is then sent uncompressed.
    func compress(_ segment: ByteBuffer) -> ByteBuffer? {
        guard let size = UInt32(exactly: segment.readableBytes), size < 1 << 30 else { return nil }
        var output = ByteBuffer()
        switch self {
        case .snappy: break
        case .zlib: output.writeInteger(UInt8(0))
        case .zstandard: output.writeInteger(size, endianness: .little)
        // The compressed size is not known yet.
        case .lz4: output.writeMultipleIntegers(UInt32(1), size, UInt32(0), endianness: .little)
        }
        let start = output.writerIndex
        guard compress(segment, appendingTo: &output) else { return nil }
        if self == .lz4 {
            output.setInteger(UInt32(output.writerIndex - start), at: start - 4, endianness: .little)
        }
        return output
    }

    private func compress(_ segment: ByteBuffer, appendingTo output: inout ByteBuffer) -> Bool {
        switch self {
        case .snappy: CompressionLibrary.compressSnappy(segment, appendingTo: &output)
        case .zlib: CompressionLibrary.deflate(segment, appendingTo: &output)
        case .zstandard: CompressionLibrary.compressZstandard(segment, appendingTo: &output)
        case .lz4: CompressionLibrary.compressLZ4(segment, appendingTo: &output)
        }
    }
}

extension FrameCompression {
    /// Decompresses a segment.
    /// - Parameter limit: the maximum decompressed size. No more is allocated, whatever the segment claims.
    func expand(_ segment: ByteBuffer, limit: Int) throws(WireError) -> ByteBuffer {
        guard segment.readableBytes > 0 else { return segment }
        var input = segment
        switch self {
        case .snappy:
            let size = try check(
                CompressionLibrary.snappySize(of: input), of: input.readableBytes, limit: limit)
            guard let output = CompressionLibrary.expandSnappy(input, size: size) else { throw malformed }
            return output
        case .zstandard:
            let claimed = input.readInteger(endianness: .little, as: UInt32.self)
            let size = try check(claimed.map(Int.init), of: input.readableBytes, limit: limit)
            guard let output = CompressionLibrary.expandZstandard(input, size: size) else { throw malformed }
            return output
        case .zlib: return try inflate(&input, limit: limit)
        case .lz4: return try expandBlocks(&input, limit: limit)
        }
    }

    private var malformed: WireError { WireError("a frame's segment is not valid \(self) data") }

    private func check(_ size: Int?, of count: Int, limit: Int) throws(WireError) -> Int {
        guard let size, size >= 0 else { throw malformed }
        let (honest, overflow) = (count + 1).multipliedReportingOverflow(by: largestExpansion)
        guard size <= limit, overflow || size <= honest else {
            throw WireError(
                "a segment of \(count) bytes that claims to be \(size) bytes of \(self) data; the limit is \(limit)"
            )
        }
        return size
    }

    private func expandBlocks(_ input: inout ByteBuffer, limit: Int) throws(WireError) -> ByteBuffer {
        guard let count = input.readInteger(endianness: .little, as: UInt32.self),
            Int(count) <= input.readableBytes / 8
        else { throw malformed }
        var (blocks, size, packed): ([(plain: Int, packed: Int)], Int, Int) = ([], 0, 0)
        for _ in 0..<count {
            guard let block = input.readMultipleIntegers(endianness: .little, as: (UInt32, UInt32).self),
                let plain = Int32(exactly: block.0), let compressed = Int32(exactly: block.1)
            else { throw malformed }
            blocks.append((Int(plain), Int(compressed)))
            size += Int(plain)
            packed += Int(compressed)
        }
        guard packed == input.readableBytes else { throw malformed }
        var output = ByteBuffer()
        output.reserveCapacity(max(try check(size, of: packed, limit: limit), 1))
        for block in blocks {
            guard let bytes = input.readSlice(length: block.packed),
                CompressionLibrary.expandLZ4(bytes, size: block.plain, appendingTo: &output)
            else { throw malformed }
        }
        return output
    }

    /// Decompresses a deflate stream. It does not declare its size, so the buffer grows with the output.
    private func inflate(_ input: inout ByteBuffer, limit: Int) throws(WireError) -> ByteBuffer {
        guard input.readInteger(as: UInt8.self) != nil else { throw malformed }
        var output = ByteBuffer()
        let isComplete = CompressionLibrary.inflate(input, appendingTo: &output, limit: limit)
        guard output.readableBytes <= limit else {
            throw WireError("a segment with more than \(limit) bytes of zlib data")
        }
        guard isComplete else { throw malformed }
        return output
    }
}
