/// Reassembles the pieces of a long record.
struct RecordPieces {
    /// The bytes collected so far.
    private(set) var bytes = ByteBuffer()
    /// The file name for error messages.
    let file: String

    init(file: String) { self.file = file }

    var count: Int { bytes.count }

    mutating func clear() { bytes.truncate(to: 0) }

    mutating func append(_ payload: ByteBuffer) throws { try bytes.append(payload.span, for: file) }

    /// Finds the extent of the write batch that a corrupt or truncated piece belongs to, measured from the
    /// piece's payload.
    /// - Parameter available: bytes from the piece's beginning to the end of its block, or of the file.
    mutating func extent(of piece: LogPiece, available: Int) throws -> BatchExtent {
        let rest = piece.rest(available: available)
        guard piece.kind == .middle || piece.kind == .last else { return BatchExtent(rest.span) }
        let before = count
        defer { bytes.truncate(to: before) }
        try append(rest)
        return BatchExtent(bytes.span).dropping(before)
    }

    /// Recovers the piece at `start` if its checksum proves that only its length or only its type is corrupt.
    /// - Parameter available: bytes from the piece's beginning to the end of its block, or of the file.
    mutating func repaired(
        at start: ByteBuffer, available: Int, isOfLog: Bool
    ) throws -> LogPiece? {
        for type in 1...(isOfLog ? 8 : 4) as ClosedRange<UInt8> where type != start[6] {
            let piece = LogPiece(start, isOfLog: isOfLog, type: type)
            if piece.isIntact(available: available) { return piece }
        }
        let piece = LogPiece(start, isOfLog: isOfLog)
        let length: Int
        switch piece.kind {
        // FIRST and MIDDLE pieces fill their block.
        case .first, .middle: length = piece.rest(available: available).count
        case .full, .last:
            let extent = try extent(of: piece, available: available)
            guard extent.isComplete else { return nil }
            length = extent.covered
        case .compression, .timestamps, .ignorable, nil: return nil
        }
        let repaired = LogPiece(start, isOfLog: isOfLog, length: length)
        return repaired.isIntact(available: available) ? repaired : nil
    }

    /// The verdict on a piece that runs past the end of the file, based on the structure of its write batch.
    enum Overrun {
        /// The file was truncated within the piece.
        case isCutOff
        /// The batch ends before the stated length, so the piece is corrupt.
        case isFalse
        case isUnknown
    }

    /// Classifies a piece that runs past the end of the file.
    /// - Parameter space: bytes from the piece's beginning to the end of a full block.
    mutating func overrun(of piece: LogPiece, available: Int, space: Int) throws -> Overrun {
        let length = piece.length
        switch (try extent(of: piece, available: available).end, piece.kind) {
        case (.complete, _): return .isFalse
        case (.cutOff(let needs, let isLast), .full), (.cutOff(let needs, let isLast), .last):
            return (isLast ? needs == length : needs <= length) ? .isCutOff : .isUnknown
        // FIRST and MIDDLE pieces fill their block, and the record continues in the next one.
        case (.cutOff(let needs, let isLast), .first), (.cutOff(let needs, let isLast), .middle):
            return piece.size == space && (needs > length || !isLast) ? .isCutOff : .isUnknown
        default: return .isUnknown
        }
    }
}
