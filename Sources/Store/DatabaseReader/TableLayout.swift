/// The locations and encodings of a table's parts.
///
/// A table ends with a footer. LevelDB's has 48 bytes: the handles of the metaindex and index blocks,
/// padding, and a magic number (LevelDB doc/table_format.md). RocksDB's has 53 bytes and another magic
/// number: the checksum kind, the handles (or their replacement since format 6), and the format version
/// (table/format.cc). RocksDB's metaindex points to properties, some of which are needed for reading
/// (table/meta_blocks.cc).
struct TableLayout {
    let decoder: BlockDecoder
    /// The table format version.
    let format: UInt32
    /// The offset of the footer, before which all blocks end.
    let limit: Int
    let metaindex: BlockHandle
    let index: BlockHandle
    var indexEncoding = IndexEncoding()
    /// The global sequence number of all entries in an ingested table; 0 for other tables.
    var commonSequence: UInt64 = 0
    /// The block with ranges of deleted keys.
    var deletedRanges: BlockHandle?
    var compression = TableCompression()
    /// The size of the keys and values, if the table is compressed and has only distinct keys with values; otherwise nil.
    var compactBytes: UInt64?

    private enum MetaBlock {
        static let properties = "rocksdb.properties"
        static let oldProperties = "rocksdb.stats"
        static let deletedRanges = "rocksdb.range_del"
        static let dictionary = "rocksdb.compression_dict"
        static let index = "rocksdb.index"
    }

    private enum Property {
        static let compression = "rocksdb.compression"
        static let compressionOptions = "rocksdb.compression_options"
        static let deletions = "rocksdb.deleted.keys"
        static let keyBytes = "rocksdb.raw.key.size"
        static let valueBytes = "rocksdb.raw.value.size"
        static let indexType = "rocksdb.block.based.table.index.type"
        static let indexHasUserKeys = "rocksdb.index.key.is.user.key"
        static let indexHasShortHandles = "rocksdb.index.value.is.delta.encoded"
        static let foreignVersion = "rocksdb.external_sst_file.version"
        static let foreignSequence = "rocksdb.external_sst_file.global_seqno"
    }

    init(_ table: TableFile, _ file: ReadOnlyFile, verifyChecksums: Bool) throws {
        let footer = try TableFooter(file, size: table.meta.size)
        var decoder = BlockDecoder(
            verifyChecksums: verifyChecksums, file: file.displayName, checksum: footer.checksum,
            hasSizes: footer.format >= 2)
        format = footer.format
        limit = footer.start
        metaindex = footer.metaindex
        var index = footer.index
        var blocks: [String: BlockHandle] = [:]
        var markedBytes: UInt64?
        let parts = MetaBlockReader(file: file, decoder: decoder)
        try parts.forEachEntry(in: footer.metaindex) { name, value in
            var reader = ByteReader(value)
            if name == CompactTable.mark {
                markedBytes = reader.varint64()
            } else {
                blocks[name] = BlockHandle(&reader, limit: footer.start)
            }
        }
        compactBytes = markedBytes
        if footer.format >= 6 { index = blocks[MetaBlock.index] }
        guard let index else {
            throw DatabaseReaderError(
                .corruption, file: file.displayName, offset: footer.metaindex.offset,
                reason: "table without an index")
        }
        self.index = index
        deletedRanges = blocks[MetaBlock.deletedRanges]
        if let dictionary = blocks[MetaBlock.dictionary] {
            let contents = try decoder.read(dictionary, from: file)
            decoder.dictionary = Array(copying: contents.span)
        }
        self.decoder = decoder
        if let properties = blocks[MetaBlock.properties] ?? blocks[MetaBlock.oldProperties] {
            try readProperties(parts, properties, largestSequence: table.meta.largestSequence)
        }
    }

    private mutating func readProperties(
        _ parts: MetaBlockReader, _ block: BlockHandle, largestSequence: UInt64?
    ) throws {
        var isForeign = false
        var sequence: UInt64 = 0
        var form = IndexEncoding()
        var indexType: UInt32 = 0
        var deletions: UInt64?
        var rawBytes: UInt64 = 0
        try parts.forEachProperty(in: block, changing: Property.foreignSequence) { name, value in
            var reader = ByteReader(value)
            switch name {
            case Property.compression: compression.name = value.text
            case Property.compressionOptions:
                compression.read(options: value.text)
            case Property.deletions: deletions = reader.varint64()
            case Property.keyBytes, Property.valueBytes: rawBytes &+= reader.varint64() ?? 0
            case Property.indexType: indexType = reader.fixed32() ?? 0
            case Property.indexHasUserKeys: form.hasInternalKeys = (reader.varint64() ?? 0) == 0
            case Property.indexHasShortHandles: form.hasShortHandles = (reader.varint64() ?? 0) != 0
            case Property.foreignVersion: isForeign = (reader.fixed32() ?? 0) >= 2
            case Property.foreignSequence: sequence = reader.fixed64() ?? 0
            default: break
            }
        }
        // Type 0 is a plain index. Type 1 adds a hash table, which a reader can ignore.
        guard indexType <= 3 else {
            throw DatabaseReaderError(
                .unsupported, file: parts.file.displayName, offset: block.offset,
                reason: "table with an index of unknown type \(indexType)")
        }
        form.isPartitioned = indexType == 2
        form.hasFirstKeys = indexType == 3
        indexEncoding = form
        guard isForeign else { return }
        commonSequence = sequence != 0 ? sequence : largestSequence ?? 0
        // RocksDB's writer of such tables accepts each key only once. Only the sequence number 0 survives another ingestion.
        if deletions == 0, commonSequence == 0, compression.name != "NoCompression" {
            compactBytes = rawBytes
        }
        guard commonSequence <= maximumSequence else {
            throw DatabaseReaderError(
                .corruption, file: parts.file.displayName, offset: block.offset,
                reason: "table with sequence number \(commonSequence), which is over 56 bits")
        }
    }
}
