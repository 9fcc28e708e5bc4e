import CCompression

/// The calls into the compression libraries.
///
/// Each call is sound for the same reasons: the library gets every buffer with its true size, stays within it for any
/// input, reports how many bytes it has written, and uses no pointer after the call.
@safe final class Decompressor {
    enum Outcome: Equatable {
        /// The library has written this many bytes.
        case written(Int)
        /// The output does not fit. Corrupt input can have the same effect.
        case needsSpace
        case malformed
        case outOfMemory
    }

    private typealias Input = UnsafeRawBufferPointer
    private typealias Output = UnsafeMutableRawBufferPointer

    /// Zstandard's context, which is created on first use.
    private var context: OpaquePointer?

    deinit { unsafe ZSTD_freeDCtx(context) }

    /// Returns the size that Snappy data declares; nil if it is malformed.
    static func snappySize(of input: Span<UInt8>) -> Int? {
        var count = 0
        let status = unsafe input.withUnsafeBytes {
            unsafe snappy_uncompressed_length($0.characters, $0.count, &count)
        }
        return status == SNAPPY_OK && count >= 0 ? count : nil
    }

    /// Appends at most `space` decompressed bytes to `buffer`. The input and `space` have at most 1 GiB.
    func run(
        _ compression: Compression, _ input: Span<UInt8>, dictionary: [UInt8], space: Int,
        into buffer: inout ByteBuffer, for file: String
    ) throws -> Outcome {
        var outcome = Outcome.malformed
        try unsafe buffer.append(atMost: space, for: file) { output in
            outcome = unsafe input.withUnsafeBytes { input in
                switch compression {
                case .snappy: unsafe Self.snappy(input, output)
                case .lz4: unsafe Self.lz4(input, output, dictionary)
                case .zstandard: unsafe zstandard(input, output, dictionary)
                case .zlib: unsafe Self.zlib(input, output, dictionary)
                case .bzip2: unsafe Self.bzip2(input, output)
                }
            }
            guard case .written(let count) = outcome else { return 0 }
            return count
        }
        return outcome
    }

    /// Begins a Zstandard frame for `continueFrame`. Returns false if memory has run out.
    func beginFrame() -> Bool {
        guard let context = unsafe zstandardContext() else { return false }
        unsafe ZSTD_DCtx_reset(context, ZSTD_reset_session_only)
        return true
    }

    /// Decompresses a frame from `position` into the free capacity of `buffer`, and advances `position`.
    /// - Returns: 0 at the end of the frame, a positive number before it, and nil if the frame is malformed.
    func continueFrame(
        _ frame: Span<UInt8>, from position: inout Int, into buffer: inout ByteBuffer, for file: String
    ) throws -> Int? {
        guard let context = unsafe context else { return nil }
        var left = 0
        let rest = frame.extracting(position...)
        try unsafe buffer.append(atMost: buffer.capacity - buffer.count, for: file) { space in
            unsafe rest.withUnsafeBytes { rest in
                var input = unsafe ZSTD_inBuffer(src: rest.baseAddress, size: rest.count, pos: 0)
                var output = unsafe ZSTD_outBuffer(dst: space.baseAddress, size: space.count, pos: 0)
                left = unsafe ZSTD_decompressStream(context, &output, &input)
                position += unsafe input.pos
                return unsafe output.pos
            }
        }
        return ZSTD_isError(left) == 0 ? left : nil
    }

    private func zstandardContext() -> OpaquePointer? {
        if unsafe context == nil { unsafe context = ZSTD_createDCtx() }
        return unsafe context
    }

    private func zstandard(_ input: Input, _ output: Output, _ dictionary: [UInt8]) -> Outcome {
        guard let context = unsafe zstandardContext() else { return .outOfMemory }
        let count = unsafe ZSTD_decompress_usingDict(
            context, output.baseAddress, output.count, input.baseAddress, input.count, dictionary,
            dictionary.count)
        return ZSTD_isError(count) == 0 ? .written(count) : .malformed
    }

    private static func snappy(_ input: Input, _ output: Output) -> Outcome {
        var count = output.count
        let status = unsafe snappy_uncompress(input.characters, input.count, output.characters, &count)
        return status == SNAPPY_OK ? .written(count) : .malformed
    }

    private static func lz4(_ input: Input, _ output: Output, _ dictionary: [UInt8]) -> Outcome {
        let count = unsafe dictionary.withUnsafeBytes {
            unsafe LZ4_decompress_safe_usingDict(
                input.characters, output.characters, Int32(input.count), Int32(output.count), $0.characters,
                Int32(clamping: $0.count))
        }
        return count >= 0 ? .written(Int(count)) : .malformed
    }

    /// The library does not write to its input, although the parameter is not `const`.
    private static func bzip2(_ input: Input, _ output: Output) -> Outcome {
        var count = UInt32(output.count)
        let status = unsafe BZ2_bzBuffToBuffDecompress(
            output.characters, &count, Output(mutating: input).characters, UInt32(input.count), 0, 0)
        if status == BZ_OUTBUFF_FULL { return .needsSpace }
        return status == BZ_OK ? .written(Int(count)) : .malformed
    }

    /// RocksDB stores a raw deflate stream, with a window of 2^14 bytes.
    private static func zlib(_ input: Input, _ output: Output, _ dictionary: [UInt8]) -> Outcome {
        var stream = unsafe z_stream()
        guard unsafe inflateInit2_(&stream, -14, ZLIB_VERSION, Int32(MemoryLayout<z_stream>.size)) == Z_OK
        else {
            return .outOfMemory
        }
        defer { unsafe inflateEnd(&stream) }
        if !dictionary.isEmpty {
            unsafe inflateSetDictionary(&stream, dictionary, UInt32(clamping: dictionary.count))
        }
        unsafe stream.next_in = Output(mutating: input).baseAddress?.assumingMemoryBound(to: UInt8.self)
        unsafe stream.avail_in = UInt32(input.count)
        unsafe stream.next_out = output.baseAddress?.assumingMemoryBound(to: UInt8.self)
        unsafe stream.avail_out = UInt32(output.count)
        let status = unsafe inflate(&stream, Z_FINISH)
        let unused = unsafe Int(stream.avail_out)
        if status == Z_STREAM_END { return .written(output.count - unused) }
        return (status == Z_BUF_ERROR || status == Z_OK) && unused == 0 ? .needsSpace : .malformed
    }
}

extension UnsafeRawBufferPointer {
    /// The address as C's `char *`, which may alias any type.
    fileprivate var characters: UnsafePointer<CChar>? {
        unsafe baseAddress?.assumingMemoryBound(to: CChar.self)
    }
}

extension UnsafeMutableRawBufferPointer {
    /// The address as C's `char *`, which may alias any type.
    fileprivate var characters: UnsafeMutablePointer<CChar>? {
        unsafe baseAddress?.assumingMemoryBound(to: CChar.self)
    }
}
