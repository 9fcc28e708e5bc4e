/// Finds the newest visible entry of one key.
struct PointLookup {
    /// The key, with a trailer that sorts before all entries that are visible.
    let target: InternalKey
    let cache: TableCache
    let deletedRanges: DeletedRanges?

    /// Returns a cursor at the key's value; nil if the key has none.
    func find(memTable: MemTable, tables: [[TableFile]]) throws -> InternalCursor? {
        var cursor = InternalCursor(MemTableCursor(memTable))
        try cursor.seek(target)
        if isHit(cursor) { return try unlessDeleted(cursor) }
        if let hit = try newestInLevel0(tables[0]) { return try unlessDeleted(hit) }
        for level in tables.dropFirst() {
            // Usually only one table matches, but RocksDB can split a key's entries across adjacent tables.
            for table in level[level.firstIndex(notBefore: target)...] {
                guard mayHold(table) else { break }
                if let hit = try search(table) { return try unlessDeleted(hit) }
            }
        }
        return nil
    }

    /// Looks into every table of level 0 that can hold the key. Usually the one with the highest
    /// number has the newest entry; after LevelDB's RepairDB, which puts all tables into level 0,
    /// any may.
    private func newestInLevel0(_ tables: [TableFile]) throws -> InternalCursor? {
        var newest: InternalCursor?
        for table in tables.reversed() {
            guard let hit = try search(table) else { continue }
            if let known = newest, known.entry.trailer >= hit.entry.trailer { continue }
            newest = hit
        }
        return newest
    }

    /// A cursor at the newest visible entry of the key in `table`; nil if it has none.
    private func search(_ table: TableFile) throws -> InternalCursor? {
        guard mayHold(table) else { return nil }
        var cursor = InternalCursor(TableRunCursor([table], cache: cache))
        try cursor.seek(target)
        return isHit(cursor) ? cursor : nil
    }

    private func mayHold(_ table: TableFile) -> Bool {
        // A table that ends with entries of the key that are too new has no visible one.
        table.meta.covers(target.userKey.span) && table.meta.largest.compare(target) >= 0
    }

    private func isHit(_ cursor: InternalCursor) -> Bool {
        guard cursor.entry.isValid else { return false }
        return cursor.entry.userKey.compare(target.userKey.span) == 0
    }

    private func unlessDeleted(_ hit: InternalCursor) throws -> InternalCursor? {
        try hit.isValue(despite: deletedRanges) ? hit : nil
    }
}
