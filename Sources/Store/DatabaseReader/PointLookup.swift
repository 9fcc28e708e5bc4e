/// Finds the newest visible entry of one key.
struct PointLookup {
    /// The key, with a trailer that sorts before all entries that are visible.
    let target: InternalKeyView
    let cache: TableCache
    let deletedRanges: DeletedRanges?

    /// Returns a cursor at the key's value; nil if the key has none.
    func find(memTable: MemTable, tables: [[TableFile]]) throws -> InternalCursor? {
        let cursor = MemTableCursor(memTable)
        cursor.seek(target)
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
            if let known = newest, known.key.trailer >= hit.key.trailer { continue }
            newest = hit
        }
        return newest
    }

    /// A cursor at the newest visible entry of the key in `table`; nil if it has none.
    private func search(_ table: TableFile) throws -> InternalCursor? {
        guard mayHold(table) else { return nil }
        let cursor = TableRunCursor([table], cache: cache)
        try cursor.seek(target)
        return isHit(cursor) ? cursor : nil
    }

    private func mayHold(_ table: TableFile) -> Bool {
        // Only the user key decides at the lower end: its newest entry may not be visible.
        let lowest = InternalKeyView(
            userKey: target.userKey, userCount: target.userCount, trailer: 0)
        return table.meta.smallest.compare(lowest) <= 0 && table.meta.largest.compare(target) >= 0
    }

    private func isHit(_ cursor: InternalCursor) -> Bool {
        cursor.isValid
            && compareBytes(
                cursor.key.userKey, cursor.key.userCount, target.userKey, target.userCount) == 0
    }

    private func unlessDeleted(_ hit: InternalCursor) throws -> InternalCursor? {
        if let deletedRanges, deletedRanges.hide(hit.key) { return nil }
        return try InternalCursor.isValue(hit.key, at: hit.location) ? hit : nil
    }
}
