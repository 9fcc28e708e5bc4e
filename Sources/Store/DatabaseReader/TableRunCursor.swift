/// Walks tables that follow one another without overlap, one at a time: all of a level but level
/// 0, or a single table of level 0.
final class TableRunCursor: EntrySource {
    private let tables: [TableFile]
    private let cache: TableCache
    private let window: ReadWindow
    private let scratch = BlockScratch()
    private var index = TableIndexCursor()
    /// No table that begins at this key or later is opened.
    private let limit: [UInt8]?
    private var position = 0
    private var reader: TableReader?

    init(
        _ tables: [TableFile], cache: TableCache, maximumReadahead: Int = ReadWindow.usualReadahead,
        before limit: [UInt8]? = nil
    ) {
        self.tables = tables
        self.cache = cache
        self.limit = limit
        window = ReadWindow(maximumReadahead: maximumReadahead)
    }

    override func seekToFirst(_ entry: inout BlockCursor) throws {
        entry.detach()
        guard let reader = try attach(0) else { return }
        try index.seekToFirst()
        try loadFromIndex(reader, &entry, isSeek: false) { try $0.seekToFirst() }
        try skipEmptyBlocks(&entry, isSeek: false)
    }

    override func seek(_ target: InternalKey, _ entry: inout BlockCursor) throws {
        entry.detach()
        guard let reader = try attach(tables.firstIndex(notBefore: target)) else { return }
        if tables[position].meta.smallest.compare(target) >= 0 {
            // A search would silently pass over a wrong file that has only lower keys.
            try index.seekToFirst()
            try loadFromIndex(reader, &entry, isSeek: true) { try $0.seekToFirst() }
        } else {
            try index.seek(target)
            try loadFromIndex(reader, &entry, isSeek: true) { try $0.seek(target) }
        }
        try skipEmptyBlocks(&entry, isSeek: true)
    }

    override func next(_ entry: inout BlockCursor) throws {
        try entry.next()
        if !entry.isValid { try skipEmptyBlocks(&entry, isSeek: false) }
    }

    /// Opens the table at `position`; after the last one, returns nil and has no current table.
    private func attach(_ position: Int) throws -> TableReader? {
        self.position = position
        reader = nil
        guard position < tables.count else { return nil }
        if let limit, !tables[position].meta.smallest.userKey.lexicographicallyPrecedes(limit) { return nil }
        let reader = try cache.reader(for: tables[position])
        try index.attach(reader)
        window.attach(reader.file, limit: reader.layout.limit)
        self.reader = reader
        return reader
    }

    /// Reads the data block that the index cursor points to, if any.
    private func loadFromIndex(
        _ reader: TableReader, _ entry: inout BlockCursor, isSeek: Bool,
        then move: (inout BlockCursor) throws -> Void
    ) throws {
        guard let handle = index.handle else { return }
        // The previous block must be released before its memory can be reused.
        entry.detach()
        try entry.attach(
            contents(of: handle, reader, isSeek: isSeek), file: reader.file.displayName,
            blockOffset: handle.offset, commonSequence: reader.layout.commonSequence)
        try move(&entry)
        // A scan that works in parts relies on the MANIFEST's bounds, and would skip the keys outside of them.
        guard entry.isValid, !tables[position].meta.covers(entry.userKey) else { return }
        entry.detach()
        throw DatabaseReaderError(
            .corruption, file: reader.file.displayName, offset: handle.offset,
            reason: "keys out of order: the table has a key outside of its range in the MANIFEST")
    }

    /// A scan reads each block once, so only seeks use the cache.
    private func contents(of handle: BlockHandle, _ reader: TableReader, isSeek: Bool) throws
        -> ByteBuffer
    {
        if isSeek { return try cache.dataBlock(handle, of: tables[position], reader) }
        let stored = try window.bytes(at: handle.offset, count: handle.storedSize)
        return try reader.decoder.decode(stored, handle, scratch: scratch, isData: true)
    }

    /// Goes on to the following blocks and tables until there is an entry or nothing is left.
    private func skipEmptyBlocks(_ entry: inout BlockCursor, isSeek: Bool) throws {
        guard var reader else { return }
        while !(index.handle != nil && entry.isValid) {
            if index.handle != nil {
                try index.next()
            } else {
                guard let following = try attach(position + 1) else { return }
                reader = following
                try index.seekToFirst()
            }
            try loadFromIndex(reader, &entry, isSeek: isSeek) { try $0.seekToFirst() }
        }
    }
}

extension [TableFile] {
    /// In tables sorted by key: the index of the first that ends at or after `target`; `count` if
    /// there is none.
    func firstIndex(notBefore target: InternalKey) -> Int {
        var low = 0
        var high = count
        while low < high {
            let middle = low + (high - low) / 2
            if self[middle].meta.largest.compare(target) < 0 { low = middle + 1 } else { high = middle }
        }
        return low
    }
}
