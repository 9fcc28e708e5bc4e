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
final class IndexBlockCursor {
    /// Holds the key of the current entry.
    private let keyBuffer = ByteBuffer()
    private var keyCount = 0
    private var form = IndexEncoding()
    private var base: UnsafePointer<UInt8>
    private var file = ""
    private var blockOffset = 0
    /// No block of the table ends after this.
    private var limit = 0
    private var entriesEnd = 0
    private var restartCount = 0
    private var nextEntry = 0

    /// The handle of the current entry's block; nil if the cursor is invalid.
    private(set) var handle: BlockHandle?

    init() { base = UnsafePointer(keyBuffer.base) }

    /// Switches to another block and leaves the cursor invalid. The block's bytes must not move while in use.
    func attach(
        _ block: UnsafeBufferPointer<UInt8>, _ form: IndexEncoding, file: String, blockOffset: Int, limit: Int
    ) throws {
        handle = nil
        self.form = form
        self.file = file
        self.blockOffset = blockOffset
        self.limit = limit
        do {
            let blockLayout = try BlockLayout(block)
            base = block.baseAddress ?? base
            entriesEnd = blockLayout.entriesEnd
            restartCount = blockLayout.restartCount
        } catch let malformed as BlockLayout.Malformed {
            throw DatabaseReaderError(
                malformed.kind, file: file, offset: blockOffset, reason: malformed.reason)
        }
        nextEntry = entriesEnd
    }

    /// Releases the block, so that its bytes may be freed.
    func detach() {
        handle = nil
        (entriesEnd, restartCount, nextEntry) = (0, 0, 0)
    }

    func seekToFirst() throws {
        nextEntry = 0
        try restart()
    }

    /// Moves to the first entry whose key is not before `target`: its block is the first that can hold it.
    func seek(_ target: InternalKeyView) throws {
        var low = 0
        var high = restartCount - 1
        while low < high {
            let middle = low + (high - low + 1) / 2
            let header = try self.header(at: try restartOffset(middle))
            guard header.shared == 0, let order = compare(header.rest, header.unshared, target) else {
                throw corruption("restart \(middle) points to a malformed entry")
            }
            if order < 0 { low = middle } else { high = middle - 1 }
        }
        nextEntry = restartCount > 0 ? try restartOffset(low) : entriesEnd
        try restart()
        while handle != nil {
            guard let order = compare(UnsafePointer(keyBuffer.base), keyCount, target) else {
                throw corruption("index entry with a malformed key")
            }
            if order >= 0 { return }
            try next()
        }
    }

    private func restart() throws {
        keyCount = 0
        handle = nil
        try next()
    }

    /// Moves to the next entry. After the last entry the cursor becomes invalid.
    func next() throws {
        let previous = handle
        handle = nil
        guard nextEntry < entriesEnd else { return }
        let header = try self.header(at: nextEntry)
        guard header.shared <= keyCount else {
            throw corruption("malformed entry at \(nextEntry) bytes into the block")
        }
        keyCount = header.shared + header.unshared
        try keyBuffer.reserve(keyCount, keeping: header.shared, for: file)
        (keyBuffer.base + header.shared).update(from: header.rest, count: header.unshared)
        let value = header.rest + header.unshared
        var reader = ByteReader(value, count: base + entriesEnd - value)
        if form.hasShortHandles, header.shared > 0 {
            handle = previous.flatMap { Self.handle(after: $0, &reader, limit: limit) }
        } else {
            handle = BlockHandle(&reader, limit: limit)
        }
        guard handle != nil else { throw corruption("index entry with a block handle outside of the table") }
        guard form.hasShortHandles else {
            nextEntry = value + header.valueCount - base
            return
        }
        if form.hasFirstKeys, reader.lengthPrefixed() == nil {
            throw corruption("index entry with a malformed first key")
        }
        nextEntry = reader.position - base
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
            ? EntryHeader(withoutValueCount: base + offset, end: base + entriesEnd)
            : EntryHeader(base + offset, end: base + entriesEnd)
        guard let header else { throw corruption("malformed entry at \(offset) bytes into the block") }
        return header
    }

    /// Compares an index key with `target`. Returns nil if an internal key is too short to have a trailer.
    private func compare(_ key: UnsafePointer<UInt8>, _ count: Int, _ target: InternalKeyView) -> Int? {
        guard form.hasInternalKeys else { return compareBytes(key, count, target.userKey, target.userCount) }
        return count >= 8 ? InternalKeyView(encoded: key, count: count).compare(target) : nil
    }

    private func restartOffset(_ index: Int) throws -> Int {
        let offset = Int(loadFixed32(base + (entriesEnd + index * 4)))
        guard offset < entriesEnd || (offset == 0 && entriesEnd == 0) else {
            throw corruption("restart \(index) points outside of the block's entries")
        }
        return offset
    }

    private func corruption(_ reason: String) -> DatabaseReaderError {
        DatabaseReaderError(.corruption, file: file, offset: blockOffset, reason: reason)
    }
}
