/// One live table of a snapshot, held open or, if there are too few descriptors, opened on demand.
final class TableFile: Sendable {
    let meta: TableMeta
    let level: Int
    let name: String
    private let directory: OpenDirectory
    private let held: ReadOnlyFile?

    init(_ meta: TableMeta, level: Int, name: String, directory: OpenDirectory, held: ReadOnlyFile?) {
        self.meta = meta
        self.level = level
        self.name = name
        self.directory = directory
        self.held = held
    }

    func open() throws -> ReadOnlyFile {
        if let held { return held }
        guard let file = try directory.openIfPresent(name) else {
            throw DatabaseReaderError(
                .missingFile, file: directory.displayName(of: name),
                reason: "the table is gone; a writer must have opened the store meanwhile")
        }
        return file
    }
}

/// A table with its index block in memory. As in LevelDB, the table's size is taken from the MANIFEST. For a
/// partitioned index, only the top-level block is kept.
///
/// Not changed after `init`, hence safe to share between threads.
final class TableReader: @unchecked Sendable {
    let file: ReadOnlyFile
    let layout: TableLayout
    let index: ByteBuffer

    var decoder: BlockDecoder { layout.decoder }

    init(_ table: TableFile, verifyChecksums: Bool) throws {
        file = try table.open()
        layout = try TableLayout(table, file, verifyChecksums: verifyChecksums)
        index = try layout.decoder.read(layout.index, from: file)
    }

    /// Returns the offset of the block that would contain `target`.
    func approximateOffset(of target: InternalKey) throws -> Int {
        var cursor = TableIndexCursor()
        try cursor.attach(self)
        try cursor.seek(target)
        // After the data blocks comes the first block of another kind; in LevelDB's tables that is the metaindex.
        return cursor.handle?.offset ?? layout.metaindex.offset
    }
}
