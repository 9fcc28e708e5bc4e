/// Walks a block of a table (LevelDB doc/table_format.md): entries whose keys share a prefix with
/// the one before, then the offsets of the entries ("restarts") that share nothing, then their
/// count. An entry is three 32-bit varints (bytes of the key that are shared, bytes that are not,
/// bytes of the value), the rest of the key, and the value. All keys are internal keys. A table's index is read
/// with an `IndexBlockCursor`.
struct BlockCursor {
    private var block = ByteBuffer()
    /// The block's location, for error messages.
    private(set) var file = ""
    private(set) var blockOffset = 0
    private var layout = BlockLayout.empty
    private var nextEntry = 0
    /// The global sequence number of an ingested table, whose entries store 0, shifted into trailer position.
    /// It is 0 for other tables.
    private var commonSequence: UInt64 = 0

    private(set) var isValid = false
    /// The current key as it is stored, which the next key may share a prefix with.
    private var storedKey = ByteBuffer()
    private var userKeyCount = 0
    /// The sequence number and kind of the current entry.
    private(set) var trailer: UInt64 = 0
    private var valueRange = 0..<0

    var kind: UInt8 { UInt8(truncatingIfNeeded: trailer) }

    var userKey: Span<UInt8> {
        @inline(__always) @_lifetime(borrow self) borrowing get {
            storedKey.span.extracting(first: userKeyCount)
        }
    }

    var key: InternalKeyView {
        @inline(__always) @_lifetime(borrow self) borrowing get {
            InternalKeyView(userKey: userKey, trailer: trailer)
        }
    }

    var value: Span<UInt8> {
        @inline(__always) @_lifetime(borrow self) borrowing get { block.span.extracting(valueRange) }
    }

    /// Switches to another block and leaves the cursor invalid.
    mutating func attach(_ block: ByteBuffer, file: String, blockOffset: Int, commonSequence: UInt64 = 0)
        throws
    {
        detach()
        self.file = file
        self.blockOffset = blockOffset
        self.commonSequence = commonSequence << 8
        layout = try BlockLayout(block.span, file: file, offset: blockOffset)
        self.block = block
        nextEntry = layout.entriesEnd
    }

    /// Releases the block, so that its memory can be reused, and leaves the cursor invalid.
    mutating func detach() {
        isValid = false
        valueRange = 0..<0
        layout = .empty
        nextEntry = 0
        block = ByteBuffer()
    }

    /// Switches to the arena of a `MemTable`, whose entries are chosen with `move(to:)`.
    mutating func attach(arena: ByteBuffer) {
        detach()
        block = arena
    }

    mutating func move(to entry: MemTable.Entry) throws {
        try storedKey.replace(after: 0, with: entry.keyRange, of: block, for: "logs")
        userKeyCount = storedKey.count
        trailer = entry.trailer
        valueRange = entry.valueRange
        isValid = true
    }

    mutating func seekToFirst() throws {
        nextEntry = 0
        storedKey.truncate(to: 0)
        try next()
    }

    /// Moves to the first entry whose key is not before `target`.
    mutating func seek(_ target: InternalKey) throws {
        var low = 0
        var high = layout.restartCount - 1
        while low < high {
            let middle = low + (high - low + 1) / 2
            if try compareRestart(middle, with: target) < 0 { low = middle } else { high = middle - 1 }
        }
        nextEntry = layout.restartCount > 0 ? try restartOffset(low) : layout.entriesEnd
        storedKey.truncate(to: 0)
        repeat { try next() } while isValid && target.compare(key) > 0
    }

    /// Moves to the next entry. After the last one the cursor becomes invalid.
    mutating func next() throws {
        isValid = false
        guard nextEntry < layout.entriesEnd else { return }
        guard let header = header(at: nextEntry), header.shared <= storedKey.count,
            header.shared + header.unshared >= 8
        else { throw corruption("malformed entry at \(nextEntry) bytes into the block") }
        try storedKey.replace(after: header.shared, with: header.keyRange, of: block, for: file)
        userKeyCount = storedKey.count - 8
        trailer = storedKey.span.fixed64(at: userKeyCount) | commonSequence
        valueRange = header.valueRange
        nextEntry = valueRange.upperBound
        isValid = true
    }

    @inline(__always)
    private func header(at offset: Int) -> EntryHeader? {
        EntryHeader(block.span.extracting(first: layout.entriesEnd), at: offset)
    }

    private func restartOffset(_ index: Int) throws -> Int {
        guard let offset = layout.restartOffset(index, in: block.span) else {
            throw corruption("restart \(index) points outside of the block's entries")
        }
        return offset
    }

    private func compareRestart(_ index: Int, with target: InternalKey) throws -> Int {
        guard let header = header(at: try restartOffset(index)), header.shared == 0,
            header.unshared >= 8
        else { throw corruption("restart \(index) points to a malformed entry") }
        var key = InternalKeyView(encoded: block.span.extracting(header.keyRange))
        key.trailer |= commonSequence
        return key.compare(target.view)
    }

    private func corruption(_ reason: String) -> DatabaseReaderError {
        DatabaseReaderError(.corruption, file: file, offset: blockOffset, reason: reason)
    }
}

/// The accessors for loops over all entries. They borrow only one buffer: for a span of `key` or `value`, which borrows the
/// cursor, the compiler copies the entire cursor.
extension BlockCursor {
    @inline(__always)
    func compareUserKey(with other: Span<UInt8>) -> Int {
        storedKey.span.extracting(first: userKeyCount).compare(other)
    }

    /// Compares the current keys of two cursors.
    @inline(__always)
    func compare(_ other: BlockCursor) -> Int {
        let left = storedKey.span.extracting(first: userKeyCount)
        let right = other.storedKey.span.extracting(first: other.userKeyCount)
        return InternalKeyView(userKey: left, trailer: trailer).compare(
            InternalKeyView(userKey: right, trailer: other.trailer))
    }

    @inline(__always)
    func copyUserKey(to buffer: inout ByteBuffer) throws {
        try buffer.replace(after: 0, with: 0..<userKeyCount, of: storedKey, for: "cursor")
    }

    var lent: LentEntry {
        @inline(__always) get {
            unsafe LentEntry(
                key: storedKey.pointer(to: 0..<userKeyCount), trailer: trailer,
                value: block.pointer(to: valueRange))
        }
    }
}
