import CCompression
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
        let isDone = segment.withUnsafeReadableBytes { input in
            let room = self.room(for: input.count)
            let count = output.writeWithUnsafeMutableBytes(minimumWritableBytes: room) {
                compress(input, to: UnsafeMutableRawBufferPointer(rebasing: $0.prefix(room))) ?? 0
            }
            return count > 0
        }
        guard isDone else { return nil }
        if self == .lz4 {
            output.setInteger(UInt32(output.writerIndex - start), at: start - 4, endianness: .little)
        }
        return output
    }

    private func room(for count: Int) -> Int {
        switch self {
        case .snappy: snappy_max_compressed_length(count)
        // deflateBound's worst case: blocks that are only stored.
        case .zlib: count + count / 1000 + 64
        case .zstandard: ZSTD_compressBound(count)
        case .lz4: Int(LZ4_compressBound(Int32(clamping: count)))
        }
    }

    private func compress(
        _ input: UnsafeRawBufferPointer, to output: UnsafeMutableRawBufferPointer
    ) -> Int? {
        let (from, to) = (input.bindMemory(to: CChar.self), output.bindMemory(to: CChar.self))
        switch self {
        case .snappy:
            var count = output.count
            let status = snappy_compress(from.baseAddress, from.count, to.baseAddress, &count)
            return status == SNAPPY_OK ? count : nil
        case .zlib: return Self.deflate(input, to: output)
        case .zstandard:
            let count = ZSTD_compress(output.baseAddress, output.count, input.baseAddress, input.count, 1)
            return ZSTD_isError(count) == 0 ? count : nil
        case .lz4:
            let count = LZ4_compress_default(
                from.baseAddress, to.baseAddress, Int32(from.count), Int32(to.count))
            return count > 0 ? Int(count) : nil
        }
    }

    private static func deflate(
        _ input: UnsafeRawBufferPointer, to output: UnsafeMutableRawBufferPointer
    ) -> Int? {
        var stream = z_stream()
        let size = Int32(MemoryLayout<z_stream>.size)
        guard deflateInit2_(&stream, 5, Z_DEFLATED, -15, 8, Z_DEFAULT_STRATEGY, ZLIB_VERSION, size) == Z_OK
        else { return nil }
        defer { deflateEnd(&stream) }
        stream.next_in = UnsafeMutablePointer(mutating: input.bindMemory(to: UInt8.self).baseAddress)
        stream.avail_in = UInt32(input.count)
        stream.next_out = output.bindMemory(to: UInt8.self).baseAddress
        stream.avail_out = UInt32(output.count)
        return CCompression.deflate(&stream, Z_FINISH) == Z_STREAM_END
            ? output.count - Int(stream.avail_out) : nil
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
            var size = 0
            let isKnown = input.withUnsafeReadableBytes {
                snappy_uncompressed_length($0.bindMemory(to: CChar.self).baseAddress, $0.count, &size)
                    == SNAPPY_OK
            }
            return try expand(input, size: isKnown ? size : nil, limit: limit) { input, output in
                var count = output.count
                let status = snappy_uncompress(
                    input.bindMemory(to: CChar.self).baseAddress, input.count,
                    output.bindMemory(to: CChar.self).baseAddress, &count)
                return status == SNAPPY_OK && count == output.count
            }
        case .zstandard:
            let size = input.readInteger(endianness: .little, as: UInt32.self)
            return try expand(input, size: size.map(Int.init), limit: limit) { input, output in
                ZSTD_decompress(output.baseAddress, output.count, input.baseAddress, input.count)
                    == output.count
            }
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

    /// - Parameters:
    ///   - size: as the segment claims; nil if it has none.
    ///   - body: fills all of the output, or returns false.
    private func expand(
        _ input: ByteBuffer, size: Int?, limit: Int,
        _ body: (UnsafeRawBufferPointer, UnsafeMutableRawBufferPointer) -> Bool
    ) throws(WireError) -> ByteBuffer {
        let size = try check(size, of: input.readableBytes, limit: limit)
        var (output, isWhole) = (ByteBuffer(), false)
        output.writeWithUnsafeMutableBytes(minimumWritableBytes: max(size, 1)) { room in
            isWhole = input.withUnsafeReadableBytes {
                body($0, UnsafeMutableRawBufferPointer(rebasing: room.prefix(size)))
            }
            return isWhole ? size : 0
        }
        guard isWhole else { throw malformed }
        return output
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
        return try expand(input, size: size, limit: limit) { input, output in
            var (from, to) = (0, 0)
            let source = input.bindMemory(to: CChar.self)
            guard let start = source.baseAddress, let target = output.bindMemory(to: CChar.self).baseAddress
            else { return blocks.isEmpty }
            for block in blocks {
                let count = LZ4_decompress_safe_usingDict(
                    start + from, target + to, Int32(block.packed), Int32(block.plain), target, Int32(to))
                guard Int(count) == block.plain else { return false }
                from += block.packed
                to += block.plain
            }
            return true
        }
    }

    /// Decompresses a deflate stream. It does not declare its size, so the buffer grows with the output.
    private func inflate(_ input: inout ByteBuffer, limit: Int) throws(WireError) -> ByteBuffer {
        var stream = z_stream()
        guard input.readInteger(as: UInt8.self) != nil,
            inflateInit2_(&stream, -15, ZLIB_VERSION, Int32(MemoryLayout<z_stream>.size)) == Z_OK
        else { throw malformed }
        defer { inflateEnd(&stream) }
        var output = ByteBuffer()
        var status = Z_OK
        input.withUnsafeReadableBytes { bytes in
            stream.next_in = UnsafeMutablePointer(mutating: bytes.bindMemory(to: UInt8.self).baseAddress)
            stream.avail_in = UInt32(bytes.count)
            while status == Z_OK, output.readableBytes <= limit {
                output.writeWithUnsafeMutableBytes(minimumWritableBytes: 64 << 10) { room in
                    stream.next_out = room.bindMemory(to: UInt8.self).baseAddress
                    stream.avail_out = UInt32(clamping: room.count)
                    let offered = Int(stream.avail_out)
                    status = CCompression.inflate(&stream, Z_NO_FLUSH)
                    return offered - Int(stream.avail_out)
                }
            }
        }
        guard output.readableBytes <= limit else {
            throw WireError("a segment with more than \(limit) bytes of zlib data")
        }
        guard status == Z_STREAM_END else { throw malformed }
        return output
    }
}
