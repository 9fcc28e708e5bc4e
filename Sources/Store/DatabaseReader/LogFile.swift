/// Reads the records of a file in LevelDB's log format (LevelDB doc/log_format.md): the write-ahead logs and
/// the MANIFEST, of LevelDB and of RocksDB (db/log_format.h).
///
/// A file is a sequence of 32 KiB blocks. A physical record never crosses a block boundary. It consists of a
/// masked CRC-32C of type and payload (4 bytes), a length (2), a type (1) and the payload. A long record is
/// split into FIRST, MIDDLE and LAST pieces. Space at the end of a block that is too small for a header is
/// padding.
///
/// A record that is truncated by the end of the file is still being written, or its writer crashed. It ends
/// the log, as in LevelDB. So do zeros that run to the end of the file, which padding and crashes
/// leave, even if they start at a sector boundary within the last record. Any other invalid record is
/// corruption, even where LevelDB by default drops it and continues.
///
/// RocksDB can recycle a log by writing a new one over it. Each record then carries the log's number after
/// its type, and the log ends with the last record that has this number. Remains of the old log follow.
final class LogFile {
    static let blockSize = 32 << 10
    private static let sectorSize = 512
    private static let pageSize = 4096

    let file: ReadOnlyFile
    /// The log's own number; nil for a MANIFEST.
    let number: UInt64?
    /// The number of bytes to read. A live log is read up to the size that it had at one moment.
    let limit: Int
    private let window = ReadWindow()
    private var pieces: RecordPieces
    /// The offset of the record whose pieces are being reassembled, if there is one.
    private var recordStart: Int?
    /// The offset at which zeros were found. A record after them means that data was lost.
    private var zerosStart: Int?
    /// Set when records are compressed, which RocksDB says in the first one.
    private var unpacker: RecordUnpacker?

    /// The end offset of the last complete record, from which reading can resume later.
    private(set) var consumed: Int
    /// The offset of the truncated last record, if there is one.
    private(set) var cutOff: Int?
    /// Whether the last record is cut short by zeros rather than by the end of the file.
    private(set) var isZeroFilled = false
    /// Whether a record's checksum has proved that only its length or its type is corrupt.
    private(set) var hasCorruptHeader = false
    /// Whether this log may have been written over an old one.
    private(set) var isRecycled = false
    /// Whether the log has a record that a reader may skip.
    private(set) var hasIgnorableRecord = false
    var isCompressed: Bool { unpacker != nil }

    /// Prepares to read from `start`, which is 0 or the offset of a record, up to `limit`.
    init(_ file: ReadOnlyFile, number: UInt64? = nil, from start: Int = 0, limit: Int) {
        self.file = file
        self.number = number
        self.limit = limit
        consumed = start
        pieces = RecordPieces(file: file.displayName)
        window.attach(file, limit: limit)
    }

    /// Calls `body` with each record's bytes and its offset in the file.
    func forEachRecord(_ body: (ByteBuffer, Int) throws -> Void) throws {
        var blockStart = consumed - consumed % Self.blockSize
        var offset = consumed % Self.blockSize
        while blockStart < limit {
            let count = min(Self.blockSize, limit - blockStart)
            let block = try window.bytes(at: blockStart, count: count)
            guard try readBlock(block, offset: offset, count: count, at: blockStart, body) else {
                return
            }
            blockStart += count
            offset = 0
        }
        cutOff = recordStart
        isZeroFilled = recordStart != nil && zerosStart != nil
    }

    /// Reads the records of one block. Returns false if the log ends in this block.
    private func readBlock(
        _ block: ByteBuffer, offset: Int, count: Int, at blockStart: Int,
        _ body: (ByteBuffer, Int) throws -> Void
    ) throws -> Bool {
        var offset = offset
        while count - offset >= LogPiece.headerSize {
            let position = blockStart + offset
            let piece = LogPiece(block[offset...], isOfLog: number != nil)
            if piece.type == 0, !isRecycled, zerosStart == nil,
                (0..<6).contains(where: { block[offset + $0] != 0 })
            {
                let sector = (position + LogPiece.headerSize - 1) / Self.sectorSize * Self.sectorSize
                try requireZeros(from: sector, in: position, otherwise: "record of type 0")
                return endTorn(at: position)
            }
            if piece.isZero {
                guard isRecycled else {
                    try requireZeros(block[offset...], at: position)
                    return true
                }
                // The zeros are padding before the next block, or else the end of the old log's data.
                if Self.blockSize - offset < LogPiece.numberedHeaderSize { return true }
                return try endRecycled(at: position, because: "record of type 0")
            }
            if let zerosStart {
                throw corruption(zerosStart, "zeros where a record is expected")
            }
            if let reason = piece.problem(space: Self.blockSize - offset, available: count - offset) {
                guard isRecycled || piece.isOf(number, available: count - offset) else {
                    guard piece.isData, piece.size <= count - offset else {
                        throw corruption(position, reason)
                    }
                    let zeros = Self.lastLostSector(before: position + piece.size)
                    try requireZeros(from: zeros, in: position, otherwise: reason)
                    try requireTorn(at: position)
                    return endTorn(at: position)
                }
                return try endRecycled(at: position, because: reason)
            }
            guard piece.size <= count - offset else {
                // The remains of a recycled log can contain anything.
                if !isRecycled {
                    try requireLast(block[offset...], piece, available: count - offset, at: position)
                }
                cutOff = recordStart ?? position
                return false
            }
            if piece.isNumbered {
                isRecycled = true
                if !piece.isOf(number, available: count - offset) { return false }
            }
            try take(piece, at: position, body)
            offset += piece.size
            if recordStart == nil { consumed = blockStart + offset }
        }
        return true
    }

    /// Verifies that a piece that runs past the end of the file is truncated rather than corrupt. It is
    /// corrupt if its type is unknown, or if intact pieces follow that are not part of a value.
    private func requireLast(
        _ start: ByteBuffer, _ piece: LogPiece, available: Int, at position: Int
    ) throws {
        guard piece.kind != nil else { throw corruption(position, "record of unknown type \(piece.type)") }
        guard available > LogPiece.headerSize else { return }
        try requireIntactHeader(start, available: available, at: position)
        if number != nil, unpacker == nil {
            let space = Self.blockSize - position % Self.blockSize
            switch try pieces.overrun(of: piece, available: available, space: space) {
            case .isCutOff: return
            case .isFalse:
                throw corruption(
                    position, "record of \(piece.length) bytes, but its batch ends earlier")
            case .isUnknown: break
            }
        }
        for offset in 1..<available - LogPiece.headerSize {
            let next = LogPiece(start[offset...], isOfLog: number != nil)
            let rest = available - offset
            guard next.isData, next.size <= rest, next.length > 0,
                !next.isNumbered || next.isOf(number, available: rest),
                next.problem(space: rest, available: rest) == nil
            else { continue }
            throw corruption(
                position, "record of \(piece.length) bytes, and another one begins within it")
        }
    }

    private func requireIntactHeader(_ start: ByteBuffer, available: Int, at position: Int) throws {
        guard try pieces.repaired(at: start, available: available, isOfLog: number != nil) == nil else {
            hasCorruptHeader = true
            throw corruption(position, "record whose length or type is corrupt")
        }
    }

    /// The offset from which a piece that ends at `end` must be zero to count as torn. Many values end with a few
    /// zeros, so a short run of them counts only from the start of a page, where the kernel splits its writes.
    private static func lastLostSector(before end: Int) -> Int {
        max((end - 1) / pageSize * pageSize, (end - 64) / sectorSize * sectorSize)
    }

    /// Verifies that a write-ahead log has only zeros from a sector within the piece at `position` to its end.
    private func requireZeros(from sector: Int, in position: Int, otherwise reason: String) throws {
        guard number != nil, sector > position else { throw corruption(position, reason) }
        for offset in stride(from: sector, to: limit, by: Self.blockSize) {
            let chunk = try bytes(from: offset, to: offset + Self.blockSize)
            guard chunk.span.isAllZeros else {
                throw corruption(position, reason)
            }
        }
    }

    /// Verifies that a piece ends in zeros because its write was interrupted. A corrupt length can also reach into the padding.
    private func requireTorn(at position: Int) throws {
        let rest = try bytes(from: position, to: (position / Self.blockSize + 1) * Self.blockSize)
        guard let lastWritten = (0..<rest.count).last(where: { rest[$0] != 0 }) else { return }
        try requireIntactHeader(rest, available: rest.count, at: position)
        let piece = LogPiece(rest, isOfLog: true)
        try requireLast(rest, piece, available: lastWritten + 1, at: position)
    }

    /// Ends a write-ahead log at a piece that was written only in part, over zeros. Returns false.
    private func endTorn(at position: Int) -> Bool {
        cutOff = recordStart ?? position
        isZeroFilled = true
        return false
    }

    /// The bytes up to `end` or the limit.
    private func bytes(from start: Int, to end: Int) throws -> ByteBuffer {
        try window.bytes(at: start, count: min(end, limit) - start)
    }

    private func requireZeros(_ bytes: ByteBuffer, at position: Int) throws {
        guard bytes.span.isAllZeros else { throw corruption(position, "record of type 0") }
        if zerosStart == nil { zerosStart = position }
    }

    /// Handles invalid bytes in a recycled log. They end the log, unless more of its own records follow,
    /// which means corruption. Always returns false.
    private func endRecycled(at position: Int, because reason: String) throws -> Bool {
        var blockStart = position - position % Self.blockSize + Self.blockSize
        while limit - blockStart >= LogPiece.numberedHeaderSize {
            let count = min(Self.blockSize, limit - blockStart)
            let piece = LogPiece(try window.bytes(at: blockStart, count: count), isOfLog: true)
            if piece.isOf(number, available: count),
                piece.problem(space: Self.blockSize, available: count) == nil,
                piece.size <= count
            {
                throw corruption(position, reason + ", but the log continues at byte \(blockStart)")
            }
            blockStart += count
        }
        return false
    }

    private func take(
        _ piece: LogPiece, at position: Int, _ body: (ByteBuffer, Int) throws -> Void
    ) throws {
        switch piece.kind {
        case .full, .first:
            // Old writers left an empty FIRST piece at the end of a block and restarted the record after it.
            if let recordStart, pieces.count > 0 {
                throw corruption(recordStart, "record without an end")
            }
            recordStart = nil
            pieces.clear()
            if piece.kind == .full { return try hand(piece.payload, at: position, to: body) }
            recordStart = position
            try pieces.append(piece.payload)
        case .middle, .last:
            guard let start = recordStart else {
                throw corruption(position, "record fragment without a first fragment")
            }
            try pieces.append(piece.payload)
            if piece.kind == .last {
                recordStart = nil
                let assembled = pieces.bytes
                pieces.clear()
                try hand(assembled, at: start, to: body)
            }
        case .compression:
            unpacker = try RecordUnpacker(piece.payload, file: file.displayName, offset: position)
        case .timestamps:
            throw DatabaseReaderError(
                .unsupported, file: file.displayName, offset: position,
                reason: "keys with timestamps, which are not supported")
        case .ignorable: hasIgnorableRecord = true
        case nil:
            throw corruption(position, "record of unknown type \(piece.type)")
        }
    }

    private func hand(
        _ record: ByteBuffer, at position: Int,
        to body: (ByteBuffer, Int) throws -> Void
    ) throws {
        guard let unpacker else { return try body(record, position) }
        try body(unpacker.unpack(record.span, file: file.displayName, offset: position), position)
    }

    private func corruption(_ position: Int, _ reason: String) -> DatabaseReaderError {
        DatabaseReaderError(.corruption, file: file.displayName, offset: position, reason: reason)
    }
}
