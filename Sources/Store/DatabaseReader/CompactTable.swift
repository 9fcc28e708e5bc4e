/// A table that a compaction would only write again: it is compressed, it has one value for each of its keys, and no other
/// table or log has an entry between its first and last key.
package struct CompactTable: Sendable {
    /// The metaindex entry by which a LevelDB table says that it is compressed, and has only distinct keys with values. Its
    /// value is ``liveBytes`` as a varint. LevelDB ignores unknown entries.
    package static let mark = "swift-ceph-mon.live-bytes"

    package let number: UInt64
    package let name: String
    /// The size of the file in bytes.
    package let size: Int
    /// The size of the keys and values without compression.
    package let liveBytes: UInt64
    package let smallest: (key: [UInt8], trailer: UInt64)
    package let largest: (key: [UInt8], trailer: UInt64)

    /// Returns nil unless the table's writer has recorded that it is compact. The caller checks the other tables.
    fileprivate init?(_ table: TableFile) {
        // A table that cannot be read is left to the copy, which reports the error.
        guard let layout = try? TableLayout(table, table.open(), verifyChecksums: true),
            let liveBytes = layout.compactBytes
        else { return nil }
        self.liveBytes = liveBytes
        number = table.meta.number
        name = table.name
        size = table.meta.size
        smallest = (table.meta.smallest.userKey, table.meta.smallest.trailer)
        largest = (table.meta.largest.userKey, table.meta.largest.trailer)
    }
}

extension DatabaseSnapshot {
    /// Returns the compact tables in key order, without reading their data.
    package func compactTables() throws -> [CompactTable] {
        guard try deletedRanges.ranges() == nil else { return [] }
        let marked = tables.joined().compactMap(CompactTable.init)
            .sorted { $0.smallest.key.lexicographicallyPrecedes($1.smallest.key) }
        let areDisjoint = zip(marked, marked.dropFirst()).allSatisfy {
            $0.largest.key.lexicographicallyPrecedes($1.smallest.key)
        }
        guard areDisjoint else { return [] }
        // This cursor also shows deletions and overwritten values.
        var others = MergingCursor(makeChildCursors(before: nil, skipping: Set(marked.map(\.number))))
        return try marked.filter { table in
            try others.seek(InternalKey(userKey: table.smallest.key, trailer: .max))
            guard others.top.entry.isValid else { return true }
            let largest = table.largest.key
            return others.top.entry.userKey.compare(largest.span) > 0
        }
    }
}
