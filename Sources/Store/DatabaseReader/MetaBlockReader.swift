/// Reads the small blocks that describe a table: names and values.
struct MetaBlockReader {
    private static let longestName = 1024

    let file: ReadOnlyFile
    let decoder: BlockDecoder

    func forEachEntry(in block: BlockHandle, _ body: (String, Span<UInt8>) throws -> Void) throws {
        let contents = try decoder.read(block, from: file)
        try forEachEntry(in: contents, at: block.offset) { try body($0, contents.span.extracting($1)) }
    }

    /// Calls `body` for each entry of a properties block. RocksDB may overwrite the property `changed` after
    /// writing the block; the checksum then matches the block with 0 in that property.
    func forEachProperty(
        in block: BlockHandle, changing changed: String,
        _ body: (String, Span<UInt8>) throws -> Void
    ) throws {
        let stored = try file.read(count: block.storedSize, at: block.offset)
        let contents = stored[0..<block.size]
        var changedRange: Range<Int>?
        try? forEachEntry(in: contents, at: block.offset) { name, value in
            if name == changed, value.count == 8 { changedRange = value }
        }
        guard let changedRange else { return try forEachEntry(in: block, body) }
        do {
            _ = try decoder.decode(stored, block, scratch: BlockScratch())
        } catch {
            let original = try stored.zeroing(changedRange, for: file.displayName)
            _ = try decoder.decode(original, block, scratch: BlockScratch())
        }
        try forEachEntry(in: contents, at: block.offset) { try body($0, contents.span.extracting($1)) }
    }

    /// Calls `body` with each entry's name and the range of its value.
    private func forEachEntry(
        in contents: ByteBuffer, at offset: Int, _ body: (String, Range<Int>) throws -> Void
    ) throws {
        func corruption(_ reason: String) -> DatabaseReaderError {
            DatabaseReaderError(.corruption, file: file.displayName, offset: offset, reason: reason)
        }
        let form: BlockLayout
        do { form = try BlockLayout(contents.span) } catch let error as BlockLayout.Malformed {
            throw corruption(error.reason)
        }
        let entries = contents.span.extracting(first: form.entriesEnd)
        var position = 0
        var name: [UInt8] = []
        while position < entries.count {
            guard let header = EntryHeader(entries, at: position), header.shared <= name.count,
                header.shared + header.unshared <= Self.longestName
            else {
                throw corruption("malformed entry in a meta block")
            }
            name.removeSubrange(header.shared...)
            for index in header.keyRange { name.append(entries[index]) }
            try body(String(decoding: name, as: UTF8.self), header.valueRange)
            position = header.valueRange.upperBound
        }
    }
}
