import ByteText
import SystemSupport

extension DatabaseStore {
    /// Compacts a range in steps that fit the free space. Nil stands for the start or the end of the store.
    /// - Parameter isIdle: whether nothing else writes, so that a failed step does no harm and needs no estimate.
    /// - Throws: ``StoreError``. If it `isOutOfSpace`, every value is unchanged and the store still accepts writes.
    package func compactWithinFreeSpace(from: [UInt8]?, to: [UInt8]?, isIdle: Bool = false) throws {
        try counters.compactionFault.throwIfCorrupt()
        let space = counters.compactionSpace
        do {
            var start = from
            while let end = try endOfStep(from: start, to: to, isIdle: isIdle) {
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
    private func endOfStep(from: [UInt8]?, to: [UInt8]?, isIdle: Bool) throws -> [UInt8]? {
        let available = counters.compactionSpace.available
        guard available < DatabaseDirectory.size(of: path) else { return nil }
        // A compaction of all keys writes only live data, and an eighth more for the tables' own structure.
        if from == nil, to == nil, try key(afterLive: available / 9 * 8, from: nil, to: nil) == nil {
            return nil
        }
        let neighbors = isIdle ? 0 : rewrittenNeighbors
        guard available > neighbors else { throw counters.compactionSpace.shortage }
        return try key(afterLive: (available - neighbors) / 2, from: from, to: to)
    }

    /// The bytes outside a range that its compaction may rewrite, because they share tables with it.
    private var rewrittenNeighbors: UInt64 {
        switch counters.engine {
        case .leveldb:
            // LevelDB refuses all writes after a failed compaction, so it needs an estimate: the two top levels, whose tables
            // span all keys, and the largest overlap that it allows a deeper table, at both ends.
            return levels(in: "leveldb.stats").filter { $0.number < 2 }.reduce(2 * 25 << 20) { $0 + $1.size }
        case .rocksdb:
            // A RocksDB compaction stops safely, but each attempt first adds a table to level 0. Four tables there mean that
            // the engine's own compaction is overdue, so further attempts need space for its input.
            let levels = levels(in: "rocksdb.levelstats").filter { $0.tables > 0 }
            guard let top = levels.first, top.number == 0, top.tables >= 4 else { return 0 }
            return levels.prefix(2).reduce(0) { $0 + $1.size }
        }
    }

    /// Reads a property whose rows begin with a level, its number of tables, and its size in whole MiB.
    private func levels(in name: String) -> [(number: UInt64, tables: UInt64, size: UInt64)] {
        (property(name) ?? "").byteLines.compactMap { line in
            let cells = line.split(separator: " ").prefix(3).compactMap { UInt64($0) }
            return cells.count == 3 ? (cells[0], cells[1], (cells[2] + 1) << 20) : nil
        }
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
