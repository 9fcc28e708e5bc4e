/// Finds the intact records of a corrupt log or MANIFEST (`LogFile` documents the format). After a corrupt
/// fragment, reading resumes where that fragment's contents or length say it ends or, failing that, at the
/// next fragment with a valid checksum.
struct LogSalvage {
    enum Part {
        /// A record's bytes.
        case record(ByteBuffer)
        /// Corrupt bytes that do not form a record.
        case corruption(Range<Int>, reason: String)
        /// Zeros, or a record truncated by the end of the file. Either a crash or corruption can cause this.
        case unwritten(Range<Int>)
    }

    private let bytes: ByteBuffer
    /// The log's own number; nil for a MANIFEST.
    private let number: UInt64?
    private let file: String
    private var pieces: RecordPieces
    /// The offset of the record whose fragments are being assembled, if any.
    private var recordStart: Int?
    private var unpacker: RecordUnpacker?
    /// The last sequence number and the end offset of the last intact record.
    private var lastSequence: UInt64?
    private var lastEnd = 0
    /// The end of the last block that had to be searched for fragments. All later fragments in that block
    /// must pass the same plausibility check as the first one found.
    private var searchedBlockEnd = 0
    /// Whether the log was written over an old one.
    private var isRecycled = false

    init?(_ bytes: ByteBuffer, number: UInt64?, file: String) {
        guard !bytes.isEmpty else { return nil }
        self.bytes = bytes
        self.number = number
        self.file = file
        pieces = RecordPieces(file: file)
    }

    /// Calls `body` with each part of the log, in order, and its offset.
    mutating func forEachPart(_ body: (Part, Int) throws -> Void) throws {
        var offset = 0
        while offset < bytes.count {
            if let piece = try piece(at: offset) ?? repairedPiece(at: offset),
                offset >= searchedBlockEnd || follows(piece, at: offset)
            {
                if isOwn(piece) {
                    try take(piece, at: offset, body)
                } else {
                    try dropRecord(before: offset, body)
                }
                offset += piece.size
            } else {
                let end = try endOfCorruption(at: offset)
                if !isPadding(offset..<end) { try pass(offset..<end, body) }
                offset = end
            }
        }
        if let recordStart { try body(.unwritten(recordStart..<bytes.count), recordStart) }
    }

    /// Whether a fragment belongs to this log. RocksDB recycles log files, and leftover fragments have
    /// another log number, or none.
    private mutating func isOwn(_ piece: LogPiece) -> Bool {
        guard piece.isNumbered else { return !isRecycled }
        guard piece.isOf(number, available: piece.size) else { return false }
        isRecycled = isRecycled || searchedBlockEnd == 0
        return true
    }

    private func blockEnd(_ offset: Int) -> Int {
        min(offset - offset % LogFile.blockSize + LogFile.blockSize, bytes.count)
    }

    /// Whether the range is padding at the end of a block, too short for another fragment.
    private func isPadding(_ range: Range<Int>) -> Bool {
        guard range.upperBound % LogFile.blockSize == 0 || range.upperBound == bytes.count else {
            return false
        }
        return range.count < LogPiece.headerSize
            || range.count < LogPiece.numberedHeaderSize && bytes.span.extracting(range).isAllZeros
    }

    /// Returns the fragment at `offset` if it is complete and its checksum is valid.
    private func piece(at offset: Int) -> LogPiece? {
        let available = blockEnd(offset) - offset
        guard available >= LogPiece.headerSize else { return nil }
        let piece = LogPiece(bytes[offset...], isOfLog: number != nil)
        return piece.isIntact(available: available) ? piece : nil
    }

    private mutating func repairedPiece(at offset: Int) throws -> LogPiece? {
        let available = blockEnd(offset) - offset
        guard available >= LogPiece.headerSize else { return nil }
        return try pieces.repaired(at: bytes[offset...], available: available, isOfLog: number != nil)
    }

    /// Returns the offset at which to resume after a corrupt fragment. A value may contain bytes that look
    /// like a fragment, so the search skips everything that the corrupt fragment's batch covers.
    private mutating func endOfCorruption(at offset: Int) throws -> Int {
        let blockEnd = blockEnd(offset)
        let available = blockEnd - offset
        guard available >= LogPiece.headerSize else { return blockEnd }
        let piece = LogPiece(bytes[offset...], isOfLog: number != nil)
        let declared = offset + piece.size
        let payload = declared - piece.length
        var covered = 0
        if number != nil, unpacker == nil {
            let extent = try pieces.extent(of: piece, available: available)
            covered = extent.covered
            switch extent.end {
            case .complete(let count):
                let end = payload + count
                if end <= blockEnd, end == declared || isBoundary(end, in: blockEnd) { return end }
            // First and middle fragments always fill their block.
            case .cutOff where piece.kind == .first || piece.kind == .middle: return blockEnd
            case .cutOff where try isCutOff(piece, offset..<blockEnd): return blockEnd
            case .cutOff, .unknown: break
            }
        }
        // The type determines the header's size but may itself be corrupt, so try both sizes.
        let ends = [LogPiece.headerSize, LogPiece.numberedHeaderSize].map {
            offset + $0 + piece.length
        }
        if let end = ends.first(where: { isBoundary($0, in: blockEnd) }) { return end }
        let isConsistent = payload + covered <= declared
        let next = nextPiece(
            from: isConsistent ? max(offset + 1, payload + covered) : offset + 1, in: blockEnd)
        searchedBlockEnd = offset - offset % LogFile.blockSize + LogFile.blockSize
        return next
    }

    private mutating func isCutOff(_ piece: LogPiece, _ range: Range<Int>) throws -> Bool {
        let space = LogFile.blockSize - range.lowerBound % LogFile.blockSize
        return try piece.size > range.count
            && pieces.overrun(of: piece, available: range.count, space: space) == .isCutOff
    }

    /// Whether `offset` is the end of the block, or the start of a valid fragment or of padding.
    private func isBoundary(_ offset: Int, in blockEnd: Int) -> Bool {
        guard offset < blockEnd else { return offset == blockEnd }
        return blockEnd - offset < LogPiece.headerSize || piece(at: offset) != nil
    }

    private func nextPiece(from offset: Int, in blockEnd: Int) -> Int {
        guard offset < blockEnd else { return blockEnd }
        return (offset..<blockEnd).first { candidate in
            piece(at: candidate).map { follows($0, at: candidate) } ?? false
        } ?? blockEnd
    }

    /// Whether a fragment found by searching is plausible at this offset. A fragment in the middle of a block
    /// must start a record, and its sequence number can have advanced by at most one per byte skipped.
    private func follows(_ piece: LogPiece, at offset: Int) -> Bool {
        let space = LogFile.blockSize - offset % LogFile.blockSize
        guard piece.kind == .full || piece.kind == .first && piece.size == space else { return false }
        guard number != nil, unpacker == nil, let lastSequence,
            piece.length >= WriteBatchReplay.headerSize
        else { return true }
        let payload = piece.payload
        let sequence = payload.span.fixed64(at: 0)
        return sequence > lastSequence && sequence - lastSequence <= UInt64(max(0, offset - lastEnd)) + 1
    }

    private mutating func pass(_ range: Range<Int>, _ body: (Part, Int) throws -> Void) throws {
        let piece = LogPiece(bytes[range.lowerBound...], isOfLog: number != nil)
        let isZero = bytes.span.extracting(range).isAllZeros
        var isCutOff = range.upperBound == bytes.count && piece.size > range.count && piece.kind != nil
        if isCutOff, number != nil, unpacker == nil {
            isCutOff =
                try pieces.overrun(of: piece, available: range.count, space: LogFile.blockSize) != .isFalse
        }
        try dropRecord(before: range.lowerBound, body)
        if isZero || isCutOff { return try body(.unwritten(range), range.lowerBound) }
        let space = blockEnd(range.lowerBound) - range.lowerBound
        let reason =
            piece.problem(space: space, available: space)
            ?? (piece.kind == nil
                ? "record of unknown type \(piece.type)" : "record that does not belong at this offset")
        try body(.corruption(range, reason: reason), range.lowerBound)
    }

    /// Discards the record being assembled, because its remaining fragments did not follow.
    private mutating func dropRecord(before offset: Int, _ body: (Part, Int) throws -> Void) throws {
        guard let start = recordStart else { return }
        defer { pieces.clear() }
        recordStart = nil
        // Old writers left an empty first fragment at the end of a block.
        guard pieces.count > 0 else { return }
        try body(.corruption(start..<offset, reason: "record without an end"), start)
    }

    private mutating func take(
        _ piece: LogPiece, at offset: Int, _ body: (Part, Int) throws -> Void
    ) throws {
        switch piece.kind {
        case .full:
            try dropRecord(before: offset, body)
            try hand(piece.payload, at: offset, end: offset + piece.size, body)
        case .first:
            try dropRecord(before: offset, body)
            recordStart = offset
            pieces.clear()
            try pieces.append(piece.payload)
        case .middle, .last:
            guard let start = recordStart else {
                let range = offset..<offset + piece.size
                return try body(
                    .corruption(range, reason: "record fragment without a first fragment"), offset)
            }
            try pieces.append(piece.payload)
            guard piece.kind == .last else { return }
            recordStart = nil
            defer { pieces.clear() }
            try hand(pieces.bytes, at: start, end: offset + piece.size, body)
        case .compression:
            unpacker = try RecordUnpacker(piece.payload, file: file, offset: offset)
        case .timestamps, .ignorable, nil: break
        }
    }

    private mutating func hand(
        _ record: ByteBuffer, at offset: Int, end: Int, _ body: (Part, Int) throws -> Void
    ) throws {
        if number != nil, unpacker == nil, record.count >= WriteBatchReplay.headerSize {
            lastSequence = record.span.fixed64(at: 0) &+ UInt64(record.span.fixed32(at: 8)) &- 1
            lastEnd = end
        }
        guard let unpacker else { return try body(.record(record), offset) }
        try body(.record(unpacker.unpack(record.span, file: file, offset: offset)), offset)
    }
}
