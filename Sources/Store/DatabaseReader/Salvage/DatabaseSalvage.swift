/// The readable contents of a corrupt LevelDB or RocksDB database. Only data with a valid checksum is used,
/// and nothing in the directory is changed.
///
/// If the newest write to a key is lost, an older value can reappear. ``mayBeOld(sequence:)`` and
/// ``hasLostTables`` report when that is possible.
///
/// LevelDB's own repair is no substitute: it ignores the checksums of logs, so a flipped bit would overwrite
/// a good value.
package final class DatabaseSalvage {
    private let memTable = MemTable()
    private var tables: [SalvagedTable] = []
    /// The last sequence number of the tables. Compactions drop these numbers, so only an intact, current MANIFEST knows it.
    private var flushed: UInt64?
    private var deletedRanges: [DeletedRange] = []
    private var found: [LostPart] = []
    /// Writes with lower sequence numbers may be missing from the logs.
    private var oldestSafeSequence: UInt64 = 0
    /// Whether a table, or part of one, is missing or unreadable.
    package private(set) var hasLostTables = false
    /// The file and offset of each lost part, to avoid duplicates when another cursor reaches it.
    private var reported: Set<String> = []

    /// The parts that cannot be read. Corrupt table blocks are added as a cursor reaches them.
    package var lost: [LostPart] { found }

    /// - Parameter path: the database's directory. No other process may write to it.
    /// - Throws: ``DatabaseReaderError`` if a file cannot be read, or the store uses an unsupported format.
    package init(path: String) throws {
        let directory = try OpenDirectory(path: path)
        let names = try directory.names()
        let manifest = try ManifestSalvage(directory, names: names)
        manifest.lost.forEach(note)
        flushed = manifest.lost.isEmpty ? manifest.lastSequence : nil
        try readTables(directory, names, manifest)
        try readLogs(directory, names, manifest)
        memTable.sort()
    }

    /// Whether a newer write to a key may have been lost from the logs, given the sequence number of its
    /// newest readable write.
    package func mayBeOld(sequence: UInt64) -> Bool { sequence < oldestSafeSequence }

    /// Returns a cursor for a single pass from the first key to the last. The cursor cannot seek.
    package func makeCursor() -> DatabaseCursor {
        let logged: [EntrySource] = memTable.entries.isEmpty ? [] : [MemTableCursor(memTable)]
        let children = tables.map { table in
            SalvagedTableCursor(table) { [self] part in
                hasLostTables = true
                note(part)
            }
        }
        return DatabaseCursor(
            logged + children, lastSequence: maximumSequence,
            DeletedRangeSource(
                logged: deletedRanges + memTable.deletedRanges, tables: [], lastSequence: maximumSequence,
                verifyChecksums: true))
    }

    private func note(_ part: LostPart) {
        if reported.insert("\(part.file) \(part.offset ?? -1)").inserted { found.append(part) }
    }

    // MARK: Tables

    private func readTables(_ directory: OpenDirectory, _ names: [String], _ manifest: ManifestSalvage) throws
    {
        let present = Set(names)
        for (number, table) in manifest.tables.sorted(by: { $0.key < $1.key }) {
            guard let name = FileNames.table(number).first(where: present.contains) else {
                hasLostTables = true
                note(
                    LostPart(file: directory.displayName(ofMissingTable: number), reason: "no such file")
                )
                continue
            }
            try readTable(
                TableFile(table.meta, level: table.level, name: name, directory: directory, held: nil),
                directory)
        }
        let isManifestIntact = manifest.isIntact(names)
        for name in names.sorted() {
            guard let number = FileNames.tableNumber(name), manifest.tables[number] == nil,
                let size = try directory.status(of: name)?.size
            else { continue }
            let table = TableFile(
                TableMeta(number: number, size: size), level: 0, name: name, directory: directory, held: nil)
            // A crash or a full disk leaves a table without its end. Its entries are still in the logs or in the listed tables.
            if isManifestIntact, (try? TableFooter(table.open(), size: size)) == nil { continue }
            guard
                manifest.mayNeedTable(
                    number, newest: ForgottenTables.newestSequence(of: name, number, in: directory) ?? 0)
            else { continue }
            flushed = nil
            try readTable(table, directory)
        }
    }

    private func readTable(_ file: TableFile, _ directory: OpenDirectory) throws {
        let table = try SalvagedTable(file, in: directory)
        tables.append(table)
        var lost = table.lost
        // A partly restored backup can leave an older table under this name. Its blocks are intact, but the
        // later writes are missing, so only the size reveals it.
        let size = table.file.status.size
        if lost.isEmpty, size != file.meta.size {
            lost.append(
                LostPart(
                    file: table.file.displayName,
                    reason:
                        "has \(size) bytes, but the MANIFEST records \(file.meta.size): it was replaced by an older file"
                ))
        }
        do { deletedRanges += try file.deletedRanges(verifyChecksums: true) } catch {
            // The keys of a lost deletion come back. Other corruption in the table has been reported already.
            if lost.isEmpty {
                lost.append(LostPart(file: table.file.displayName, reason: "has unreadable range deletions"))
            }
        }
        if !lost.isEmpty { hasLostTables = true }
        lost.forEach(note)
    }

    // MARK: Logs

    private func readLogs(_ directory: OpenDirectory, _ names: [String], _ manifest: ManifestSalvage) throws {
        let logs = names.compactMap { name in FileNames.logNumber(name).map { (number: $0, name: name) } }
            .filter { manifest.needsLog($0.number) }.sorted { ($0.number, $0.name) < ($1.number, $1.name) }
        var gaps = LogGaps(flushed: flushed)
        for log in logs {
            let contents = try FileContents(directory, log.name)
            gaps.begin(log: contents.file)
            try memTable.reserve(contents.bytes.count, for: contents.file)
            guard var salvage = LogSalvage(contents.bytes, number: log.number, file: contents.file) else {
                continue
            }
            try salvage.forEachPart { part, offset in
                switch part {
                case .record(let record):
                    var replay = WriteBatchReplay(table: memTable, file: contents.file)
                    do {
                        try replay.apply(record.span, at: offset)
                        gaps.close(before: replay.firstSequence, last: replay.lastSequence)
                    } catch let error as DatabaseReaderError where error.kind == .corruption {
                        gaps.open(contents.file, offset..<offset, error.reason, contents.bytes)
                    }
                case .corruption(let range, let reason):
                    gaps.open(contents.file, range, reason, contents.bytes)
                case .unwritten(let range):
                    gaps.open(contents.file, range, nil, contents.bytes)
                }
            }
        }
        gaps.finish()
        oldestSafeSequence = gaps.oldestSafeSequence
        gaps.lost.forEach(note)
    }
}

/// Determines which corrupt parts of the logs contained writes, from the sequence numbers around them.
private struct LogGaps {
    private struct Gap {
        let file: String
        let offset: Int
        /// The cause; nil for zeros or a truncated record, which a crash can leave at the end of a log.
        let reason: String?
        let keys: [[UInt8]]
    }

    private var gaps: [Gap] = []
    private var lastSequence: UInt64?
    private(set) var lost: [LostPart] = []
    private(set) var oldestSafeSequence: UInt64 = 0
    private let flushed: UInt64?
    /// The log whose first batch comes next.
    private var newLog: String?

    /// - Parameter flushed: the last sequence number of the tables, if it is known.
    init(flushed: UInt64?) { self.flushed = flushed }

    mutating func begin(log file: String) { newLog = file }

    mutating func open(
        _ file: String, _ range: Range<Int>, _ reason: String?, _ bytes: ByteBuffer
    ) {
        let keys = LostNames.keys(in: bytes.span.extracting(range))
        gaps.append(Gap(file: file, offset: range.lowerBound, reason: reason, keys: keys))
    }

    /// Ends the open gaps at the next readable batch, and reports them if sequence numbers are missing.
    mutating func close(before first: UInt64?, last: UInt64?) {
        guard let first, let last else { return }
        defer {
            lastSequence = last
            gaps = []
        }
        let skips = flushed.map { first > max($0, lastSequence ?? 0) &+ 1 } ?? false
        if let file = newLog.take(), gaps.isEmpty, skips {
            gaps = [Gap(file: file, offset: 0, reason: "the previous log is deleted or truncated", keys: [])]
        }
        let isWhole = lastSequence.map { first == $0 + 1 } ?? gaps.allSatisfy { $0.reason == nil }
        guard !gaps.isEmpty, skips || !isWhole else { return }
        oldestSafeSequence = first
        let count = lastSequence.flatMap { first > $0 ? first - $0 - 1 : nil }
        report(count.map { "\($0) changes are missing" } ?? "changes are missing")
    }

    /// Ends the open gaps at the end of the logs. They count as a loss only if a crash cannot explain them.
    mutating func finish() {
        guard gaps.contains(where: { $0.reason != nil }) else { return }
        oldestSafeSequence = .max
        report("the last changes are missing")
    }

    private mutating func report(_ extent: String) {
        for gap in gaps {
            lost.append(
                LostPart(
                    file: gap.file, offset: gap.offset,
                    reason: "\(gap.reason ?? "zeros, or a truncated record"): \(extent)",
                    keys: gap.keys))
        }
    }
}
