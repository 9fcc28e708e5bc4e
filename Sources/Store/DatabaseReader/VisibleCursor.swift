/// Walks the entries of a merge that are neither deleted, overwritten nor newer than the snapshot.
struct VisibleCursor {
    private var merged: MergingCursor
    private let lastSequence: UInt64
    private let limit: [UInt8]?
    private let deletedRangeSource: DeletedRangeSource
    /// The deleted ranges; nil if there are none or the cursor has not been positioned yet.
    private var deletedRanges: DeletedRanges?
    /// The last key that was returned or found deleted. Its older entries are skipped.
    private var passed = ByteBuffer()
    private var hasPassed = false
    private var isValid = false

    init(
        _ sources: [EntrySource], lastSequence: UInt64, _ deletedRangeSource: DeletedRangeSource,
        before limit: [UInt8]?
    ) {
        self.limit = limit
        merged = MergingCursor(sources)
        self.deletedRangeSource = deletedRangeSource
        self.lastSequence = lastSequence
    }

    /// Moves to the first visible entry at or after `target`, or to the very first if `target` is nil.
    mutating func seek(_ target: InternalKey?) throws {
        hasPassed = false
        try settle { cursor in
            cursor.deletedRanges = try cursor.deletedRangeSource.ranges()
            if let target { try cursor.merged.seek(target) } else { try cursor.merged.seekToFirst() }
        }
    }

    mutating func next() throws {
        guard isValid else { return }
        try settle { cursor in
            try cursor.passKey()
            try cursor.merged.next()
        }
    }

    /// Runs `step`, and returns the entry that the cursor is then at, if any.
    @inline(__always)
    mutating func lendEntry(after step: (inout VisibleCursor) throws -> Void) throws -> LentEntry? {
        try step(&self)
        guard isValid else { return nil }
        return unsafe merged.top.entry.lent
    }

    /// Runs `move`, then advances to the first visible entry from there.
    @inline(__always)
    private mutating func settle(after move: (inout VisibleCursor) throws -> Void) throws {
        isValid = false
        do {
            try move(&self)
            isValid = try findVisible()
        } catch {
            merged.invalidate()
            throw error
        }
    }

    private mutating func findVisible() throws -> Bool {
        while merged.top.entry.isValid {
            if let limit, merged.top.entry.compareUserKey(with: limit.span) >= 0 { return false }
            if try !isPassed(), merged.top.entry.trailer >> 8 <= lastSequence {
                // Most entries are values, in a store without deleted ranges.
                if deletedRanges == nil, merged.top.entry.kind == EntryKind.value { return true }
                if try merged.top.isValue(despite: deletedRanges) { return true }
                try passKey()
            }
            try merged.next()
        }
        return false
    }

    @inline(__always)
    private mutating func isPassed() throws -> Bool {
        guard hasPassed else { return false }
        let order = merged.top.entry.compareUserKey(with: passed.span)
        guard order >= 0 else { throw corruption("keys out of order") }
        return order == 0
    }

    @inline(__always)
    private mutating func passKey() throws {
        try merged.top.entry.copyUserKey(to: &passed)
        hasPassed = true
    }

    @inline(never)
    private func corruption(_ reason: String) -> DatabaseReaderError {
        let location = merged.top.location
        return DatabaseReaderError(.corruption, file: location.file, offset: location.offset, reason: reason)
    }
}
