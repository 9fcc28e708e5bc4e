import HeapModule

/// A range of keys deleted by RocksDB's `DeleteRange`. It hides entries with lower sequence numbers.
struct DeletedRange: Sendable {
    var start: [UInt8]
    /// The exclusive upper bound.
    var end: [UInt8]
    let sequence: UInt64
}

/// All deleted ranges of a snapshot, split where they overlap so that only the newest range covers each key.
struct DeletedRanges: Sendable {
    /// Ascending, without overlaps.
    private(set) var pieces: [DeletedRange] = []

    private struct Open: Comparable {
        let sequence: UInt64
        let end: [UInt8]
        static func < (left: Open, right: Open) -> Bool { left.sequence < right.sequence }
    }

    init(_ ranges: [DeletedRange]) {
        let ranges = ranges.filter { $0.start.lexicographicallyPrecedes($0.end) }
            .sorted { $0.start.lexicographicallyPrecedes($1.start) }
        // Only at these keys does the newest range change.
        let bounds = (ranges.map(\.start) + ranges.map(\.end)).sorted { $0.lexicographicallyPrecedes($1) }
        var open = Heap<Open>()
        var following = ranges[...]
        for (bound, next) in zip(bounds, bounds.dropFirst()) where bound != next {
            while let range = following.first, !bound.lexicographicallyPrecedes(range.start) {
                open.insert(Open(sequence: range.sequence, end: range.end))
                following.removeFirst()
            }
            while let newest = open.max, !bound.lexicographicallyPrecedes(newest.end) { open.removeMax() }
            guard let newest = open.max else { continue }
            if let last = pieces.last, last.end == bound, last.sequence == newest.sequence {
                pieces[pieces.count - 1].end = next
            } else {
                pieces.append(DeletedRange(start: bound, end: next, sequence: newest.sequence))
            }
        }
    }

    /// Whether a newer range deletion hides the entry.
    func hide(_ key: InternalKeyView) -> Bool {
        var low = 0
        var high = pieces.count
        while low < high {
            let middle = low + (high - low) / 2
            if Self.compare(pieces[middle].end, key) <= 0 { low = middle + 1 } else { high = middle }
        }
        guard low < pieces.count, Self.compare(pieces[low].start, key) <= 0 else { return false }
        return pieces[low].sequence > key.trailer >> 8
    }

    private static func compare(_ bound: [UInt8], _ key: InternalKeyView) -> Int {
        bound.span.compare(key.userKey)
    }
}

extension TableFile {
    /// A limit is needed because keys are prefix-compressed: a small block can expand to very many long keys.
    private static let mostRangeBytes = 256 << 20

    /// Returns the ranges that this table deletes, clipped to its first and last key. Beyond those bounds,
    /// either another table has the range too, or newer entries have had their sequence numbers zeroed.
    func deletedRanges(verifyChecksums: Bool) throws -> [DeletedRange] {
        let file = try open()
        let layout = try TableLayout(self, file, verifyChecksums: verifyChecksums)
        guard let block = layout.deletedRanges else { return [] }
        // A largest key with this trailer is the exclusive end of a range, and not part of the table.
        let isOpen = meta.largest.trailer == maximumSequence << 8 | UInt64(EntryKind.rangeDeletion)
        let last = meta.largest.userKey + (isOpen ? [] : [0])
        var ranges: [DeletedRange] = []
        var bytes = 0
        let contents = try layout.decoder.read(block, from: file)
        var cursor = BlockCursor()
        try cursor.attach(
            contents, file: file.displayName, blockOffset: block.offset,
            commonSequence: layout.commonSequence)
        try cursor.seekToFirst()
        while cursor.isValid {
            var range = DeletedRange(
                start: Array(copying: cursor.userKey), end: Array(copying: cursor.value),
                sequence: cursor.trailer >> 8)
            if range.start.lexicographicallyPrecedes(meta.smallest.userKey) {
                range.start = meta.smallest.userKey
            }
            if last.lexicographicallyPrecedes(range.end) { range.end = last }
            bytes += range.start.count + range.end.count
            guard bytes <= Self.mostRangeBytes else {
                throw DatabaseReaderError(
                    .unsupported, file: file.displayName, offset: block.offset,
                    reason: "deleted ranges of more than \(Self.mostRangeBytes) bytes")
            }
            ranges.append(range)
            try cursor.next()
        }
        return ranges
    }
}
