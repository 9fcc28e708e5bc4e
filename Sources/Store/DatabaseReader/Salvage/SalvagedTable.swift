/// The data blocks of a table, located through its index or, if the index is corrupt, by scanning the file.
final class SalvagedTable {
    let file: ReadOnlyFile
    let decoder: BlockDecoder
    let commonSequence: UInt64
    private(set) var blocks: [BlockHandle] = []
    private(set) var lost: [LostPart] = []

    init(_ table: TableFile, in directory: OpenDirectory) throws {
        file = try table.open()
        do {
            let reader = try TableReader(table, verifyChecksums: true)
            let index = TableIndexCursor()
            try index.attach(reader)
            try index.seekToFirst()
            while let block = index.handle {
                blocks.append(block)
                try index.next()
            }
            (decoder, commonSequence) = (reader.decoder, reader.layout.commonSequence)
        } catch let error as DatabaseReaderError where error.kind != .unsupported {
            commonSequence = 0
            let contents = try FileContents(directory, table.name)
            let decoders = Self.decoders(of: table, file)
            // With the wrong checksum, a scan tries every offset of the file.
            let recognized = decoders.first { TableScan.recognizes(contents.bytes, $0) }
            let scans = (recognized.map { [$0] } ?? decoders).compactMap { decoder in
                TableScan(contents.bytes, decoder).map { (scan: $0, decoder: decoder) }
            }
            let best = scans.max { $0.scan.blocks.count < $1.scan.blocks.count }
            blocks = best?.scan.blocks ?? []
            decoder = best?.decoder ?? BlockDecoder(verifyChecksums: true, file: file.displayName)
            let ranges = best.map(\.scan.lost) ?? [0..<file.status.size]
            lost = ranges.map {
                LostPart(
                    file: file.displayName, offset: $0.lowerBound,
                    reason: "\($0.count) bytes in which no block can be found (\(error.reason))")
            }
        }
    }

    /// Returns the decoders to try: the one that the footer specifies or, without a footer, the defaults of
    /// LevelDB and of RocksDB's releases.
    private static func decoders(of table: TableFile, _ file: ReadOnlyFile) -> [BlockDecoder] {
        if let footer = try? TableFooter(file, size: table.meta.size) {
            return [
                BlockDecoder(
                    verifyChecksums: true, file: file.displayName, checksum: footer.checksum,
                    hasSizes: footer.format >= 2)
            ]
        }
        guard !table.name.hasSuffix(".ldb") else {
            return [BlockDecoder(verifyChecksums: true, file: file.displayName)]
        }
        // CRC-32C comes last, because it is searched for byte by byte.
        return [BlockChecksum.Kind.xxh3, .xxHash64, .crc32c].map {
            BlockDecoder(
                verifyChecksums: true, file: file.displayName, checksum: BlockChecksum(kind: $0, context: 0),
                hasSizes: true)
        }
    }
}

/// Walks the readable entries of a table once, from the first to the last.
final class SalvagedTableCursor: InternalCursor {
    private let table: SalvagedTable
    private let stored = ByteBuffer()
    private let scratch = BlockScratch()
    private let data: BlockCursor
    private var position = 0
    private let onLoss: (LostPart) -> Void
    /// The last readable key, and the parts after it that are reported once the next key is known.
    private var lastKey: [UInt8]?
    private var lost: [LostPart] = []

    init(_ table: SalvagedTable, onLoss: @escaping (LostPart) -> Void) {
        self.table = table
        self.onLoss = onLoss
        let storage = CurrentEntry.makeStorage()
        data = BlockCursor(storage: storage)
        super.init(storage: storage)
    }

    override var location: (file: String, offset: Int?) { (table.file.displayName, data.blockOffset) }

    override func seekToFirst() {
        position = 0
        lastKey = nil
        isValid = false
        loadBlocks()
    }

    override func next() {
        if isValid { lastKey = Array(key.userBytes) }
        attempt { try data.next() }
        if !isValid { loadBlocks() }
    }

    /// Goes on to the first entry of the following blocks that have one.
    private func loadBlocks() {
        while !isValid, position < table.blocks.count {
            let block = table.blocks[position]
            position += 1
            attempt {
                let count = block.size + BlockHandle.trailerSize
                try stored.reserve(count, keeping: 0, for: table.file.displayName)
                try table.file.read(into: stored.base, count: count, at: block.offset)
                let contents = try table.decoder.decode(
                    UnsafePointer(stored.base), block, scratch: scratch, isData: true)
                try data.attach(
                    contents, file: table.file.displayName, blockOffset: block.offset,
                    commonSequence: table.commonSequence)
                try data.seekToFirst()
            }
        }
        for var part in lost {
            part.after = lastKey
            part.before = isValid ? Array(key.userBytes) : nil
            onLoss(part)
        }
        lost = []
    }

    private func attempt(_ body: () throws -> Void) {
        do {
            try body()
        } catch let error as DatabaseReaderError {
            isValid = false
            lost.append(LostPart(error))
        } catch {
            isValid = false
        }
    }
}
