/// A run of zeros in a write-ahead log that data follows. A power loss leaves one if the pages of an unsynced write reach
/// the disk out of order, and so does a copy that a write has overtaken. A disk that has lost a synced sector leaves the same,
/// so only a record of the synced writes can show which it is.
package struct LogHole: Sendable {
    private static let sectorSize = 512

    /// Returns whether a record of the synced writes shows that none of them is in or after a hole.
    package typealias Witness = (LogHole) -> Bool

    package let name: String
    package let number: UInt64
    /// The end of the last intact record before the hole.
    package let intactSize: Int
    /// The sequence number of the last change before the hole; nil if this log has none.
    package let lastSequence: UInt64?
    /// Whether the hole is padding that a write has not replaced yet: it is in the last block of a padded log, and begins where
    /// a record ends, within a sector that is otherwise intact. A bad sector leaves no such hole, so it ends the log.
    package let isOldPadding: Bool

    /// - Parameter log: a log whose reading has ended with `error`.
    /// - Returns: nil if the error has another cause.
    init?(
        causing error: DatabaseReaderError, in log: LogFile, named name: String, after lastSequence: UInt64?
    ) throws {
        guard error.kind == .corruption, !log.hasCorruptHeader, let number = log.number,
            let offset = error.offset,
            try Self.hasZeroSector(log.file, from: offset, size: log.limit)
        else { return nil }
        self.name = name
        self.number = number
        self.lastSequence = lastSequence
        intactSize = log.consumed
        isOldPadding = try Self.isOldPadding(at: offset, in: log)
    }

    private static func isOldPadding(at offset: Int, in log: LogFile) throws -> Bool {
        let isInPaddedBlock =
            log.limit.isMultiple(of: LogFile.blockSize) && offset >= log.limit - LogFile.blockSize
        guard isInPaddedBlock, !offset.isMultiple(of: sectorSize) else { return false }
        let restOfSector = try log.file.read(count: sectorSize - offset % sectorSize, at: offset)
        return restOfSector.span.isAllZeros
    }

    /// Whether the piece at `offset` overlaps a sector of zeros, or begins with the end of one. Zeros after the piece
    /// explain nothing, because they may be the log's padding.
    private static func hasZeroSector(_ file: ReadOnlyFile, from offset: Int, size: Int) throws -> Bool {
        let blockEnd = min(offset - offset % LogFile.blockSize + LogFile.blockSize, size)
        guard offset + LogPiece.headerSize <= blockEnd else { return false }
        var bytes = try file.read(count: blockEnd - offset, at: offset)
        let pieceEnd = offset + LogPiece(bytes, isOfLog: true).size
        // A lost sector can only shorten the length in a header.
        guard (pieceEnd - 1) / LogFile.blockSize == offset / LogFile.blockSize else { return false }
        let sectorEnd = (pieceEnd + sectorSize - 1) / sectorSize * sectorSize
        bytes.truncate(to: sectorEnd - offset)
        return stride(from: sectorSize - offset % sectorSize, through: bytes.count, by: sectorSize).contains {
            bytes.span.extracting(max($0 - sectorSize, 0)..<$0).isAllZeros
        }
    }
}
