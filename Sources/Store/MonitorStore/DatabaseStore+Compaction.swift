import SystemSupport

extension DatabaseStore {
    /// Compacts a range in steps that fit the free space. Nil stands for the start or the end of the store.
    /// - Throws: ``StoreError``. If it `isOutOfSpace`, every value is unchanged and the store still accepts writes.
    package func compactWithinFreeSpace(from: [UInt8]?, to: [UInt8]?) throws {
        let space = counters.compactionSpace
        do {
            var start = from
            while let end = try endOfStep(from: start, to: to) {
                try compact(from: start, to: end)
                start = end
            }
            try compact(from: start, to: to)
        } catch let error as StoreError where error.isOutOfSpace {
            space.noteShortage()
            throw space.shortage
        }
        if from == nil, to == nil { space.noteFullCompaction() }
    }

    /// The key at which the next step ends; nil if the rest fits into one step.
    private func endOfStep(from: [UInt8]?, to: [UInt8]?) throws -> [UInt8]? {
        let available = counters.compactionSpace.available
        guard available < DatabaseDirectory.size(of: path) else { return nil }
        // A compaction of all keys writes only live data, and an eighth more for the tables' own structure.
        if from == nil, to == nil, try key(afterLive: available / 9 * 8, from: nil, to: nil) == nil {
            return nil
        }
        let neighbors = rewrittenNeighbors
        guard available > neighbors else { throw counters.compactionSpace.shortage }
        return try key(afterLive: (available - neighbors) / 2, from: from, to: to)
    }

    /// The bytes outside a range that its compaction may rewrite, because they share tables with it.
    ///
    /// LevelDB refuses all writes after a failed compaction, so it needs this estimate: the two top levels, whose tables span all
    /// keys, and the largest overlap that it allows a deeper table, at both ends. A RocksDB compaction stops safely instead.
    private var rewrittenNeighbors: UInt64 {
        guard counters.engine == .leveldb else { return 0 }
        // After three lines of headings, each row has a level, its number of tables, and its size in MiB.
        let rows = (property("leveldb.stats") ?? "").byteLines.dropFirst(3).map { $0.split(separator: " ") }
        let top = rows.filter { $0.count > 2 && ["0", "1"].contains($0[0]) }.reduce(0) {
            $0 + (UInt64($1[2]) ?? 0) + 1
        }
        return (top + 2 * 25) << 20
    }

    /// The first key after `limit` bytes of live data, and after at least one key; nil if the range has less.
    private func key(afterLive limit: UInt64, from: [UInt8]?, to: [UInt8]?) throws -> [UInt8]? {
        let cursor = try makeCursor()
        if let from { try cursor.seek(from) } else { try cursor.seekToFirst() }
        var bytes: UInt64 = 0
        while cursor.isValid, to.map({ cursor.rawKey.lexicographicallyPrecedes($0) }) ?? true {
            let isFirst = bytes == 0
            bytes += UInt64(cursor.rawKey.count + cursor.rawValue.count) + 8
            if bytes > limit, !isFirst { return Array(cursor.rawKey) }
            try cursor.next()
        }
        return nil
    }
}
