/// Walks the index of a table, whether it is a single block or partitioned.
struct TableIndexCursor {
    private var top = IndexBlockCursor()
    /// For a partitioned index, the partition that `top` points to.
    private var part = IndexBlockCursor()
    private let scratch = BlockScratch()
    private var reader: TableReader?
    private var isPartitioned = false

    /// The handle of the current data block; nil if the cursor is invalid.
    var handle: BlockHandle? { isPartitioned ? part.handle : top.handle }

    /// Switches to another table and leaves the cursor invalid.
    mutating func attach(_ reader: TableReader) throws {
        self.reader = reader
        let layout = reader.layout
        isPartitioned = layout.indexEncoding.isPartitioned
        part.detach()
        try top.attach(
            reader.index, layout.indexEncoding, file: reader.file.displayName,
            blockOffset: layout.index.offset,
            limit: layout.limit)
    }

    mutating func seekToFirst() throws {
        try top.seekToFirst()
        try loadPart { try $0.seekToFirst() }
        try skipEmptyParts()
    }

    /// Moves to the first data block that can hold `target`.
    mutating func seek(_ target: InternalKey) throws {
        try top.seek(target)
        try loadPart { try $0.seek(target) }
        try skipEmptyParts()
    }

    /// Moves to the next data block. After the last block the cursor becomes invalid.
    mutating func next() throws {
        guard isPartitioned else { return try top.next() }
        try part.next()
        try skipEmptyParts()
    }

    private mutating func skipEmptyParts() throws {
        while isPartitioned, part.handle == nil, top.handle != nil {
            try top.next()
            try loadPart { try $0.seekToFirst() }
        }
    }

    private mutating func loadPart(then move: (inout IndexBlockCursor) throws -> Void) throws {
        guard isPartitioned, let reader else { return }
        part.detach()
        guard let handle = top.handle else { return }
        let block = try reader.decoder.read(handle, from: reader.file, scratch: scratch)
        try part.attach(
            block, reader.layout.indexEncoding, file: reader.file.displayName, blockOffset: handle.offset,
            limit: reader.layout.limit)
        try move(&part)
    }
}
