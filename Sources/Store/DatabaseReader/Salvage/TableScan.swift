/// Finds the data blocks of a table whose index cannot be read. Blocks are contiguous, and the checksum after
/// each block identifies its end.
struct TableScan {
    /// The size of the largest block that the scan looks for.
    private static let largestBlock = 64 << 20
    /// Some index keys carry the maximum sequence number, while no data entry comes near this limit.
    private static let largestSequence: UInt64 = 1 << 48

    private let bytes: ByteBuffer
    private let decoder: BlockDecoder
    /// The remaining budget of bytes to examine. Corrupt data can look like the start of a block at many
    /// offsets.
    private var allowance: Int
    private(set) var blocks: [BlockHandle] = []
    private(set) var lost: [Range<Int>] = []

    init?(_ bytes: ByteBuffer, _ decoder: BlockDecoder) {
        self.init(preparing: bytes, decoder)
        run()
    }

    private init?(preparing bytes: ByteBuffer, _ decoder: BlockDecoder) {
        guard !bytes.isEmpty else { return nil }
        self.bytes = bytes
        self.decoder = decoder
        allowance = max(256 << 20, bytes.count.multipliedReportingOverflow(by: 16).partialValue)
    }

    private mutating func run() {
        var offset = 0
        while offset < bytes.count {
            if let size = blockSize(at: offset),
                let block = BlockHandle(offset: offset, size: size, limit: bytes.count)
            {
                // After the data come blocks of other kinds.
                guard isData(block) else { return }
                blocks.append(block)
                offset = block.end
            } else {
                var next = offset + 1
                while next < bytes.count,
                    !(beginsPlainly(at: next) || beginsCompressed(at: next)) || blockSize(at: next) == nil
                {
                    next = allowance > 0 ? next + 1 : bytes.count
                }
                lost.append(offset..<min(next, bytes.count))
                offset = next
            }
        }
    }

    /// Whether the table's first block is intact according to this decoder.
    static func recognizes(_ bytes: ByteBuffer, _ decoder: BlockDecoder) -> Bool {
        var scan = TableScan(preparing: bytes, decoder)
        return scan?.blockSize(at: 0) != nil
    }

    /// Returns the size of the block that begins at `offset`, or nil if none does.
    private mutating func blockSize(at offset: Int) -> Int? {
        let space = min(bytes.count - offset - BlockHandle.trailerSize, Self.largestBlock, allowance)
        guard space >= 4 else { return nil }
        if let size = snappySize(at: offset, space) { return size }
        guard decoder.checksum.kind == .crc32c, decoder.checksum.context == 0 else {
            return plainSize(at: offset, space)
        }
        var examined = 0
        defer { allowance -= examined }
        let rest = bytes[offset...]
        let block = rest.span
        var crc = UInt32.max
        var covered = 0
        for size in 4...space {
            examined += 1
            let type = block[size]
            guard type <= 7, type != 0 || endsPlainly(block, size) else { continue }
            crc = Checksum.extend(crc, with: block.extracting(covered..<size))
            covered = size
            let withType = Checksum.extend(crc, with: block.extracting(size..<size + 1))
            guard Checksum.mask(~withType) == block.fixed32(at: size + 1)
            else { continue }
            return size
        }
        return nil
    }

    /// Finds the size of a Snappy block by following its elements.
    private mutating func snappySize(at offset: Int, _ space: Int) -> Int? {
        let rest = bytes[offset...]
        let block = rest.span
        let (size, isComplete) = SnappyStream.extent(of: block.extracting(first: space))
        allowance -= size
        guard isComplete, size >= 4, Compression(block[size]) == .snappy,
            decoder.checksum.compute(block.extracting(first: size + 1), at: offset)
                == block.fixed32(at: size + 1)
        else { return nil }
        return size
    }

    /// Finds a block's size when the checksum cannot be computed incrementally. This follows the entries to
    /// the block's end, so it finds only uncompressed blocks.
    private mutating func plainSize(at offset: Int, _ space: Int) -> Int? {
        let rest = bytes[offset...]
        let block = rest.span
        var position = 0
        defer { allowance -= position }
        while position + 8 <= space {
            if position > 0, let size = endOfRestarts(block, position, space), block[size] == 0,
                decoder.checksum.compute(block.extracting(first: size + 1), at: offset)
                    == block.fixed32(at: size + 1)
            {
                return size
            }
            guard let entry = EntryHeader(block.extracting(first: space), at: position), entry.unshared > 0
            else {
                return nil
            }
            position = entry.valueRange.upperBound
        }
        return nil
    }

    /// Returns the end of the restart array if one begins at `position`: increasing offsets that start with
    /// 0, followed by their count.
    private func endOfRestarts(_ block: Span<UInt8>, _ position: Int, _ space: Int) -> Int? {
        guard block.fixed32(at: position) == 0 else { return nil }
        var (last, count) = (UInt32(0), 1)
        while position + count * 4 + 4 <= space {
            let next = block.fixed32(at: position + count * 4)
            if Int(next) == count { return position + count * 4 + 4 }
            guard next > last, next < position else { return nil }
            (last, count) = (next, count + 1)
        }
        return nil
    }

    /// Whether an uncompressed block can end here, that is, with a restart array whose first offset is 0.
    private func endsPlainly(_ block: Span<UInt8>, _ size: Int) -> Bool {
        let count = Int(block.fixed32(at: size - 4))
        guard count > 0, count <= (size - 4) / 4 else { return false }
        return block.fixed32(at: size - 4 - count * 4) == 0
    }

    /// Whether an uncompressed block can begin here: with an entry that shares nothing with the one before.
    private func beginsPlainly(at offset: Int) -> Bool {
        guard bytes[offset] == 0,
            let header = EntryHeader(bytes.span, at: offset), header.unshared > 8
        else { return false }
        return Self.isOfData(InternalKeyView(encoded: bytes.span.extracting(header.keyRange)))
    }

    /// Whether a Snappy-compressed block can begin here. Such a block starts with its size and a literal,
    /// because there is no earlier data to copy yet.
    private func beginsCompressed(at offset: Int) -> Bool {
        var reader = ByteReader(bytes.span, from: offset)
        guard let size = reader.varint32(), size > 16, let tag = reader.byte(), tag & 3 == 0 else {
            return false
        }
        // The literal's length, minus one, is in the tag or in up to four bytes after it.
        if tag >> 2 > 59, reader.skip(Int(tag >> 2) - 59) == nil { return false }
        guard reader.byte() == 0, let key = reader.varint32(), key > 8, key < size, reader.varint32() != nil,
            let first = reader.byte()
        else { return false }
        return (0x20..<0x7f).contains(first)
    }

    private static func isOfData(_ key: InternalKeyView) -> Bool {
        EntryKind.isKnown(UInt8(truncatingIfNeeded: key.trailer)) && key.trailer >> 8 < largestSequence
    }

    private func isData(_ block: BlockHandle) -> Bool {
        let stored = bytes[block.offset..<block.end]
        guard let contents = try? decoder.decode(stored, block, scratch: BlockScratch(), isData: true),
            let form = try? BlockLayout(contents.span)
        else { return false }
        let entries = contents.span.extracting(first: form.entriesEnd)
        guard let header = EntryHeader(entries, at: 0), header.shared == 0, header.unshared > 8 else {
            return false
        }
        guard Self.isOfData(InternalKeyView(encoded: entries.extracting(header.keyRange))) else {
            return false
        }
        // An index block is recognized by its first entry, which points to the first data block.
        var value = ByteReader(entries.extracting(header.valueRange))
        let handle = BlockHandle(&value, limit: bytes.count)
        let isFullyRead = value.remaining == 0
        let isIndex = handle?.offset == 0 && handle?.size == blocks.first?.size && isFullyRead
        return !isIndex
    }
}
