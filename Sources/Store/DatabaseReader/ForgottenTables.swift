/// Detects tables that belong to a store but are missing from its MANIFEST, because CURRENT names an old
/// MANIFEST or the MANIFEST is truncated. Without those tables, stale values would appear current, and
/// LevelDB or RocksDB would delete the tables.
enum ForgottenTables {
    /// Returns the name of the first table that the MANIFEST lacks, or nil.
    static func first(beside store: StoreFiles, _ logs: LogContents, in directory: OpenDirectory) throws
        -> String?
    {
        // The contents of a new table stay in a log until the MANIFEST lists the table. If the logs continue
        // where the listed tables end, nothing is missing.
        let last = store.version.lastSequence
        let logsContinue = logs.firstSequence.map { $0 <= last &+ 1 } ?? false
        let known = Set(store.tables.joined().map(\.name))
        // The entries of a copy were never in a log, and have the number 0. The MANIFEST lists all of its tables at once.
        let mayBeCopy = known.isEmpty && last == 0
        guard !logsContinue || mayBeCopy else { return nil }
        return try directory.names().sorted().first { name in
            // Obsolete tables may still exist, but they contain no newer sequence numbers.
            guard let number = FileNames.tableNumber(name), !known.contains(name) else { return false }
            guard let newest = newestSequence(of: name, number, in: directory) else { return false }
            return newest == 0 ? mayBeCopy : newest > last && !logsContinue
        }
    }

    static func failure(_ table: String, _ store: StoreFiles, in directory: OpenDirectory)
        -> DatabaseReaderError
    {
        DatabaseReaderError(
            .corruption, file: directory.displayName(of: store.manifest.name),
            reason:
                "does not know \(table), which has newer changes: this is an old MANIFEST, or its end is gone"
        )
    }

    /// Returns the highest sequence number in a table, or nil if no entry can be read.
    static func newestSequence(of name: String, _ number: UInt64, in directory: OpenDirectory) -> UInt64? {
        guard let size = try? directory.status(of: name)?.size,
            let table = try? SalvagedTable(
                TableFile(
                    TableMeta(number: number, size: size), level: 0, name: name, directory: directory,
                    held: nil),
                in: directory)
        else { return nil }
        var newest: UInt64?
        var entry = BlockCursor()
        let cursor = SalvagedTableCursor(table) { _ in }
        cursor.seekToFirst(&entry)
        while entry.isValid {
            newest = max(newest ?? 0, entry.trailer >> 8)
            cursor.next(&entry)
        }
        return newest
    }
}
