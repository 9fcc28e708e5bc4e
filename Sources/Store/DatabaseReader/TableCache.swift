import Synchronization

/// The tables and data blocks that lookups have used last, so that neighboring lookups do not read them again.
final class TableCache: Sendable {
    private struct BlockName: Hashable {
        let table: ObjectIdentifier
        let offset: Int
    }

    private let verifyChecksums: Bool
    private let readers = Mutex(RecentlyUsed<ObjectIdentifier, TableReader>(mostEntries: 64))
    /// A lookup reads one block of each table in level 0, and a block with a full osdmap has hundreds of KiB.
    private let blocks = Mutex(RecentlyUsed<BlockName, ByteBuffer>(mostEntries: 64, mostBytes: 8 << 20))

    init(verifyChecksums: Bool) {
        self.verifyChecksums = verifyChecksums
    }

    func reader(for table: TableFile) throws -> TableReader {
        let key = ObjectIdentifier(table)
        if let known = readers.withLock({ $0.value(for: key) }) { return known }
        let reader = try TableReader(table, verifyChecksums: verifyChecksums)
        readers.withLock { $0.insert(reader, for: key) }
        return reader
    }

    func dataBlock(_ handle: BlockHandle, of table: TableFile, _ reader: TableReader) throws -> ByteBuffer {
        let key = BlockName(table: ObjectIdentifier(table), offset: handle.offset)
        if let known = blocks.withLock({ $0.value(for: key) }) { return known }
        let block = try reader.decoder.read(handle, from: reader.file, isData: true)
        blocks.withLock { $0.insert(block, for: key, bytes: block.footprint) }
        return block
    }
}
