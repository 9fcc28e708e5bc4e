import CCompression

/// The compression of a block, given by the byte that follows it. LevelDB uses only Snappy.
enum Compression {
    case snappy, zlib, bzip2, lz4, zstandard

    /// Returns nil for an unsupported type.
    init?(_ type: UInt8) {
        switch type {
        case 1: self = .snappy
        case 2: self = .zlib
        case 3: self = .bzip2
        case 4, 5: self = .lz4
        case 7, 0x40: self = .zstandard
        default: return nil
        }
    }

    /// Describes an unsupported type for error messages.
    static func name(of type: UInt8) -> String {
        type == 6 ? "Xpress compression, which exists only on Windows" : "unknown compression \(type)"
    }

    /// The largest expansion ratio of a valid block. Snappy's densest element yields 64 bytes from 3, LZ4
    /// needs one byte per 255 bytes of a match, and deflate two bits per 258. A Zstandard block of 4 bytes
    /// can stand for 128 KiB, and bzip2 comes close to that.
    var largestExpansion: Int {
        switch self {
        case .snappy: 64
        case .lz4: 255
        case .zlib: 1032
        case .bzip2, .zstandard: 1 << 15
        }
    }
}

/// A reusable buffer into which blocks are decompressed, one at a time.
final class BlockScratch {
    struct Problem: Error { let reason: String }

    private static let largestBlock = 1 << 30

    private let buffer = ByteBuffer()
    private var zstandard: OpaquePointer?

    deinit { if let zstandard { ZSTD_freeDCtx(zstandard) } }

    var isUsed: Bool { buffer.capacity > 0 }

    /// Decompresses a block. The result is valid until the next call.
    /// - Throws: `Problem` if the block is corrupt.
    func unpack(
        _ block: UnsafeBufferPointer<UInt8>, _ compression: Compression, hasSize: Bool, dictionary: [UInt8]?,
        file: String
    ) throws -> UnsafeBufferPointer<UInt8> {
        guard let start = block.baseAddress, block.count <= Self.largestBlock else {
            throw Problem(reason: "compressed block of \(block.count) bytes")
        }
        var reader = ByteReader(start, count: block.count)
        guard let size = try Self.size(&reader, compression, hasSize: hasSize) else {
            return try unpackWithoutSize(block, compression, dictionary ?? [], file: file)
        }
        let (expanded, overflow) = block.count.multipliedReportingOverflow(by: compression.largestExpansion)
        guard size <= Self.largestBlock, overflow || size <= expanded else {
            throw Problem(
                reason: "\(compression) block of \(block.count) bytes that claims \(size) bytes of contents")
        }
        try buffer.reserve(size, keeping: 0, for: file)
        let input = UnsafeBufferPointer(start: reader.position, count: reader.remaining)
        guard try run(compression, input, space: size, dictionary ?? []) == size else {
            throw Problem(reason: "malformed \(compression) block")
        }
        return UnsafeBufferPointer(start: buffer.base, count: size)
    }

    /// Reads the uncompressed size, or returns nil if the block does not store it.
    private static func size(_ reader: inout ByteReader, _ compression: Compression, hasSize: Bool) throws
        -> Int?
    {
        let size: Int?
        switch compression {
        case .snappy:
            // Snappy's own format begins with the size, so it is left in the input for the decompressor.
            var count = 0
            let isKnown = reader.position.withMemoryRebound(to: CChar.self, capacity: reader.remaining) {
                snappy_uncompressed_length($0, reader.remaining, &count) == SNAPPY_OK
            }
            size = isKnown && count >= 0 ? count : nil
        case .zlib where !hasSize, .bzip2 where !hasSize:
            return nil
        case .lz4 where !hasSize:
            size = reader.fixed64().map { Int(UInt32(truncatingIfNeeded: $0)) }
        case .lz4, .zlib, .bzip2, .zstandard:
            size = reader.varint32().map(Int.init)
        }
        guard let size else { throw Problem(reason: "malformed \(compression) block") }
        return size
    }

    /// Decompresses a block of unknown size, retrying with ever larger buffers.
    private func unpackWithoutSize(
        _ block: UnsafeBufferPointer<UInt8>, _ compression: Compression, _ dictionary: [UInt8], file: String
    ) throws -> UnsafeBufferPointer<UInt8> {
        var space = block.count * 5 + 4096
        while space <= Self.largestBlock {
            try buffer.reserve(space, keeping: 0, for: file)
            if let size = try run(compression, block, space: space, dictionary) {
                return UnsafeBufferPointer(start: buffer.base, count: size)
            }
            space *= 4
        }
        throw Problem(reason: "\(compression) block with more than \(Self.largestBlock) bytes of contents")
    }

    /// Returns the decompressed size, or nil if `space` is too small. A corrupt block can also appear to need
    /// more space.
    private func run(
        _ compression: Compression, _ input: UnsafeBufferPointer<UInt8>, space: Int, _ dictionary: [UInt8]
    ) throws -> Int? {
        let count: Int?
        switch compression {
        case .snappy: count = runSnappy(input, space)
        case .lz4: count = runLZ4(input, space, dictionary)
        case .zstandard: count = runZstandard(input, space, dictionary)
        case .zlib: return try inflate(input, space, dictionary)
        case .bzip2: return try runBZip2(input, space)
        }
        guard let count else { throw Problem(reason: "malformed \(compression) block") }
        return count
    }

    private func runSnappy(_ input: UnsafeBufferPointer<UInt8>, _ space: Int) -> Int? {
        var count = space
        let status = input.withMemoryRebound(to: CChar.self) { input in
            buffer.base.withMemoryRebound(to: CChar.self, capacity: space) {
                snappy_uncompress(input.baseAddress, input.count, $0, &count)
            }
        }
        return status == SNAPPY_OK ? count : nil
    }

    private func runLZ4(_ input: UnsafeBufferPointer<UInt8>, _ space: Int, _ dictionary: [UInt8]) -> Int? {
        let count = input.withMemoryRebound(to: CChar.self) { input in
            buffer.base.withMemoryRebound(to: CChar.self, capacity: space) { output in
                dictionary.withUnsafeBytes {
                    LZ4_decompress_safe_usingDict(
                        input.baseAddress, output, Int32(input.count), Int32(space),
                        $0.baseAddress?.assumingMemoryBound(to: CChar.self), Int32(clamping: $0.count))
                }
            }
        }
        return count >= 0 ? Int(count) : nil
    }

    private func runZstandard(_ input: UnsafeBufferPointer<UInt8>, _ space: Int, _ dictionary: [UInt8])
        -> Int?
    {
        let context = zstandard ?? ZSTD_createDCtx()
        zstandard = context
        let count = dictionary.withUnsafeBytes {
            ZSTD_decompress_usingDict(
                context, buffer.base, space, input.baseAddress, input.count, $0.baseAddress, $0.count)
        }
        return ZSTD_isError(count) == 0 ? count : nil
    }

    private func runBZip2(_ input: UnsafeBufferPointer<UInt8>, _ space: Int) throws -> Int? {
        var count = UInt32(space)
        let status = input.withMemoryRebound(to: CChar.self) { input in
            buffer.base.withMemoryRebound(to: CChar.self, capacity: space) {
                BZ2_bzBuffToBuffDecompress(
                    $0, &count, UnsafeMutablePointer(mutating: input.baseAddress), UInt32(input.count), 0, 0)
            }
        }
        if status == BZ_OUTBUFF_FULL { return nil }
        guard status == BZ_OK else { throw Problem(reason: "malformed bzip2 block") }
        return Int(count)
    }

    /// RocksDB stores a raw deflate stream, with a window of 2^14 bytes.
    private func inflate(_ input: UnsafeBufferPointer<UInt8>, _ space: Int, _ dictionary: [UInt8]) throws
        -> Int?
    {
        var stream = z_stream()
        guard inflateInit2_(&stream, -14, ZLIB_VERSION, Int32(MemoryLayout<z_stream>.size)) == Z_OK else {
            throw Problem(reason: "cannot allocate memory for a zlib block")
        }
        defer { inflateEnd(&stream) }
        if !dictionary.isEmpty {
            inflateSetDictionary(&stream, dictionary, UInt32(clamping: dictionary.count))
        }
        stream.next_in = UnsafeMutablePointer(mutating: input.baseAddress)
        stream.avail_in = UInt32(input.count)
        stream.next_out = buffer.base
        stream.avail_out = UInt32(space)
        let status = CCompression.inflate(&stream, Z_FINISH)
        if status == Z_STREAM_END { return space - Int(stream.avail_out) }
        guard status == Z_BUF_ERROR || status == Z_OK, stream.avail_out == 0 else {
            throw Problem(reason: "malformed zlib block")
        }
        return nil
    }
}

/// Decompresses the records of a RocksDB log with `wal_compression`. Each record is one Zstandard frame.
final class RecordUnpacker {
    private static let largestRecord = 1 << 30

    private let context: OpaquePointer
    private let buffer = ByteBuffer()

    /// `type` is the record that says how the others are compressed.
    init(_ type: UnsafeBufferPointer<UInt8>, file: String, offset: Int) throws {
        guard let start = type.baseAddress, type.count >= 4 else {
            throw DatabaseReaderError(
                .corruption, file: file, offset: offset,
                reason: "malformed log compression record")
        }
        let number = loadFixed32(start)
        guard let compression = UInt8(exactly: number).flatMap(Compression.init), compression == .zstandard
        else {
            throw DatabaseReaderError(
                .unsupported, file: file, offset: offset, reason: "log with unknown compression \(number)")
        }
        guard let context = ZSTD_createDCtx() else {
            throw DatabaseReaderError(
                .unreadable, file: file, reason: "cannot allocate memory for decompression")
        }
        self.context = context
    }

    deinit { ZSTD_freeDCtx(context) }

    /// Decompresses a record. The result is valid until the next call.
    func unpack(_ record: UnsafeBufferPointer<UInt8>, file: String, offset: Int) throws
        -> UnsafeBufferPointer<UInt8>
    {
        ZSTD_DCtx_reset(context, ZSTD_reset_session_only)
        var input = ZSTD_inBuffer(src: record.baseAddress, size: record.count, pos: 0)
        var used = 0
        var left = record.count
        while left > 0 {
            // The buffer grows with the actual output, not with the size that the frame claims.
            guard used < Self.largestRecord else {
                throw DatabaseReaderError(
                    .corruption, file: file, offset: offset,
                    reason: "compressed record with more than \(Self.largestRecord) bytes of contents")
            }
            try buffer.reserve(max(used * 2, used + record.count * 2, 64 << 10), keeping: used, for: file)
            var output = ZSTD_outBuffer(dst: buffer.base + used, size: buffer.capacity - used, pos: 0)
            left = ZSTD_decompressStream(context, &output, &input)
            let isStuck = output.pos == 0 && input.pos == input.size
            guard ZSTD_isError(left) == 0, !isStuck || left == 0 else {
                throw DatabaseReaderError(
                    .corruption, file: file, offset: offset, reason: "malformed compressed record")
            }
            used += output.pos
        }
        return UnsafeBufferPointer(start: buffer.base, count: used)
    }
}
