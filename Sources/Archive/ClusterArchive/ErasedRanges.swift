/// Ranges of keys that were erased. Those of a trimmed service touch each other, so few remain.
struct ErasedRanges {
    private var ranges: [(start: [UInt8], end: [UInt8])] = []

    mutating func add(_ start: [UInt8], _ end: [UInt8]) {
        var (start, end) = (start, end)
        ranges.removeAll { old in
            guard !old.end.lexicographicallyPrecedes(start), !end.lexicographicallyPrecedes(old.start) else {
                return false
            }
            if old.start.lexicographicallyPrecedes(start) { start = old.start }
            if end.lexicographicallyPrecedes(old.end) { end = old.end }
            return true
        }
        ranges.append((start, end))
    }

    /// The end is not part of a range.
    func contains(_ key: [UInt8]) -> Bool {
        ranges.contains { !key.lexicographicallyPrecedes($0.start) && key.lexicographicallyPrecedes($0.end) }
    }
}
