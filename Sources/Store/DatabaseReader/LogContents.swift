/// The changes in a store's write-ahead logs, which are not in any table yet.
struct LogContents {
    /// Logs beyond this many bytes in total are refused: their contents are held in memory.
    private static let largestLogs = 4 << 30

    /// The facts about one log that are needed to check its continuity with the adjacent logs.
    private struct Part {
        let name: String
        let size: Int
        /// The sequence number of the first batch; nil if the log has none.
        let firstSequence: UInt64?
        let lastSequence: UInt64?
        /// The offset of a truncated last record.
        let cutOff: Int?
        let isZeroFilled: Bool
        let hasIgnorableRecord: Bool
        let isCompressed: Bool
        let hole: LogHole?
    }

    let table = MemTable()
    private(set) var files: [DatabaseFileInfo] = []
    /// The sequence number of the oldest change; nil if there is none.
    private(set) var firstSequence: UInt64?
    /// The logs whose last record ends in zeros, with the offset of that record.
    private(set) var zeroFilledTails: [String: Int] = [:]
    /// The hole at which the logs end, if there is one.
    private(set) var hole: LogHole?
    /// The name of a log with a record that a reader may skip.
    private(set) var logWithIgnorableRecord: String?
    private(set) var hasCompressedLog = false

    /// Reads the logs, newest first. A log is final once a newer one exists, so this order cannot miss a
    /// change that precedes one found in the newest log.
    /// - Parameter logs: the logs in ascending order of number.
    init(_ logs: [StoreFiles.Log], in directory: OpenDirectory, isUnsynced: LogHole.Witness) throws {
        var total = 0
        var following: Part?
        for log in logs.reversed() {
            let size = try log.file.currentSize()
            guard size <= Self.largestLogs - total else {
                throw DatabaseReaderError(
                    .unsupported, file: directory.displayName,
                    reason: "logs of more than \(Self.largestLogs) bytes")
            }
            total += size
            // Reserve all space at once, because a growing buffer needs twice the memory whenever it is
            // reallocated.
            try table.reserve(size, for: log.file.displayName)
            let part = try read(log, size: size) { following == nil && isUnsynced($0) }
            try Self.requireNoGap(part, following)
            if part.isZeroFilled { zeroFilledTails[log.name] = part.cutOff }
            if following == nil { hole = hole ?? part.hole }
            if part.hasIgnorableRecord { logWithIgnorableRecord = log.name }
            if part.isCompressed { hasCompressedLog = true }
            if part.firstSequence != nil { following = part }
            files.insert(DatabaseFileInfo(name: log.name, size: UInt64(size)), at: 0)
        }
        firstSequence = following?.firstSequence
        table.sort()
    }

    /// The logs must continue where the tables end. Otherwise a log was deleted or emptied.
    /// - Parameter flushed: the last sequence number that the MANIFEST knows.
    func requireStart(after flushed: UInt64, in directory: OpenDirectory) throws {
        guard let firstSequence, firstSequence > flushed &+ 1 else { return }
        throw DatabaseReaderError(
            .corruption, file: directory.displayName,
            reason: "\(firstSequence - flushed - 1) changes are missing before the oldest write-ahead log")
    }

    private func read(_ log: StoreFiles.Log, size: Int, isUnsynced: LogHole.Witness) throws -> Part {
        var replay = WriteBatchReplay(table: table, file: log.file.displayName)
        let file = LogFile(log.file, number: log.number, limit: size)
        var hole: LogHole?
        do {
            try file.forEachRecord { try replay.apply($0.span, at: $1) }
        } catch let error as DatabaseReaderError {
            hole = try LogHole(causing: error, in: file, named: log.name, after: replay.lastSequence)
            guard let hole, hole.isOldPadding || isUnsynced(hole) else { throw error }
        }
        return Part(
            name: log.file.displayName, size: size, firstSequence: replay.firstSequence,
            lastSequence: replay.lastSequence, cutOff: hole?.intactSize ?? file.cutOff,
            isZeroFilled: hole != nil || file.isZeroFilled, hasIgnorableRecord: file.hasIgnorableRecord,
            isCompressed: file.isCompressed, hole: hole)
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
                "the log is truncated here, and \(following?.name ?? "the next one") continues with later changes: "
                + "\(next - last - 1) between them are missing")
    }
}
