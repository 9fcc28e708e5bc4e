/// The changes in a store's logs, which are in no table yet.
struct LogContents {
    /// Logs beyond this many bytes in total are refused: their contents are held in memory.
    private static let largestLogs = 4 << 30

    /// One log, as far as the ones beside it are concerned.
    private struct Part {
        let name: String
        let size: Int
        /// Of the first batch; nil where there is none.
        let firstSequence: UInt64?
        let lastSequence: UInt64?
        /// The beginning of a record whose end is missing.
        let cutOff: Int?
        let isZeroFilled: Bool
    }

    let table = MemTable()
    private(set) var files: [DatabaseFileInfo] = []
    /// Of the oldest change; nil if there is none.
    private(set) var firstSequence: UInt64?
    /// The logs whose last record ends in zeros, with the offset of that record.
    private(set) var zeroFilledTails: [String: Int] = [:]

    /// Reads the newest log first: a log is final once a newer one exists, so that whatever is
    /// found in the newest, nothing before it is missed in the others.
    /// - Parameter logs: ascending by number.
    init(_ logs: [StoreFiles.Log], in folder: Folder) throws {
        var total = 0
        var following: Part?
        for log in logs.reversed() {
            let size = try log.file.currentSize()
            guard size <= Self.largestLogs - total else {
                throw DatabaseReaderError(
                    .unsupported, file: folder.displayName,
                    reason: "logs of more than \(Self.largestLogs) bytes")
            }
            total += size
            // All at once: what grows step by step is in memory twice whenever it moves.
            try table.reserve(size, for: log.file.displayName)
            let part = try read(log, size: size)
            try Self.requireNoGap(part, following)
            if part.isZeroFilled { zeroFilledTails[log.name] = part.cutOff }
            if part.firstSequence != nil { following = part }
            files.insert(DatabaseFileInfo(name: log.name, size: UInt64(size)), at: 0)
        }
        firstSequence = following?.firstSequence
        table.sort()
    }

    /// The logs must continue where the tables end. Otherwise a log was deleted or emptied.
    /// - Parameter flushed: the last sequence number that the MANIFEST knows.
    func requireStart(after flushed: UInt64, in folder: Folder) throws {
        guard let firstSequence, firstSequence > flushed &+ 1 else { return }
        throw DatabaseReaderError(
            .corruption, file: folder.displayName,
            reason: "\(firstSequence - flushed - 1) changes are missing before the oldest write-ahead log")
    }

    private func read(_ log: StoreFiles.Log, size: Int) throws -> Part {
        var replay = WriteBatchReplay(table: table, file: log.file.displayName)
        let file = LogFile(log.file, number: log.number, limit: size)
        try file.forEachRecord { try replay.apply($0, at: $1) }
        return Part(
            name: log.file.displayName, size: size, firstSequence: replay.firstSequence,
            lastSequence: replay.lastSequence,
            cutOff: file.cutOff, isZeroFilled: file.isZeroFilled)
    }

    /// A record that a crash cut off was not acknowledged, and the next log continues with its sequence number.
    /// If the next log begins with a later one, changes are missing.
    private static func requireNoGap(_ part: Part, _ following: Part?) throws {
        guard let last = part.lastSequence, let next = following?.firstSequence, next > last + 1 else {
            return
        }
        throw DatabaseReaderError(
            .corruption, file: part.name, offset: part.cutOff ?? part.size,
            reason:
                "the log is cut off here, and \(following?.name ?? "the next one") goes on with later changes: "
                + "\(next - last - 1) between them are missing")
    }
}
