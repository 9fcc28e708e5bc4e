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

    private var buffer = ByteBuffer()
    private let decompressor = Decompressor()

    /// Decompresses a block. The memory is reused if the previous result has been released.
    /// - Throws: `Problem` if the block is corrupt.
    func unpack(
        _ block: Span<UInt8>, _ compression: Compression, hasSize: Bool, dictionary: [UInt8]?,
        file: String
    ) throws -> ByteBuffer {
        guard block.count <= Self.largestBlock else {
            throw Problem(reason: "compressed block of \(block.count) bytes")
        }
        var reader = ByteReader(block)
        guard let size = try Self.size(&reader, compression, hasSize: hasSize) else {
            return try unpackWithoutSize(block, compression, dictionary ?? [], file: file)
        }
        let (expanded, overflow) = block.count.multipliedReportingOverflow(by: compression.largestExpansion)
        guard size <= Self.largestBlock, overflow || size <= expanded else {
            throw Problem(
                reason: "\(compression) block of \(block.count) bytes that claims \(size) bytes of contents")
        }
        let input = block.extracting(droppingFirst: reader.position)
        guard try run(compression, input, space: size, dictionary ?? [], file: file) == size else {
            throw Problem(reason: "malformed \(compression) block")
        }
        return buffer
    }

    /// Reads the uncompressed size, or returns nil if the block does not store it.
    private static func size(_ reader: inout ByteReader, _ compression: Compression, hasSize: Bool) throws
        -> Int?
    {
        let size: Int?
        switch compression {
        case .snappy:
            // Snappy's own format begins with the size, so it is left in the input for the decompressor.
            size = Decompressor.snappySize(of: reader.bytes(in: 0..<reader.remaining))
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
        _ block: Span<UInt8>, _ compression: Compression, _ dictionary: [UInt8], file: String
    ) throws -> ByteBuffer {
        var space = block.count * 5 + 4096
        while space <= Self.largestBlock {
            if try run(compression, block, space: space, dictionary, file: file) != nil { return buffer }
            space *= 4
        }
        throw Problem(reason: "\(compression) block with more than \(Self.largestBlock) bytes of contents")
    }

    /// Returns the decompressed size, or nil if `space` is too small. A corrupt block can also appear to need
    /// more space.
    private func run(
        _ compression: Compression, _ input: Span<UInt8>, space: Int, _ dictionary: [UInt8], file: String
    ) throws -> Int? {
        buffer.truncate(to: 0)
        switch try decompressor.run(
            compression, input, dictionary: dictionary, space: space, into: &buffer, for: file)
        {
        case .written(let count): return count
        case .needsSpace: return nil
        case .malformed: throw Problem(reason: "malformed \(compression) block")
        case .outOfMemory: throw Problem(reason: "cannot allocate memory for a \(compression) block")
        }
    }
}

/// Decompresses the records of a RocksDB log with `wal_compression`. Each record is one Zstandard frame.
final class RecordUnpacker {
    private static let largestRecord = 1 << 30

    private let decompressor = Decompressor()
    private var buffer = ByteBuffer()

    /// `type` is the record that says how the others are compressed.
    init(_ type: ByteBuffer, file: String, offset: Int) throws {
        guard type.count >= 4 else {
            throw DatabaseReaderError(
                .corruption, file: file, offset: offset,
                reason: "malformed log compression record")
        }
        let number = type.span.fixed32(at: 0)
        guard let compression = UInt8(exactly: number).flatMap(Compression.init), compression == .zstandard
        else {
            throw DatabaseReaderError(
                .unsupported, file: file, offset: offset, reason: "log with unknown compression \(number)")
        }
    }

    /// Decompresses a record. The memory is reused if the previous result has been released.
    func unpack(_ record: Span<UInt8>, file: String, offset: Int) throws -> ByteBuffer {
        guard decompressor.beginFrame() else {
            throw DatabaseReaderError(
                .unreadable, file: file, reason: "cannot allocate memory for decompression")
        }
        buffer.truncate(to: 0)
        var position = 0
        var isComplete = record.isEmpty
        while !isComplete {
            let used = buffer.count
            // The buffer grows with the actual output, not with the size that the frame claims.
            guard used < Self.largestRecord else {
                throw DatabaseReaderError(
                    .corruption, file: file, offset: offset,
                    reason: "compressed record with more than \(Self.largestRecord) bytes of contents")
            }
            try buffer.reserve(max(used, record.count * 2, (64 << 10) - used), for: file)
            let left = try decompressor.continueFrame(record, from: &position, into: &buffer, for: file)
            let isStuck = buffer.count == used && position == record.count
            isComplete = left == 0
            guard left != nil, !isStuck || isComplete else {
                throw DatabaseReaderError(
                    .corruption, file: file, offset: offset, reason: "malformed compressed record")
            }
        }
        return buffer
    }
}
