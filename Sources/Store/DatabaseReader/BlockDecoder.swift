/// The offset and size of a block in its table, encoded as two varints and checked against the table's size.
struct BlockHandle {
    /// After each block: one byte of compression type and its checksum.
    static let trailerSize = 5

    let offset: Int
    /// In bytes, without the trailer.
    let size: Int

    /// Reads a handle; nil unless it and the block's trailer end at or before `limit`.
    init?(_ reader: inout ByteReader, limit: Int) {
        guard let offset = reader.varint64(), let size = reader.varint64(),
            let start = Int(exactly: offset), let count = Int(exactly: size)
        else { return nil }
        self.init(offset: start, size: count, limit: limit)
    }

    /// Nil unless the block and its trailer end at or before `limit`.
    init?(offset: Int, size: Int, limit: Int) {
        guard offset >= 0, size >= 0, offset <= limit, size <= limit - offset,
            Self.trailerSize <= limit - offset - size
        else { return nil }
        self.offset = offset
        self.size = size
    }

    /// The size with the trailer.
    var storedSize: Int { size + Self.trailerSize }

    /// The offset just after the block's trailer, where an adjacent block begins.
    var end: Int { offset + size + Self.trailerSize }
}

/// Verifies and decompresses stored blocks.
struct BlockDecoder {
    let verifyChecksums: Bool
    /// The file name for error messages.
    let file: String
    var checksum = BlockChecksum.ofLevelDB
    /// Whether compressed blocks always begin with their uncompressed size, as RocksDB's do since format 2.
    var hasSizes = false
    /// The dictionary that data blocks, and no others, are compressed with.
    var dictionary: [UInt8]?

    /// Reads a block from its table, and returns its contents.
    func read(
        _ handle: BlockHandle, from table: ReadOnlyFile, scratch: BlockScratch = BlockScratch(),
        isData: Bool = false
    ) throws -> ByteBuffer {
        let stored = try table.read(count: handle.storedSize, at: handle.offset)
        return try decode(stored, handle, scratch: scratch, isData: isData)
    }

    /// Returns the contents of the block in `stored`, which holds `handle.storedSize` bytes. The
    /// result shares the memory of `stored` or, for a compressed block, of `scratch`.
    func decode(_ stored: ByteBuffer, _ handle: BlockHandle, scratch: BlockScratch, isData: Bool = false)
        throws -> ByteBuffer
    {
        if verifyChecksums { try verify(stored.span, handle) }
        let type = stored[handle.size]
        if type == 0 { return stored[0..<handle.size] }
        guard let compression = Compression(type) else {
            throw failure(.unsupported, handle, "block with \(Compression.name(of: type))")
        }
        do {
            return try scratch.unpack(
                stored.span.extracting(first: handle.size), compression, hasSize: hasSizes,
                dictionary: isData ? dictionary : nil, file: file)
        } catch let problem as BlockScratch.Problem {
            throw failure(.corruption, handle, problem.reason)
        }
    }

    private func verify(_ block: Span<UInt8>, _ handle: BlockHandle) throws {
        guard checksum.kind != .none else { return }
        let computed = checksum.compute(block.extracting(first: handle.size + 1), at: handle.offset)
        let stored = block.fixed32(at: handle.size + 1)
        guard stored == computed else {
            throw failure(
                .corruption, handle,
                "block checksum mismatch (stored \(hexadecimal(stored)), "
                    + "computed \(hexadecimal(computed)))")
        }
    }

    private func failure(
        _ kind: DatabaseReaderError.Kind, _ handle: BlockHandle, _ reason: String
    ) -> DatabaseReaderError {
        DatabaseReaderError(kind, file: file, offset: handle.offset, reason: reason)
    }
}
