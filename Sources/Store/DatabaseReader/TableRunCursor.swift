/// Walks tables that follow one another without overlap, one at a time: all of a level but level
/// 0, or a single table of level 0.
final class TableRunCursor: InternalCursor {
    private let tables: [TableFile]
    private let cache: TableCache
    private let window: ReadWindow
    private let scratch = BlockScratch()
    private let index = TableIndexCursor()
    /// Shares this cursor's entry storage, so that no entry is copied between the two cursors.
    private let data: BlockCursor
    private var position = 0
    private var reader: TableReader?

    init(
        _ tables: [TableFile], cache: TableCache, maximumReadahead: Int = ReadWindow.usualReadahead
    ) {
        self.tables = tables
        self.cache = cache
        window = ReadWindow(maximumReadahead: maximumReadahead)
        let storage = CurrentEntry.makeStorage()
        data = BlockCursor(storage: storage)
        super.init(storage: storage)
    }

    override var location: (file: String, offset: Int?) {
        (reader?.file.displayName ?? "", data.blockOffset)
    }

    override func seekToFirst() throws {
        isValid = false
        guard let reader = try attach(0) else { return }
        try index.seekToFirst()
        try loadFromIndex(reader) { try data.seekToFirst() }
        try skipEmptyBlocks()
    }

    override func seek(_ target: InternalKeyView) throws {
        isValid = false
        guard let reader = try attach(tables.firstIndex(notBefore: target)) else { return }
        try index.seek(target)
        try loadFromIndex(reader) { try data.seek(target) }
        try skipEmptyBlocks()
    }

    override func next() throws {
        try data.next()
        if !isValid { try skipEmptyBlocks() }
    }

    /// Opens the table at `position`; after the last one, returns nil and has no current table.
    private func attach(_ position: Int) throws -> TableReader? {
        self.position = position
        reader = nil
        guard position < tables.count else { return nil }
        let reader = try cache.reader(for: tables[position])
        try index.attach(reader)
        window.attach(reader.file, limit: reader.layout.limit)
        self.reader = reader
        return reader
    }

    /// Reads the data block that the index cursor points to, if any.
    private func loadFromIndex(_ reader: TableReader, then move: () throws -> Void) throws {
        guard let handle = index.handle else { return }
        let stored = try window.bytes(at: handle.offset, count: handle.size + BlockHandle.trailerSize)
        let block = try reader.decoder.decode(stored, handle, scratch: scratch, isData: true)
        try data.attach(
            block, file: reader.file.displayName, blockOffset: handle.offset,
            commonSequence: reader.layout.commonSequence)
        try move()
    }

    /// Goes on to the following blocks and tables until there is an entry or nothing is left.
    private func skipEmptyBlocks() throws {
        guard var reader else { return }
        while !(index.handle != nil && isValid) {
            if index.handle != nil {
                try index.next()
            } else {
                guard let following = try attach(position + 1) else { return }
                reader = following
                try index.seekToFirst()
            }
            try loadFromIndex(reader) { try data.seekToFirst() }
        }
    }
}

extension [TableFile] {
    /// In tables sorted by key: the index of the first that ends at or after `target`; `count` if
    /// there is none.
    func firstIndex(notBefore target: InternalKeyView) -> Int {
        var low = 0
        var high = count
        while low < high {
            let middle = low + (high - low) / 2
            if self[middle].meta.largest.compare(target) < 0 { low = middle + 1 } else { high = middle }
        }
        return low
    }
}
