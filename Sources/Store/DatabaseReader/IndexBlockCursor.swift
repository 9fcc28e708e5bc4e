/// The encoding of a table's index entries. RocksDB's newer encodings save space (table/format.h,
/// `IndexValue`).
struct IndexEncoding: Sendable {
    /// Whether the index has two levels: a top block that points to index blocks, which point to the data.
    var isPartitioned = false
    /// Whether keys are internal keys, with a sequence number.
    var hasInternalKeys = true
    /// Whether handles are delta-encoded: an entry that shares key bytes with the previous entry stores only
    /// the difference in block size.
    var hasShortHandles = false
    /// Whether a block's first key follows its handle.
    var hasFirstKeys = false
}

/// Walks an index block. Each entry has a block's handle and a key that is not before that block's last key.
struct IndexBlockCursor {
    /// The key of the current entry.
    private var key = ByteBuffer()
    private var form = IndexEncoding()
    /// The block, and the part of it before the restarts.
    private var block = ByteBuffer()
    private var entries = ByteBuffer()
    private var layout = BlockLayout.empty
    private var file = ""
    private var blockOffset = 0
    /// No block of the table ends after this.
    private var limit = 0
    private var nextEntry = 0

    /// The handle of the current entry's block; nil if the cursor is invalid.
    private(set) var handle: BlockHandle?

    /// Switches to another block and leaves the cursor invalid.
    mutating func attach(
        _ block: ByteBuffer, _ form: IndexEncoding, file: String, blockOffset: Int, limit: Int
    ) throws {
        detach()
        self.form = form
        self.file = file
        self.blockOffset = blockOffset
        self.limit = limit
        layout = try BlockLayout(block.span, file: file, offset: blockOffset)
        self.block = block
        entries = block[0..<layout.entriesEnd]
        nextEntry = entries.count
    }

    /// Releases the block, so that its memory can be reused.
    mutating func detach() {
        handle = nil
        block = ByteBuffer()
        entries = ByteBuffer()
        layout = .empty
        nextEntry = 0
    }

    mutating func seekToFirst() throws {
        nextEntry = 0
        try restart()
    }

    /// Moves to the first entry whose key is not before `target`: its block is the first that can hold it.
    mutating func seek(_ target: InternalKey) throws {
        var low = 0
        var high = layout.restartCount - 1
        while low < high {
            let middle = low + (high - low + 1) / 2
            let header = try self.header(at: try restartOffset(middle))
            guard header.shared == 0, let order = compare(entries.span.extracting(header.keyRange), target)
            else {
                throw corruption("restart \(middle) points to a malformed entry")
            }
            if order < 0 { low = middle } else { high = middle - 1 }
        }
        nextEntry = layout.restartCount > 0 ? try restartOffset(low) : entries.count
        try restart()
        while handle != nil {
            guard let order = compare(key.span, target) else {
                throw corruption("index entry with a malformed key")
            }
            if order >= 0 { return }
            try next()
        }
    }

    private mutating func restart() throws {
        key.truncate(to: 0)
        handle = nil
        try next()
    }

    /// Moves to the next entry. After the last entry the cursor becomes invalid.
    mutating func next() throws {
        let previous = handle
        handle = nil
        guard nextEntry < entries.count else { return }
        let header = try self.header(at: nextEntry)
        guard header.shared <= key.count else {
            throw corruption("malformed entry at \(nextEntry) bytes into the block")
        }
        try key.replace(after: header.shared, with: header.keyRange, of: entries, for: file)
        let value = try value(of: header, after: previous)
        handle = value.handle
        nextEntry = value.end
    }

    /// Decodes an entry's value, and returns its handle and the offset of the next entry.
    private func value(of header: EntryHeader, after previous: BlockHandle?) throws -> (
        handle: BlockHandle, end: Int
    ) {
        var reader = ByteReader(entries.span, from: header.valueRange.lowerBound)
        var handle: BlockHandle?
        if !form.hasShortHandles || header.shared == 0 {
            handle = BlockHandle(&reader, limit: limit)
        } else if let previous {
            handle = Self.handle(after: previous, &reader, limit: limit)
        }
        guard let handle else { throw corruption("index entry with a block handle outside of the table") }
        guard form.hasShortHandles else { return (handle, header.valueRange.upperBound) }
        if form.hasFirstKeys, reader.lengthPrefixed() == nil {
            throw corruption("index entry with a malformed first key")
        }
        return (handle, reader.position)
    }

    /// Decodes the handle of the block after `previous` from a zigzag-encoded difference in size.
    private static func handle(after previous: BlockHandle, _ reader: inout ByteReader, limit: Int)
        -> BlockHandle?
    {
        guard let encoded = reader.varint64() else { return nil }
        let change = Int(truncatingIfNeeded: (encoded >> 1) ^ (0 &- (encoded & 1)))
        let (size, overflow) = previous.size.addingReportingOverflow(change)
        return overflow ? nil : BlockHandle(offset: previous.end, size: size, limit: limit)
    }

    private func header(at offset: Int) throws -> EntryHeader {
        let header =
            form.hasShortHandles
            ? EntryHeader(withoutValueCount: entries.span, at: offset)
            : EntryHeader(entries.span, at: offset)
        guard let header else { throw corruption("malformed entry at \(offset) bytes into the block") }
        return header
    }

    /// Compares an index key with `target`. Returns nil if an internal key is too short to have a trailer.
    private func compare(_ key: Span<UInt8>, _ target: InternalKey) -> Int? {
        guard form.hasInternalKeys else { return key.compare(target.userKey.span) }
        guard key.count >= 8 else { return nil }
        return InternalKeyView(encoded: key).compare(target.view)
    }

    private func restartOffset(_ index: Int) throws -> Int {
        guard let offset = layout.restartOffset(index, in: block.span) else {
            throw corruption("restart \(index) points outside of the block's entries")
        }
        return offset
    }

    private func corruption(_ reason: String) -> DatabaseReaderError {
        DatabaseReaderError(.corruption, file: file, offset: blockOffset, reason: reason)
    }
}
