/// The contents of the logs, sorted: one arena of bytes, and 24 bytes per entry besides.
///
/// Not changed after `sort()`, hence safe to share between threads.
final class MemTable: @unchecked Sendable {
    struct Entry {
        /// Where the key begins in the arena; the value follows it.
        let offset: Int
        let keyCount: UInt32
        let valueCount: UInt32
        /// Sequence and kind, as in `InternalKeyView`.
        let trailer: UInt64

        var keyRange: Range<Int> { offset..<offset &+ Int(keyCount) }
        var valueRange: Range<Int> { keyRange.upperBound..<keyRange.upperBound + Int(valueCount) }

        @inline(__always) @_lifetime(copy arena)
        func key(in arena: Span<UInt8>) -> InternalKeyView {
            InternalKeyView(userKey: arena.extracting(keyRange), trailer: trailer)
        }
    }

    private(set) var arena = ByteBuffer()
    private(set) var entries: [Entry] = []
    private(set) var deletedRanges: [DeletedRange] = []
    /// The newest sequence number of any batch, 0 if there is none.
    private(set) var lastSequence: UInt64 = 0

    /// Reserves capacity for `count` more bytes of keys and values.
    func reserve(_ count: Int, for file: String) throws {
        try arena.reserve(count, for: file)
    }

    func noteSequence(_ sequence: UInt64) {
        lastSequence = max(lastSequence, sequence)
    }

    func add(_ range: DeletedRange) { deletedRanges.append(range) }

    func add(
        key: Span<UInt8>, value: Span<UInt8>, trailer: UInt64,
        for file: String
    ) throws {
        let offset = try Self.append(key, value, to: &arena, for: file)
        // Both lengths were 32-bit varints.
        entries.append(
            Entry(
                offset: offset, keyCount: UInt32(truncatingIfNeeded: key.count),
                valueCount: UInt32(truncatingIfNeeded: value.count), trailer: trailer))
    }

    /// Returns the offset of the key. One access to the arena needs only one exclusivity check.
    private static func append(
        _ key: Span<UInt8>, _ value: Span<UInt8>, to arena: inout ByteBuffer, for file: String
    ) throws -> Int {
        let offset = arena.count
        try arena.append(key, for: file)
        try arena.append(value, for: file)
        return offset
    }

    /// Sorts the entries. Call this once, after all entries are added.
    func sort() {
        let arena = arena
        entries.sort(in: arena.span)
    }

    /// The index of the first entry at or after `target`; `entries.count` if there is none.
    func lowerBound(_ target: InternalKey) -> Int {
        let arena = arena
        let entries = entries
        var low = 0
        var high = entries.count
        while low < high {
            let middle = low + (high - low) / 2
            if target.compare(entries[middle].key(in: arena.span)) > 0 {
                low = middle + 1
            } else {
                high = middle
            }
        }
        return low
    }
}

/// Walks a `MemTable`.
final class MemTableCursor: EntrySource {
    private let arena: ByteBuffer
    private let entries: [MemTable.Entry]
    private let table: MemTable
    private var index = 0

    init(_ table: MemTable) {
        self.table = table
        arena = table.arena
        entries = table.entries
    }

    override func location(of entry: BlockCursor) -> (file: String, offset: Int?) { ("logs", nil) }

    override func seekToFirst(_ entry: inout BlockCursor) throws {
        entry.attach(arena: arena)
        try move(&entry, to: 0)
    }

    override func seek(_ target: InternalKey, _ entry: inout BlockCursor) throws {
        entry.attach(arena: arena)
        try move(&entry, to: table.lowerBound(target))
    }

    override func next(_ entry: inout BlockCursor) throws { try move(&entry, to: index + 1) }

    private func move(_ entry: inout BlockCursor, to index: Int) throws {
        self.index = index
        guard index < entries.count else { return entry.detach() }
        try entry.move(to: entries[index])
    }
}
