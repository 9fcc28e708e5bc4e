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
            var index = TableIndexCursor()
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
final class SalvagedTableCursor: EntrySource {
    private let table: SalvagedTable
    private let scratch = BlockScratch()
    private var position = 0
    private let onLoss: (LostPart) -> Void
    /// The last readable key, and the parts after it that are reported once the next key is known.
    private var lastKey: [UInt8]?
    private var lost: [LostPart] = []

    init(_ table: SalvagedTable, onLoss: @escaping (LostPart) -> Void) {
        self.table = table
        self.onLoss = onLoss
    }

    override func seekToFirst(_ entry: inout BlockCursor) {
        position = 0
        lastKey = nil
        entry.detach()
        loadBlocks(&entry)
    }

    override func next(_ entry: inout BlockCursor) {
        if entry.isValid { lastKey = Array(copying: entry.userKey) }
        attempt(&entry) { try $0.next() }
        if !entry.isValid { loadBlocks(&entry) }
    }

    /// Goes on to the first entry of the following blocks that have one.
    private func loadBlocks(_ entry: inout BlockCursor) {
        while !entry.isValid, position < table.blocks.count {
            let block = table.blocks[position]
            position += 1
            attempt(&entry) { entry in
                entry.detach()
                let contents = try table.decoder.read(block, from: table.file, scratch: scratch, isData: true)
                try entry.attach(
                    contents, file: table.file.displayName, blockOffset: block.offset,
                    commonSequence: table.commonSequence)
                try entry.seekToFirst()
            }
        }
        for var part in lost {
            part.after = lastKey
            part.before = entry.isValid ? Array(copying: entry.userKey) : nil
            onLoss(part)
        }
        lost = []
    }

    private func attempt(_ entry: inout BlockCursor, _ move: (inout BlockCursor) throws -> Void) {
        do {
            try move(&entry)
        } catch {
            entry.detach()
            if let error = error as? DatabaseReaderError { lost.append(LostPart(error)) }
        }
    }
}
