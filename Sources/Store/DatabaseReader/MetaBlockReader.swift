/// Reads the small blocks that describe a table: names and values.
struct MetaBlockReader {
    private static let longestName = 1024

    let file: ReadOnlyFile
    let decoder: BlockDecoder

    /// Calls `body` with the decoded contents of a block, which are valid only during the call.
    func withContents<R>(of block: BlockHandle, _ body: (UnsafeBufferPointer<UInt8>) throws -> R) throws -> R
    {
        let (stored, scratch) = (ByteBuffer(), BlockScratch())
        try read(block, into: stored)
        let contents = try decoder.decode(UnsafePointer(stored.base), block, scratch: scratch)
        return try withExtendedLifetime((stored, scratch)) { try body(contents) }
    }

    func forEachEntry(
        in block: BlockHandle, _ body: (String, UnsafeBufferPointer<UInt8>) throws -> Void
    ) throws {
        try withContents(of: block) { try forEachEntry(in: $0, at: block.offset, body) }
    }

    /// Calls `body` for each entry of a properties block. RocksDB may overwrite the property `changed` after
    /// writing the block; the checksum then matches the block with 0 in that property.
    func forEachProperty(
        in block: BlockHandle, changing changed: String,
        _ body: (String, UnsafeBufferPointer<UInt8>) throws -> Void
    ) throws {
        let stored = ByteBuffer()
        try read(block, into: stored)
        let contents = UnsafeBufferPointer(start: UnsafePointer(stored.base), count: block.size)
        var valueOffset: Int?
        try? forEachEntry(in: contents, at: block.offset) { name, value in
            if name == changed, value.count == 8, let start = value.baseAddress {
                valueOffset = start - UnsafePointer(stored.base)
            }
        }
        guard let valueOffset else { return try forEachEntry(in: block, body) }
        let value = loadFixed64(UnsafePointer(stored.base + valueOffset))
        do {
            _ = try decoder.decode(UnsafePointer(stored.base), block, scratch: BlockScratch())
        } catch {
            (stored.base + valueOffset).update(repeating: 0, count: 8)
            _ = try decoder.decode(UnsafePointer(stored.base), block, scratch: BlockScratch())
            UnsafeMutableRawPointer(stored.base + valueOffset).storeBytes(
                of: value.littleEndian, as: UInt64.self)
        }
        try forEachEntry(in: contents, at: block.offset, body)
    }

    private func read(_ block: BlockHandle, into buffer: ByteBuffer) throws {
        let count = block.size + BlockHandle.trailerSize
        try buffer.reserve(count, keeping: 0, for: file.displayName)
        try file.read(into: buffer.base, count: count, at: block.offset)
    }

    private func forEachEntry(
        in contents: UnsafeBufferPointer<UInt8>, at offset: Int,
        _ body: (String, UnsafeBufferPointer<UInt8>) throws -> Void
    ) throws {
        func corruption(_ reason: String) -> DatabaseReaderError {
            DatabaseReaderError(.corruption, file: file.displayName, offset: offset, reason: reason)
        }
        let form: BlockLayout
        do { form = try BlockLayout(contents) } catch let error as BlockLayout.Malformed {
            throw corruption(error.reason)
        }
        guard var entry = contents.baseAddress else { return }
        let end = entry + form.entriesEnd
        var name: [UInt8] = []
        while entry < end {
            guard let header = EntryHeader(entry, end: end), header.shared <= name.count,
                header.shared + header.unshared <= Self.longestName
            else {
                throw corruption("malformed entry in a meta block")
            }
            name.removeSubrange(header.shared...)
            name += UnsafeBufferPointer(start: header.rest, count: header.unshared)
            let value = header.rest + header.unshared
            try body(
                String(decoding: name, as: UTF8.self),
                UnsafeBufferPointer(start: value, count: header.valueCount))
            entry = value + header.valueCount
        }
    }
}
