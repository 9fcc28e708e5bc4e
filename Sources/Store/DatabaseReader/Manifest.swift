/// The state of a store that results from all the edits in its MANIFEST.
struct StoreVersion: Sendable {
    /// The tables by level. Level 0 is sorted by file number, oldest first; the other levels by key, without
    /// overlaps.
    let levels: [[TableMeta]]
    /// Whether RocksDB wrote the MANIFEST.
    let isOfRocksDB: Bool
    /// Logs with this number or a higher one hold data that is in no table yet.
    let logNumber: UInt64
    /// The number of one older log that also holds such data, or 0.
    let previousLogNumber: UInt64
    let nextFileNumber: UInt64
    /// The newest sequence number in the tables.
    let lastSequence: UInt64
    /// The number of edits in the MANIFEST.
    let editCount: Int

    func needsLog(_ number: UInt64) -> Bool {
        number >= logNumber || (number == previousLogNumber && number != 0)
    }
}

/// Applies the version edits of a MANIFEST, including those that a writer appends between calls.
final class ManifestReader {
    private static let comparator = "leveldb.BytewiseComparator"

    let file: ReadOnlyFile
    private var consumed = 0
    private var editCount = 0
    private var tables = [[UInt64: TableMeta]](repeating: [:], count: levelCount)
    /// The names of the column families other than the default one, by id.
    private var columnFamilies: [UInt32: String] = [:]
    /// The edits read so far of an atomic group, which is applied only when it is complete.
    private var group: [VersionEdit] = []
    private var isOfRocksDB = false
    private var oldestLogNumber: UInt64 = 0
    private var logNumber: UInt64?
    private var previousLogNumber: UInt64 = 0
    private var nextFileNumber: UInt64?
    private var lastSequence: UInt64?

    init(_ file: ReadOnlyFile) {
        self.file = file
    }

    /// Returns the version that the first `size` bytes of the file describe, ignoring a truncated last
    /// record. Each call resumes where the previous one ended. The reader must not be used after an error.
    func read(upTo size: Int) throws -> StoreVersion {
        let log = LogFile(file, from: consumed, limit: size)
        try log.forEachRecord { record, offset in
            do {
                try take(VersionEdit(decoding: record.span))
            } catch let malformed as VersionEdit.Malformed {
                throw failure(malformed.kind, malformed.reason, at: offset)
            }
        }
        consumed = log.consumed
        return try version()
    }

    private func take(_ edit: VersionEdit) throws {
        guard let remaining = edit.remainingInGroup else {
            guard group.isEmpty else {
                throw VersionEdit.Malformed(
                    kind: .corruption, reason: "group of version edits without an end")
            }
            return try apply(edit)
        }
        group.append(edit)
        guard remaining == 0 else { return }
        for edit in group { try apply(edit) }
        group = []
    }

    private func apply(_ edit: VersionEdit) throws {
        editCount += 1
        isOfRocksDB = isOfRocksDB || edit.isOfRocksDB
        previousLogNumber = edit.previousLogNumber ?? previousLogNumber
        nextFileNumber = edit.nextFileNumber ?? nextFileNumber
        lastSequence = edit.lastSequence ?? lastSequence
        oldestLogNumber = max(oldestLogNumber, edit.oldestLogNumber ?? 0)
        guard edit.columnFamily == 0 else {
            if let name = edit.addedColumnFamily { columnFamilies[edit.columnFamily] = name }
            if edit.dropsColumnFamily { columnFamilies[edit.columnFamily] = nil }
            return
        }
        if let name = edit.comparator, name != Self.comparator {
            throw VersionEdit.Malformed(
                kind: .unsupported,
                reason: "comparator \"\(name)\", but only \(Self.comparator) is supported")
        }
        logNumber = edit.logNumber ?? logNumber
        // Deletions come first: an edit that moves or rewrites a table names it in both lists.
        for (level, number) in edit.deletedFiles where level < tables.count { tables[level][number] = nil }
        for (level, table) in edit.newFiles {
            while tables.count <= level { tables.append([:]) }
            tables[level][table.number] = table
        }
    }

    private func version() throws -> StoreVersion {
        guard let nextFileNumber else { throw failure(.corruption, "the next file number is missing") }
        guard let logNumber else { throw failure(.corruption, "the log number is missing") }
        guard let lastSequence else { throw failure(.corruption, "the last sequence number is missing") }
        guard columnFamilies.isEmpty else {
            let names = columnFamilies.values.sorted().prefix(10).joined(separator: ", ")
            throw failure(
                .unsupported, "additional column families (\(names)), which are not supported")
        }
        return StoreVersion(
            levels: try tables.indices.map(sorted), isOfRocksDB: isOfRocksDB,
            logNumber: max(logNumber, oldestLogNumber), previousLogNumber: previousLogNumber,
            nextFileNumber: nextFileNumber, lastSequence: lastSequence, editCount: editCount)
    }

    private func sorted(_ level: Int) throws -> [TableMeta] {
        for table in tables[level].values where table.smallest.compare(table.largest) > 0 {
            throw failure(.corruption, "table \(table.number) ends before it begins")
        }
        guard level > 0 else { return tables[level].values.sorted { $0.number < $1.number } }
        let ordered = tables[level].values.sorted { left, right in
            let order = left.smallest.compare(right.smallest)
            return order != 0 ? order < 0 : left.number < right.number
        }
        for (table, following) in zip(ordered, ordered.dropFirst())
        where table.largest.compare(following.smallest) >= 0 {
            throw failure(
                .corruption,
                "tables \(table.number) and \(following.number) of level \(level) overlap")
        }
        return ordered
    }

    private func failure(
        _ kind: DatabaseReaderError.Kind, _ reason: String, at offset: Int? = nil
    ) -> DatabaseReaderError {
        DatabaseReaderError(kind, file: file.displayName, offset: offset, reason: reason)
    }
}
