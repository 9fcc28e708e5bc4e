import CCompression
import NIOCore

/// The calls into the compression libraries, for ``FrameCompression``.
///
/// The calls are sound for one reason: each gets its pointers from ``transform(_:appendingTo:upTo:_:)`` or directly from a
/// buffer, passes their counts along, and keeps no pointer. The libraries stay within those counts for any input.
enum CompressionLibrary {
    private typealias Input = UnsafeBufferPointer<CChar>
    private typealias Output = UnsafeMutableBufferPointer<CChar>

    /// Passes the input and `room` bytes of free space to `body`, which returns how many it wrote, or nil for a failure.
    private static func transform(
        _ input: ByteBuffer, appendingTo output: inout ByteBuffer, upTo room: Int,
        _ body: (Input, Output) -> Int?
    ) -> Bool {
        var written: Int?
        unsafe output.writeWithUnsafeMutableBytes(minimumWritableBytes: max(room, 1)) { space in
            let target = unsafe UnsafeMutableRawBufferPointer(rebasing: space.prefix(room)).bindMemory(
                to: CChar.self)
            written = unsafe input.withUnsafeReadableBytes {
                unsafe body($0.bindMemory(to: CChar.self), target)
            }
            return written ?? 0
        }
        return written != nil
    }

    // MARK: Snappy

    static func compressSnappy(_ input: ByteBuffer, appendingTo output: inout ByteBuffer) -> Bool {
        let room = snappy_max_compressed_length(input.readableBytes)
        return unsafe transform(input, appendingTo: &output, upTo: room) { from, to in
            var count = to.count
            let status = unsafe snappy_compress(from.baseAddress, from.count, to.baseAddress, &count)
            return status == SNAPPY_OK ? count : nil
        }
    }

    /// The uncompressed size that a block claims.
    static func snappySize(of input: ByteBuffer) -> Int? {
        var size = 0
        let status = unsafe input.withUnsafeReadableBytes {
            unsafe snappy_uncompressed_length($0.bindMemory(to: CChar.self).baseAddress, $0.count, &size)
        }
        return status == SNAPPY_OK ? size : nil
    }

    /// - Returns: nil unless the block expands to exactly `size` bytes.
    static func expandSnappy(_ input: ByteBuffer, size: Int) -> ByteBuffer? {
        var output = ByteBuffer()
        let isComplete = unsafe transform(input, appendingTo: &output, upTo: size) { from, to in
            var count = to.count
            let status = unsafe snappy_uncompress(from.baseAddress, from.count, to.baseAddress, &count)
            return status == SNAPPY_OK && count == size ? size : nil
        }
        return isComplete ? output : nil
    }

    // MARK: Zstandard

    static func compressZstandard(_ input: ByteBuffer, appendingTo output: inout ByteBuffer) -> Bool {
        unsafe transform(input, appendingTo: &output, upTo: ZSTD_compressBound(input.readableBytes)) {
            from, to in
            let count = unsafe ZSTD_compress(to.baseAddress, to.count, from.baseAddress, from.count, 1)
            return ZSTD_isError(count) == 0 ? count : nil
        }
    }

    /// - Returns: nil unless the frame expands to exactly `size` bytes.
    static func expandZstandard(_ input: ByteBuffer, size: Int) -> ByteBuffer? {
        var output = ByteBuffer()
        let isComplete = unsafe transform(input, appendingTo: &output, upTo: size) { from, to in
            let count = unsafe ZSTD_decompress(to.baseAddress, to.count, from.baseAddress, from.count)
            return count == size ? size : nil
        }
        return isComplete ? output : nil
    }

    // MARK: LZ4

    static func compressLZ4(_ input: ByteBuffer, appendingTo output: inout ByteBuffer) -> Bool {
        let room = Int(LZ4_compressBound(Int32(clamping: input.readableBytes)))
        return unsafe transform(input, appendingTo: &output, upTo: room) { from, to in
            let count = unsafe LZ4_compress_default(
                from.baseAddress, to.baseAddress, Int32(from.count), Int32(to.count))
            return count > 0 ? Int(count) : nil
        }
    }

    /// Appends a block that expands to exactly `size` bytes, and that may refer to the readable bytes of `output`.
    static func expandLZ4(_ block: ByteBuffer, size: Int, appendingTo output: inout ByteBuffer) -> Bool {
        guard let earlier = Int32(exactly: output.readableBytes),
            let packed = Int32(exactly: block.readableBytes),
            let plain = Int32(exactly: size)
        else { return false }
        return unsafe transform(block, appendingTo: &output, upTo: size) { from, to in
            // The readable bytes directly precede the free space.
            let dictionary = unsafe to.baseAddress?.advanced(by: -Int(earlier))
            let count = unsafe LZ4_decompress_safe_usingDict(
                from.baseAddress, to.baseAddress, packed, plain, dictionary, earlier)
            return count == plain ? size : nil
        }
    }

    // MARK: zlib

    static func deflate(_ input: ByteBuffer, appendingTo output: inout ByteBuffer) -> Bool {
        // deflateBound's worst case: blocks that are only stored.
        let room = input.readableBytes + input.readableBytes / 1000 + 64
        return unsafe transform(input, appendingTo: &output, upTo: room) { from, to in
            var stream = unsafe z_stream()
            let size = unsafe Int32(MemoryLayout<z_stream>.size)
            guard
                unsafe deflateInit2_(&stream, 5, Z_DEFLATED, -15, 8, Z_DEFAULT_STRATEGY, ZLIB_VERSION, size)
                    == Z_OK
            else { return nil }
            defer { unsafe deflateEnd(&stream) }
            unsafe setInput(UnsafeRawBufferPointer(from), of: &stream)
            unsafe setOutput(UnsafeMutableRawBufferPointer(to), of: &stream)
            guard unsafe CCompression.deflate(&stream, Z_FINISH) == Z_STREAM_END else { return nil }
            return unsafe room - Int(stream.avail_out)
        }
    }

    /// Stops soon after the output has exceeded `limit`.
    /// - Returns: whether the stream has reached its end.
    static func inflate(_ input: ByteBuffer, appendingTo output: inout ByteBuffer, limit: Int) -> Bool {
        var stream = unsafe z_stream()
        guard unsafe inflateInit2_(&stream, -15, ZLIB_VERSION, Int32(MemoryLayout<z_stream>.size)) == Z_OK
        else { return false }
        defer { unsafe inflateEnd(&stream) }
        var status = Z_OK
        unsafe input.withUnsafeReadableBytes { bytes in
            unsafe setInput(bytes, of: &stream)
            while status == Z_OK, output.readableBytes <= limit {
                unsafe output.writeWithUnsafeMutableBytes(minimumWritableBytes: 64 << 10) { room in
                    unsafe setOutput(room, of: &stream)
                    let offered = unsafe Int(stream.avail_out)
                    status = unsafe CCompression.inflate(&stream, Z_NO_FLUSH)
                    return unsafe offered - Int(stream.avail_out)
                }
            }
        }
        return status == Z_STREAM_END
    }

    private static func setInput(_ bytes: UnsafeRawBufferPointer, of stream: inout z_stream) {
        unsafe stream.next_in = unsafe UnsafeMutablePointer(
            mutating: bytes.bindMemory(to: UInt8.self).baseAddress)
        unsafe stream.avail_in = UInt32(bytes.count)
    }

    private static func setOutput(_ room: UnsafeMutableRawBufferPointer, of stream: inout z_stream) {
        unsafe stream.next_out = unsafe room.bindMemory(to: UInt8.self).baseAddress
        unsafe stream.avail_out = UInt32(clamping: room.count)
    }
}
